package tablelives_test

import (
	"bytes"
	"cmp"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// This file is a browser that has no JavaScript.

// tab is the page that a person has before her.
type tab struct {
	*table
	url    *url.URL
	status int
	main   *html.Node
}

func (b *tab) upload(name string, content []byte) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", name)
	b.must(err)
	_, err = file.Write(content)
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

func hasClass(n *html.Node, class string) bool {
	return slices.Contains(strings.Fields(attr(n, "class")), class)
}

func setAttr(n *html.Node, key, value string) {
	n.Attr = append(n.Attr, html.Attribute{Key: key, Val: value})
}

func isChecked(box *html.Node) bool { return hasAttr(box, "checked") }

func tick(box *html.Node) { setAttr(box, "checked", "") }

func untick(box *html.Node) {
	box.Attr = slices.DeleteFunc(box.Attr, func(a html.Attribute) bool { return a.Key == "checked" })
}

func choose(menu *html.Node, value string) { setAttr(menu, "value", value) }

func valueOf(field *html.Node) string {
	options := elements(field, "option")
	if options == nil || hasAttr(field, "value") {
		return cmp.Or(attr(field, "value"), textOf(field))
	}
	chosen := slices.IndexFunc(options, func(option *html.Node) bool { return hasAttr(option, "selected") })
	return attr(options[max(0, chosen)], "value")
}
