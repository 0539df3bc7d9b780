package desk

import (
	"archive/zip"
	"cmp"
	"net/http"
	"path"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/erasure"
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

// bundle is a file with all that is named after it, or with as much of that as a search has found.
type bundle struct {
	Name      string
	Files     []string
	Folders   []string
	Discarded bool
}

// showFiles is only for a served desk. On her own computer, the folder may hold anything.
func showFiles(v *visit) (err error) {
	if v.Served == nil {
		return frame.ErrNotFound
	}
	folder, status := v.desk.folder(), http.StatusOK
	if name := v.R.FormValue("file"); name != "" {
		content, err := folder.ReadFile(name)
		if err != nil {
			return frame.ErrNotFound
		}
		return v.Send(path.Base(name), content)
	}
	p := &filesPage{Words: v.Typed("words"), Done: v.R.Form.Has("done")}
	if p.Bundles, err = bundlesIn(folder); err != nil {
		return err
	}
	answer, back := v.Typed("answer"), v.Typed("restore")
	if answer == "ask" || answer == "delete" {
		p.Bundles = slices.DeleteFunc(p.Bundles, func(b *bundle) bool { return !slices.Contains(v.R.PostForm["bundle"], b.Name) })
	}
	if p.Words != "" {
		found, _ := erasure.Traces{Phrases: []string{p.Words}}.Search(folder) // A served folder is small.
		p.Bundles = slices.DeleteFunc(p.Bundles, func(b *bundle) bool { return !b.narrow(found) })
	}
	switch {
	case answer == "download":
		return sendFolder(v)
	case answer == "ask" && len(p.Bundles) == 0:
		return v.GoTo(v.Link("/files"))
	case answer == "ask":
		p.Doomed = true
	case answer == "delete":
		err = deleteBundles(folder, p.Bundles)
	case workspace.IsDraftName(back) && !folder.Exists(folder.File(back)):
		err = folder.Rename(back+workspace.ExtDiscarded, back+workspace.ExtDraft)
	}
	if err = cmp.Or(err, takeDefaults(v, p)); err != nil {
		v.Trouble, status = v.TroubleOf("start.failed", err), http.StatusUnprocessableEntity
	} else if answer == "delete" || answer == "defaults" || back != "" {
		return v.GoTo(v.Link("/files", "done", "1"))
	}
	if p.Words == "" && !p.Doomed { // Only an erasure is a reason to delete what the desk remembers of tables.
		p.Bundles = slices.DeleteFunc(p.Bundles, func(b *bundle) bool { return b.Name[0] == '.' && b.Folders == nil })
	}
	const most = 200
	p.Bundles, p.More = p.Bundles[:min(most, len(p.Bundles))], max(0, len(p.Bundles)-most)
	return v.show(status, "files", v.Say("served.files"), p)
}

func bundlesIn(folder workspace.Folder) (all []*bundle, _ error) {
	entries, err := folder.List(".")
	byName := map[string]*bundle{}
	for _, e := range entries {
		if e.Name() == shorthand.WorkspaceFile {
			continue
		}
		name := bundleOf(e.Name())
		if byName[name] == nil {
			byName[name] = &bundle{Name: name}
			all = append(all, byName[name])
		}
		b := byName[name]
		if e.IsDir() {
			b.Folders = append(b.Folders, e.Name())
		} else {
			b.Files = append(b.Files, e.Name())
		}
		b.Discarded = b.Discarded || e.Name() == name+workspace.ExtDiscarded && !folder.Exists(folder.File(name))
	}
	return all, err
}

// HasSecret reports whether it has a withheld value.
func (b *bundle) HasSecret() bool {
	return slices.ContainsFunc(b.Files, func(name string) bool { return path.Ext(name) == ".secret" })
}

// narrow keeps those of its files that a search has found, and reports whether there are any.
func (b *bundle) narrow(found []string) bool {
	b.Files = slices.DeleteFunc(slices.Clone(found), func(file string) bool { return bundleOf(file) != b.Name })
	b.Folders = nil
	return len(b.Files) > 0
}

// bundleOf returns the name of the bundle that has a file, which may lie in a subfolder.
func bundleOf(file string) string {
	top, _, _ := strings.Cut(file, "/")
	name, _, _ := strings.Cut(top, ".")
	if name == "" || workspace.IsSetting(top) {
		return top
	}
	return name
}

func deleteBundles(folder workspace.Folder, all []*bundle) error {
	for _, b := range all {
		names := slices.Concat(b.Files, b.Folders)
		if i := slices.Index(names, folder.File(b.Name)); i > 0 { // The draft goes first, or it would look unpublished.
			names[0], names[i] = names[i], names[0]
		}
		for _, name := range names {
			if err := folder.Remove(name); err != nil {
				return err
			}
		}
	}
	return nil
}

// takeDefaults reads the defaults of cityproof.yaml, and saves those of the form if it has them.
func takeDefaults(v *visit, p *filesPage) error {
	all, saves := map[string]any{}, v.Typed("answer") == "defaults"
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
			value = v.Typed(key)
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
	_ = v.Send(v.Served.City+".zip", nil) // It only sets the headers.
	archive := zip.NewWriter(v.W)
	if _, _, err := v.desk.folder().Pack(archive, ""); err != nil {
		panic(http.ErrAbortHandler) // The browser must not take a part for the whole.
	}
	return archive.Close()
}
