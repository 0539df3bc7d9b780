package desk_test

import (
	"bytes"
	"cmp"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/register/words"
)

// tab is a browser's tab without JavaScript. It finds fields, links and buttons by their words.
type tab struct {
	t      testing.TB
	client *http.Client // nil for the default one
	url    *url.URL
	status int
	doc    *html.Node
	files  map[string][2]string // by the field: name and content

	isLiteral bool // see literally
	presses   int  // of links and buttons
}

func newTab(t testing.TB) *tab { return &tab{t: t, url: &url.URL{}} }

func (b *tab) do(r *http.Request) (*http.Response, error) {
	return cmp.Or(b.client, http.DefaultClient).Do(r)
}

var messageID = regexp.MustCompile(`\bdesk\.[a-z_.]+`)

// say returns a message as the text of an English page has it.
func say(id string, args ...any) string {
	if !words.English().Has(id) {
		panic("there is no message " + id)
	}
	return strings.Join(strings.Fields(words.English().Text(id, args...)), " ")
}

// sign presses the button that signs, and fails unless the draft is then published.
func (b *tab) sign() *tab {
	b.t.Helper()
	return b.press(say("desk.sign.button")).shows(say("desk.done"))
}

func attr(n *html.Node, key string) string {
	if i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key }); i >= 0 {
		return cmp.Or(n.Attr[i].Val, map[string]string{"checked": key, "selected": key}[key])
	}
	return ""
}

func setAttr(n *html.Node, key, value string) {
	if n.Attr = slices.DeleteFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key }); value != "" {
		n.Attr = append(n.Attr, html.Attribute{Key: key, Val: value})
	}
}

func rawText(n *html.Node) string {
	var text strings.Builder
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			text.WriteString(d.Data)
		}
	}
	return text.String()
}

func textOf(n *html.Node) string { return strings.Join(strings.Fields(rawText(n)), " ") }

// elements returns the elements below n that have one of some names.
func elements(n *html.Node, names string) (out []*html.Node) {
	wanted := strings.Fields(names)
	for d := range n.Descendants() {
		if d.Type == html.ElementNode && slices.Contains(wanted, d.Data) {
			out = append(out, d)
		}
	}
	return out
}

func (b *tab) text() string { return textOf(elements(b.doc, "body")[0]) }

func (b *tab) load(r *http.Request) *tab {
	b.t.Helper()
	answer, err := b.do(r)
	must(b.t, err)
	defer answer.Body.Close()
	b.url, b.status, b.files = answer.Request.URL, answer.StatusCode, map[string][2]string{}
	b.doc, err = html.Parse(answer.Body)
	must(b.t, err)
	if id := messageID.FindString(b.text()); id != "" {
		b.t.Errorf("%s shows the id %s in place of its message", b.url.Path, id)
	}
	return b
}

func (b *tab) request(method, address string, body io.Reader) *http.Request {
	b.t.Helper()
	to, err := b.url.Parse(address)
	must(b.t, err)
	r, err := http.NewRequestWithContext(b.t.Context(), method, to.String(), body)
	must(b.t, err)
	return r
}

func (b *tab) visit(address string) *tab {
	b.t.Helper()
	return b.load(b.request(http.MethodGet, address, nil))
}

// shows fails unless the page has each text.
func (b *tab) shows(texts ...string) *tab {
	b.t.Helper()
	for _, text := range texts {
		if !strings.Contains(b.text(), text) {
			b.t.Fatalf("%s (%d) does not say %q:\n%s", b.url.Path, b.status, text, b.text())
		}
	}
	return b
}

func (b *tab) find(in *html.Node, names, text string) *html.Node {
	b.t.Helper()
	for _, n := range elements(in, names) {
		if strings.Contains(textOf(n), text) {
			return n
		}
	}
	b.t.Fatalf("%s has no %s with %q:\n%s", b.url.Path, names, text, b.text())
	return nil
}

func (b *tab) field(in *html.Node, label string) *html.Node {
	b.t.Helper()
	n := b.find(in, "label", label)
	fields := elements(b.doc, "input textarea select")
	return fields[slices.IndexFunc(fields, func(f *html.Node) bool {
		return f.Parent == n || attr(n, "for") != "" && attr(f, "id") == attr(n, "for")
	})]
}

// enter gives a field a value.
func enter(field *html.Node, value string) {
	setAttr(field, "value", value)
	for _, o := range elements(field, "option") {
		setAttr(o, "selected", map[bool]string{true: "selected"}[attr(o, "value") == value])
	}
}

// fill takes pairs of a label and a value.
func (b *tab) fill(pairs ...string) *tab {
	b.t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		enter(b.field(b.doc, pair[0]), pair[1])
	}
	return b
}

func (b *tab) choose(question, label string) *tab {
	b.t.Helper()
	group := b.find(b.doc, "legend", question).Parent
	option := b.field(group, label)
	for _, other := range elements(group, "input") {
		if attr(other, "type") == "radio" && attr(other, "name") == attr(option, "name") {
			setAttr(other, "checked", "")
		}
	}
	setAttr(option, "checked", "checked")
	return b
}

func (b *tab) attach(label, name, content string) *tab {
	b.t.Helper()
	b.files[attr(b.field(b.doc, label), "name")] = [2]string{name, content}
	return b
}

// press follows a link, or sends a form.
func (b *tab) press(label string) *tab {
	b.t.Helper()
	b.presses++
	return b.load(b.pressing(label))
}

func (b *tab) pressing(label string) *http.Request {
	b.t.Helper()
	button := b.find(elements(b.doc, "main")[0], "a button", label)
	if button.Data == "a" {
		return b.request(http.MethodGet, attr(button, "href"), nil)
	}
	form := button
	for _, named := range elements(b.doc, "form") {
		if id := attr(button, "form"); id != "" && attr(named, "id") == id {
			form = named
		}
	}
	for form.Data != "form" {
		form = form.Parent
	}
	b.answerPlainly(form)
	var body bytes.Buffer
	w, values := multipart.NewWriter(&body), url.Values{}
	for _, f := range append(elements(form, "input textarea select"), button) {
		name, value := attr(f, "name"), attr(f, "value")
		switch kind := attr(f, "type"); {
		case name == "", kind == "file", (kind == "radio" || kind == "checkbox") && attr(f, "checked") == "":
			continue
		case f.Data == "textarea":
			value = cmp.Or(value, rawText(f))
		case f.Data == "select":
			options := elements(f, "option")
			value = attr(options[max(0, slices.IndexFunc(options, func(o *html.Node) bool { return attr(o, "selected") != "" }))], "value")
		}
		values.Add(name, value)
		must(b.t, w.WriteField(name, value))
	}
	for field, file := range b.files {
		part, err := w.CreateFormFile(field, file[0])
		must(b.t, err)
		_, _ = io.WriteString(part, file[1])
	}
	must(b.t, w.Close())
	sent, kind := body.String(), w.FormDataContentType()
	if attr(form, "enctype") == "" {
		sent, kind = values.Encode(), "application/x-www-form-urlencoded"
	}
	r := b.request(http.MethodPost, attr(form, "action"), strings.NewReader(sent))
	r.Header.Set("Content-Type", kind)
	r.Header.Set("Origin", "http://"+b.url.Host)
	return r
}
