package desk

import (
	"archive/zip"
	"cmp"
	"io/fs"
	"net/http"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

// filesPage is the data of templates/files.html. It stands in for a file manager.
type filesPage struct {
	Defaults []workspaceLine
	Words    string // that the listed files hold
	Bundles  []*bundle
	More     int
	Doomed   bool // the bundles are those that she is about to delete
	Done     bool
}

// workspaceLine is a line of cityproof.yaml.
type workspaceLine struct{ Key, Value string }

// bundle is a file with all that is named after it. It is deleted as a whole, because a draft
// without its receipt would look unpublished, and one without its mark would look public.
type bundle struct {
	Name      string
	Files     []fs.DirEntry
	Discarded bool
	Secret    bool
}

// showFiles is only for a served desk. On her own computer, the folder may hold anything.
func showFiles(v *visit) (err error) {
	if v.Served == nil {
		return errNotFound
	}
	folder, status := v.desk.folder(), http.StatusOK
	if name := v.r.FormValue("file"); name != "" {
		content, err := folder.ReadFile(name)
		if err != nil {
			return errNotFound
		}
		return v.send(path.Base(name), content)
	}
	p := &filesPage{Words: v.typed("words"), Done: v.r.Form.Has("done")}
	if p.Bundles, err = bundlesIn(folder); err != nil {
		return err
	}
	answer, back := v.typed("answer"), v.typed("restore")
	if answer == "ask" || answer == "delete" {
		p.Bundles = slices.DeleteFunc(p.Bundles, func(b *bundle) bool { return !slices.Contains(v.r.PostForm["bundle"], b.Name) })
	}
	switch {
	case answer == "download":
		return sendFolder(v)
	case answer == "ask" && len(p.Bundles) == 0:
		return v.goTo(v.Link("/files"))
	case answer == "ask":
		p.Doomed = true
	case answer == "delete":
		err = deleteBundles(folder, p.Bundles)
	case workspace.IsDraftName(back) && !folder.Exists(folder.File(back)):
		err = folder.Rename(back+workspace.ExtDiscarded, back+workspace.ExtDraft)
	case p.Words != "":
		p.Bundles = slices.DeleteFunc(p.Bundles, func(b *bundle) bool { return !b.holds(folder, p.Words) })
	}
	if err = cmp.Or(err, takeDefaults(v, p)); err != nil {
		v.Trouble, status = v.troubleOf("start.failed", err), http.StatusUnprocessableEntity
	} else if answer == "delete" || answer == "defaults" || back != "" {
		return v.goTo(v.Link("/files", "done", "1"))
	}
	const most = 200
	p.Bundles, p.More = p.Bundles[:min(most, len(p.Bundles))], max(0, len(p.Bundles)-most)
	return v.show(status, "files", v.Say("served.files"), p)
}

func bundlesIn(folder workspace.Folder) (all []*bundle, _ error) {
	entries, err := folder.List(".")
	byName := map[string]*bundle{}
	for _, e := range entries {
		name, _, _ := strings.Cut(e.Name(), ".")
		if e.Name() == shorthand.WorkspaceFile {
			continue
		} else if name == "" || workspace.IsSetting(e.Name()) {
			name = e.Name()
		}
		if byName[name] == nil {
			byName[name] = &bundle{Name: name}
			all = append(all, byName[name])
		}
		b := byName[name]
		b.Files, b.Secret = append(b.Files, e), b.Secret || path.Ext(e.Name()) == ".secret"
		b.Discarded = b.Discarded || e.Name() == name+workspace.ExtDiscarded && !folder.Exists(folder.File(name))
	}
	return all, err
}

// holds reports whether a bundle has some words in a name or a text, whatever their case and spacing.
func (b *bundle) holds(folder workspace.Folder, sought string) (found bool) {
	for _, e := range b.Files {
		_ = fs.WalkDir(os.DirFS(string(folder)), e.Name(), func(name string, _ fs.DirEntry, _ error) error {
			content, _ := folder.ReadFile(name) // A subfolder has only its name.
			r, err := receipt.Parse(content)
			found = found || err == nil && holds(r.Body, sought) || strings.Contains(strings.ToLower(spaced(name+" "+string(content))), strings.ToLower(spaced(sought)))
			return nil
		})
	}
	return found
}

func deleteBundles(folder workspace.Folder, all []*bundle) (err error) {
	for _, b := range all {
		if workspace.IsDraftName(b.Name) && err == nil { // The draft goes first.
			err = folder.Remove(folder.File(b.Name))
		}
		for i := 0; i < len(b.Files) && err == nil; i++ {
			err = folder.Remove(b.Files[i].Name())
		}
	}
	return err
}

// takeDefaults reads the defaults of cityproof.yaml, and saves those of the form if it has them.
func takeDefaults(v *visit, p *filesPage) error {
	all, saves := map[string]any{}, v.typed("answer") == "defaults"
	text, err := v.desk.folder().ReadFile(shorthand.WorkspaceFile)
	if err = cmp.Or(err, yaml.Unmarshal(text, &all)); err != nil {
		return err
	}
	for _, key := range []string{"accountable", "contact", "stored", "language", "country"} {
		value, isText := all[key].(string)
		if !isText && all[key] != nil {
			flow, _ := yaml.MarshalWithOptions(all[key], yaml.Flow(true)) // It was read from YAML.
			value = strings.TrimSpace(string(flow))
		}
		if saves {
			value = v.typed(key)
		}
		p.Defaults = append(p.Defaults, workspaceLine{key, value})
		var nested map[string]string
		if all[key] = value; value == "" {
			delete(all, key)
		} else if key == "stored" && len(value) < 1000 && value[0] == '{' && yaml.Unmarshal([]byte(value), &nested) == nil {
			all[key] = nested
		}
	}
	if !saves {
		return nil
	}
	all["node"] = v.Served.Node
	if text, err = yaml.Marshal(all); err == nil {
		_, err = shorthand.ParseWorkspace(text)
	}
	if err != nil {
		return err
	}
	return v.desk.folder().Write(shorthand.WorkspaceFile, text)
}

func sendFolder(v *visit) error {
	_ = v.send(v.Served.City+".zip", nil) // It only sets the headers.
	archive := zip.NewWriter(v.w)
	if _, err := v.desk.folder().Pack(archive, v.Served.City); err != nil {
		panic(http.ErrAbortHandler) // The browser must not take a part for the whole.
	}
	return archive.Close()
}
