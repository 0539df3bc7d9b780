package userfile

import (
	"io/fs"
	"os"
	"slices"
	"strings"
)

// IsStray reports whether a file system, a storage box or a file manager puts a file or folder of this
// name among other people's files, as .DS_Store, ._heads, @eaDir, #recycle, $RECYCLE.BIN or Thumbs.db.
func IsStray(name string) bool {
	if name == "" || name == "." {
		return false
	}
	known := []string{"lost+found", "system volume information", "thumbs.db", "ehthumbs.db", "desktop.ini", "icon\r", "__macosx", "network trash folder", "temporary items"}
	return strings.ContainsAny(name[:1], ".@#$~") || slices.Contains(known, strings.ToLower(name))
}

// WalkOwn is fs.WalkDir over all of fsys, without what IsStray at any depth. It ends at the first error.
func WalkOwn(fsys fs.FS, visit func(path string, d fs.DirEntry) error) error {
	return fs.WalkDir(fsys, ".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case path == "." || !IsStray(d.Name()):
			return visit(path, d)
		case d.IsDir():
			return fs.SkipDir
		}
		return nil
	})
}

// ReadOwnDir is os.ReadDir without what IsStray.
func ReadOwnDir(dir string) ([]fs.DirEntry, error) {
	entries, err := os.ReadDir(dir)
	return slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return IsStray(e.Name()) }), err
}
