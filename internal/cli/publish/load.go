package publish

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/address"
	"github.com/cityproof/cityproof/internal/register/table"
)

// load is office.Load. If that fails for a table or a record's name, it says which command takes those.
func load(paths []string, ws shorthand.Workspace) ([]*office.Source, error) {
	sources, err := office.Load(paths, ws)
	if err == nil {
		return sources, nil
	}
	if i := slices.IndexFunc(paths, isTable); i >= 0 {
		return nil, app.Usage(fmt.Errorf("%s is a table, and this command takes drafts", paths[i]), fmt.Sprintf(tableHint, importLine(paths[i])))
	}
	missing, ok := errors.AsType[*fs.PathError](err)
	if !ok || !errors.Is(err, fs.ErrNotExist) || !slices.Contains(paths, missing.Path) {
		return nil, err
	}
	name := term.Line(missing.Path)
	if at := address.Read(name); !at.Subject.IsZero() {
		return nil, app.Usage(fmt.Errorf("%s names a record, and this command takes files", name), "to change the record, "+fmt.Sprintf(amendHint, at.Subject))
	}
	if !strings.ContainsAny(name, `./\`) {
		return nil, app.Usage(err, "check the file's name and folder. To change a record with this nickname, "+fmt.Sprintf(amendHint, name))
	}
	return nil, err
}

const tableHint = `bring it to cityproof desk, or check it and make drafts of it with
  %[1]s
If its rows are published already, publish what has changed with
  %[1]s --update --reason TEXT`

const amendHint = `open it in cityproof desk. Or write a file change.yaml like this one:
  amend: %s
  reason: Why it changes.
  set:
    name: The new name
Then run: cityproof amend change.yaml`

// isTable reports whether a file has an ending that only tables have.
func isTable(file string) bool {
	info, err := os.Stat(file)
	if err != nil || info.IsDir() {
		return false
	}
	ending := strings.ToLower(strings.TrimPrefix(filepath.Ext(file), "."))
	return slices.Contains(table.Endings(), ending) && !slices.Contains([]string{"json", "jsonl", "txt"}, ending)
}

func importLine(file string) string {
	return "cityproof import table " + term.Line(app.ShellWord(file))
}
