package desk

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Several people may work in one folder. The interview compares each answer with the one that it showed, and some forms have a seal.
// All others carry the state of the files that they would change, and are held back if somebody else has changed those.

// sharedState returns the name of that field, and its value now. Both are empty for a page that
// changes no such file.
func sharedState(v *visit) (field, state string) {
	folder, name := v.desk.folder(), v.R.PathValue("name")
	var files []string
	switch page, _, _ := strings.Cut(strings.TrimPrefix(v.R.URL.Path, "/"), "/"); {
	case workspace.IsDraftName(name) && v.R.PathValue("page") == "":
		files = []string{folder.File(name)}
	case page == "filings":
		name, files = "/filings", []string{filing.NamesFile}
	case page == "columns":
		name, files = "/columns", tables.MappingFiles(folder)
	case page == "files":
		name, files = "/files", []string{shorthand.WorkspaceFile}
	default:
		return "", ""
	}
	all := []byte(name)
	for _, file := range files {
		if info, err := os.Stat(folder.Path(file)); err == nil { //nolint:gosec // IsDraftName has checked the one name that a request gives.
			all = fmt.Appendln(all, file, info.Size(), info.ModTime().UnixNano())
		}
	}
	return "seen-" + shortHash([]byte(name)), shortHash(all)
}

// postForm matches only our own markup, because texts are escaped.
var postForm = lazy.Regexp(`<form [^>]*method="post"[^>]*>`)

// withSeen adds the field to a page's forms, so that no template can forget it.
func withSeen(v *visit, page []byte) []byte {
	field, state := sharedState(v)
	if field == "" {
		return page
	}
	if !v.Posted() { // The files may have changed while the page was made.
		state = cmp.Or(v.seen, state)
	}
	return postForm.ReplaceAll(page, fmt.Appendf(nil, `$0<input type="hidden" name="%s" value="%s">`, field, state))
}

// overtakenPage is the data of templates/overtaken.html.
type overtakenPage struct {
	Sent     url.Values
	Now      string // the page that shows the other person's change
	HadFiles bool
}

// unlessOvertaken runs a page. A form that is held back keeps its answers, and can be sent again.
func unlessOvertaken(v *visit, page func(*visit) error) error {
	var field string
	if field, v.seen = sharedState(v); field == "" || !v.Posted() {
		return page(v)
	}
	d, sent := v.desk, v.R.PostForm
	shown := sent.Get(field)
	sent.Del(field)
	// After the browser's Back, the changes since then are her own.
	for n := len(d.own); n > 0 && shown != v.seen && d.own[shown] != ""; n-- {
		shown = d.own[shown]
	}
	if shown != "" && shown != v.seen && !sent.Has("seal") && !sent.Has("passphrase") { // Those forms have a check of their own.
		p := overtakenPage{Sent: sent, Now: d.base + v.Here(), HadFiles: len(v.uploads) > 0}
		if strings.HasPrefix(v.R.Pattern, http.MethodPost) {
			p.Now = v.Link(path.Dir(v.R.URL.Path))
		}
		return v.show(http.StatusConflict, "overtaken", v.Say("desk.overtaken"), p)
	}
	err := page(v)
	if _, after := sharedState(v); after != v.seen {
		d.own[v.seen] = after
	}
	return err
}

// refuseSigned gives back the answers for a draft that somebody has signed meanwhile.
func refuseSigned(v *visit) error {
	why, sent := &frame.Trouble{Text: v.Say("desk.overtaken.signed")}, v.R.PostForm
	for _, name := range slices.Sorted(maps.Keys(sent)) {
		if text := strings.TrimSpace(strings.Join(sent[name], " ")); text != "" && sent.Has(interview.Shown+name) {
			why.Items = append(why.Items, words.Plain(text))
		}
	}
	return v.show(http.StatusConflict, "error", v.Say("served.refused"), why)
}
