package connect

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/geopackage"
)

// FindWorkspace reads the workspace that was named, or the nearest cityproof.yaml
// in dir or above. Without one it returns a workspace without settings.
func FindWorkspace(file, dir string) (shorthand.Workspace, error) {
	named := file != ""
	if !named {
		file = NearestWorkspace(dir)
	}
	if file == "" {
		return shorthand.Workspace{ReadGeoPackage: geopackage.Read}, nil
	}
	b, err := userfile.ReadText(file, draft.MaxDocument)
	if err != nil {
		return shorthand.Workspace{}, office.Misuse.Of(fmt.Errorf("reading workspace: %w", err), "name it with --workspace FILE")
	}

	ws, err := shorthand.ParseWorkspace(b)
	ws.ReadGeoPackage = geopackage.Read
	return ws, err
}

// NearestWorkspace returns the path of the first cityproof.yaml in dir or above, or "".
func NearestWorkspace(dir string) string {
	dir, err := filepath.Abs(dir)
	for err == nil {
		file := filepath.Join(dir, shorthand.WorkspaceFile)
		if st, err := os.Stat(file); err == nil && st.Mode().IsRegular() {
			return file
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return ""
		}
		dir = parent
	}
	return ""
}

// WorkspaceText returns a first cityproof.yaml, with the city, node, language and country of ws.
func WorkspaceText(ws shorthand.Workspace) ([]byte, error) {
	text := fmt.Appendf(nil, "city: %s\nnode: %q\nlanguage: %q\n", ws.City, ws.Node, ws.Language)
	if ws.Country != "" {
		text = fmt.Appendf(text, "country: %q\n", ws.Country)
	}
	_, err := shorthand.ParseWorkspace(text)
	return text, err
}
