package tablelives_test

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file brings a table at the desk, with a browser that has no JavaScript.

// openDesk runs "cityproof desk" in the folder until closeDesk is called.
func (l *life) openDesk() (home string, closeDesk func()) {
	ctx, stop := context.WithCancel(l.t.Context())
	printed, out := io.Pipe()
	a, args := l.newApp(strings.NewReader(""), out), l.signing("desk", l.folder.dir)
	go func() {
		cli.Main(ctx, a, args)
		_ = out.Close() // It never fails.
	}()

	for lines := bufio.NewScanner(printed); !strings.HasPrefix(home, "http"); home = strings.TrimSpace(lines.Text()) {
		if !lines.Scan() {
			l.t.Fatal("the desk did not start:", home)
		}
	}
	ended := make(chan error, 1)
	go func() {
		_, err := io.Copy(io.Discard, printed)
		ended <- err
	}()
	return home, func() {
		stop()
		l.must(<-ended)
	}
}

// tab is the page that a person has before her.
type tab struct {
	*person
	url    *url.URL
	status int
	main   *html.Node
}

func (t *table) atDesk() (isComplete bool) {
	b := &tab{person: t.newPerson()}
	name := t.fileName()
	t.tell("the desk, where she withdraws %q: %s", b.withdraws, name)
	home, closeDesk := t.openDesk()
	defer closeDesk()

	var err error
	b.url, err = url.Parse(home)
	t.must(err)
	b.upload(name)

	const mostPages = 12
	for range mostPages {
		goesOn := false
		switch {
		case b.form("columns") != nil:
			goesOn = b.answerColumns()
		case b.form("update") != nil:
			goesOn, isComplete = b.answerUpdate()
		case strings.Contains(b.url.Path, "/drafts/"):
			goesOn, isComplete = b.signDraft()
		}
		if !goesOn {
			break
		}
		isComplete = false
	}

	t.tell("  she ends at %s with the status %d", path.Base(b.url.Path), b.status)
	if isComplete {
		b.finish()
	}
	return isComplete
}

// answerColumns gives a new table's columns their meanings. Of a later one she answers only what is asked.
func (b *tab) answerColumns() bool {
	form := b.form("columns")
	for _, menu := range elements(form, "select") {
		switch attr(menu, "name") {
		case "case":
			if b.firstMapping == "" || valueOf(menu) == "" {
				choose(menu, map[bool]string{true: "camera", false: "algorithm"}[b.isPlaces])
			}
		case "column":
			header := textOf(elements(menu.Parent.Parent, "bdi")[0])
			at := slices.IndexFunc(b.columns(), func(c column) bool { return c.header == header })
			if b.firstMapping == "" {
				choose(menu, tables.ColumnName(mapping.Field(b.columns()[at].meaning)))
			}
		}
	}

	const public = tables.RowsPrefix + string(mapping.Public)
	for _, box := range elements(form, "input") {
		name := attr(box, "name")
		isOpen := attr(box, "type") == "radio" && !slices.ContainsFunc(named(form, name), isChecked)
		switch {
		case name == public+".value" && strings.HasPrefix(textOf(box.Parent), openMarking):
			tick(box)
		case !isOpen:
		case name == public && b.policy == byRule:
			return b.chooseRule(form, public)
		case name == public && b.hasFreshSecret():
			return false
		default:
			tick(box) // The first answer is a yes.
		}
	}

	b.press(form, "", "")
	return true
}

func (b *tab) chooseRule(form *html.Node, question string) bool {
	for _, box := range named(form, question) {
		if attr(box, "value") == tables.Some {
			tick(box)
		}
	}
	for _, menu := range named(form, question+".column") {
		for _, option := range elements(menu, "option") {
			if strings.HasPrefix(textOf(option), markingHeader) {
				choose(menu, attr(option, "value"))
			}
		}
	}

	b.press(form, "again", "rows")
	return true
}

// answerUpdate ticks and signs the page of differences.
func (b *tab) answerUpdate() (goesOn, isComplete bool) {
	form := b.form("update")
	if named(form, "keep-all") != nil {
		b.excuseAll()
	}
	for _, box := range elements(form, "fieldset") {
		for _, missing := range named(box, "yes") {
			if b.withdraws == "all" {
				tick(missing)
			}
		}
	}
	if named(form, "tick") != nil && b.mayTakeAll() {
		b.press(form, "tick", "all")
		form = b.form("update")
	}

	hasTicks := false
	for _, box := range named(form, "confirm") {
		r := b.rowIn(textOf(box.Parent))
		if r == nil || b.ticks(r, strings.HasPrefix(attr(box, "value"), "new/") || b.isPlaces && !b.hasIDs) {
			tick(box)
		}
		hasTicks = hasTicks || isChecked(box)
	}
	for _, field := range named(form, "reason") {
		setAttr(field, "value", "The review.")
	}

	switch {
	case named(form, "keep-all") != nil && b.oneIn(2):
		b.press(form, "keep-all", "1")
	case named(form, "hold") != nil && !hasTicks:
		b.press(form, "hold", "1")
	case named(form, "reason") != nil:
		b.press(form, "", "")
	case named(form, "new") != nil && (hasTicks || b.mayTakeAll()):
		b.press(form, "new", "1")
	default:
		return false, strings.Contains(textOf(form), words.English().Text("update.same"))
	}
	return b.form("update") == nil, b.status == http.StatusOK
}

