package manual

import (
	"io/fs"
	"path"
	"strings"
	"sync"

	"github.com/cityproof/cityproof"
)

// Contents is the topic of the page that leads to all others.
const Contents = "README"

// Manual is a tree of pages. It is safe for concurrent use.
type Manual struct {
	files   []File
	byName  map[string]File
	entries func() []entry
}

// File is a page, a picture or an example.
type File struct {
	Topic string
	Path  string // from the root of the source

	tree fs.FS
}

// Embedded returns the manual of this program.
var Embedded = sync.OnceValue(func() *Manual { return newManual(cityproof.Manual) })

// newManual lists a tree that is in memory, so that reading it can't fail.
func newManual(tree fs.FS) *Manual {
	m := &Manual{byName: map[string]File{}}
	m.entries = sync.OnceValue(m.index)
	_ = fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		f := File{Topic: topicOf(name), Path: name, tree: tree}
		m.files = append(m.files, f)
		m.byName[f.Path] = f
		m.byName[f.Topic] = f
		return nil
	})
	return m
}

func topicOf(name string) string {
	switch name {
	case "README.md":
		return "overview"
	case "CHANGELOG.md":
		return "changelog"
	case "SECURITY.md":
		return "security-policy"
	}
	topic := strings.TrimPrefix(name, "docs/")
	topic = strings.TrimSuffix(topic, ".md")
	return strings.TrimSuffix(topic, "/README")
}

// Find returns the file with a topic or a path. The path may lack "docs/" and ".md".
func (m *Manual) Find(name string) (File, bool) {
	name = strings.TrimSuffix(name, "/")
	for _, spelling := range []string{name, "docs/" + name, "docs/" + name + ".md", name + ".md", strings.ToLower(name)} {
		if f, ok := m.byName[spelling]; ok {
			return f, true
		}
	}
	return File{}, false
}

// IsPage reports whether the file is Markdown.
func (f File) IsPage() bool { return path.Ext(f.Path) == ".md" }

// IsPicture reports whether the file is a PNG or SVG image.
func (f File) IsPicture() bool { return path.Ext(f.Path) == ".png" || path.Ext(f.Path) == ".svg" }

// Bytes returns a copy of the file's content.
func (f File) Bytes() []byte {
	content, _ := fs.ReadFile(f.tree, f.Path) // See newManual.
	return content
}

// Target is a file of the manual, or a section of a page.
type Target struct {
	Topic  string
	Anchor string // empty: the whole file
}

// String returns the target as a person types it.
func (t Target) String() string {
	if t.Anchor == "" {
		return t.Topic
	}
	return t.Topic + "#" + t.Anchor
}