var draftPath = regexp.MustCompile(`^(.*/drafts/[^/]+)`)

// signDraft signs the draft to which a page belongs, and goes on to the new systems that came with it.
func (b *tab) signDraft() (goesOn, isComplete bool) {
	draft := draftPath.FindString(b.url.Path)
	if path.Base(b.url.Path) != "done" {
		b.load(http.MethodGet, draft+"/check", "", nil)
	}
	for _, form := range elements(b.main, "form") {
		if attr(form, "id") != "sign" {
			continue
		}
		for _, box := range elements(form, "input") {
			if attr(box, "type") == "radio" && attr(box, "value") == "yes" && b.mayTakeAll() {
				tick(box)
			}
		}
		b.press(form, "", "")
	}
	if path.Base(b.url.Path) != "done" {
		return false, false
	}

	for _, link := range elements(b.main, "a") {
		if attr(link, "href") == draft+"-new" {
			b.load(http.MethodGet, draft+"-new", "", nil)
			return true, false
		}
	}
	return false, true
}

func (b *tab) upload(name string) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", name)
	b.must(err)
	_, err = io.WriteString(file, b.csv())
	b.must(err)
	b.must(form.Close())

	b.load(http.MethodPost, "bring", form.FormDataContentType(), &body)
}

// press sends a form with one of its buttons. The main one has no name.
func (b *tab) press(form *html.Node, button, value string) {
	values := url.Values{}
	if button != "" {
		values.Set(button, value)
	}
	for _, field := range elements(form, "input", "select", "textarea") {
		isBox := attr(field, "type") == "radio" || attr(field, "type") == "checkbox"
		if name := attr(field, "name"); name != "" && (!isBox || isChecked(field)) {
			values.Add(name, valueOf(field))
		}
	}

	b.hear("she sends " + values.Encode())
	b.load(http.MethodPost, attr(form, "action"), "application/x-www-form-urlencoded", strings.NewReader(values.Encode()))
}

func (b *tab) load(method, address, contentType string, body io.Reader) {
	to, err := b.url.Parse(address)
	b.must(err)
	request, err := http.NewRequestWithContext(b.t.Context(), method, to.String(), body)
	b.must(err)
	request.Header.Set("Content-Type", contentType)
	request.Header.Set("Origin", "http://"+to.Host)
	request.Close = true

	answer, err := http.DefaultClient.Do(request)
	b.must(err)
	defer answer.Body.Close()
	page, err := html.Parse(answer.Body)
	b.must(err)

	b.url, b.status, b.main = answer.Request.URL, answer.StatusCode, append(elements(page, "main"), page)[0]
	b.hear(path.Base(b.url.Path) + ", " + answer.Status + ": " + textOf(b.main))
	if b.status >= http.StatusInternalServerError {
		b.t.Fatalf("the desk fails at %s", b.url.Path)
	}
}

// form returns the one that is sent to a page of the desk, or nil.
func (b *tab) form(page string) *html.Node {
	for _, form := range elements(b.main, "form") {
		if path.Base(attr(form, "action")) == page {
			return form
		}
	}
	return nil
}

func elements(in *html.Node, tags ...string) (all []*html.Node) {
	for n := range in.Descendants() {
		if n.Type == html.ElementNode && slices.Contains(tags, n.Data) {
			all = append(all, n)
		}
	}
	return all
}

// named returns the fields and buttons with a name.
func named(in *html.Node, name string) (all []*html.Node) {
	for n := range in.Descendants() {
		if attr(n, "name") == name {
			all = append(all, n)
		}
	}
	return all
}

// textOf returns the words of an element, but for the choices of its menus.
func textOf(in *html.Node) string {
	var all []string
	for n := range in.Descendants() {
		if n.Type == html.TextNode && (n.Parent.Data != "option" || n.Parent == in || hasAttr(n.Parent, "selected")) {
			all = append(all, strings.Fields(n.Data)...)
		}
	}
	return strings.Join(all, " ")
}

func hasAttr(n *html.Node, key string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key })
}

func attr(n *html.Node, key string) string {
	for _, a := range slices.Backward(n.Attr) {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}

func setAttr(n *html.Node, key, value string) {
	n.Attr = append(n.Attr, html.Attribute{Key: key, Val: value})
}

func isChecked(box *html.Node) bool { return hasAttr(box, "checked") }

func tick(box *html.Node) { setAttr(box, "checked", "") }

func choose(menu *html.Node, value string) { setAttr(menu, "value", value) }

func valueOf(field *html.Node) string {
	options := elements(field, "option")
	if options == nil || hasAttr(field, "value") {
		return cmp.Or(attr(field, "value"), textOf(field))
	}
	chosen := slices.IndexFunc(options, func(option *html.Node) bool { return hasAttr(option, "selected") })
	return attr(options[max(0, chosen)], "value")
}
