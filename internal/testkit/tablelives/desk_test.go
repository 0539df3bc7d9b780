package tablelives_test

import (
	"bufio"
	"context"
	"io"
	"net/http"
	"net/url"
	"os"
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

// This file brings a table at the desk.

// openDesk runs "cityproof desk" in the folder until closeDesk is called.
func (l *life) openDesk() (home string, closeDesk func()) {
	ctx, stop := context.WithCancel(l.t.Context())
	printed, out := io.Pipe()
	a, args := l.newApp(strings.NewReader(""), out), []string{"desk", l.folder.dir, "--key", l.folder.key, "--trust", l.trust}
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

var draftPath = regexp.MustCompile(`^.*/drafts/[^/]+`)

func (t *table) atDesk() run {
	r := run{consent: newConsent(), file: t.brought}
	home, closeDesk := t.openDesk()
	defer closeDesk()

	address, err := url.Parse(home)
	t.must(err)
	name := t.save(string(t.kind))
	content, err := os.ReadFile(name)
	t.must(err)
	b := &tab{table: t, url: address}
	b.upload(name, content)

	const mostTries = 3
	for try := 0; try < mostTries && b.form("columns") != nil; try++ {
		b.answerColumns()
	}
	if draft := draftPath.FindString(b.url.Path); draft != "" {
		r.isSaved = true
		b.load(http.MethodGet, draft+"/check", "", nil)
	}
	if page := path.Base(b.url.Path); b.signingForm() != nil {
		r.isDone = b.sign(r.consent)
	} else {
		r.isDone = page == "update" && strings.Contains(textOf(b.main), words.English().Text("update.same"))
	}

	t.tell("  she ends at %s with the status %d", path.Base(b.url.Path), b.status)
	return r
}

// answerColumns gives a new table's columns their meanings. Of a later one she answers only what is asked.
func (b *tab) answerColumns() {
	form := b.form("columns")
	if b.hasCard && b.chooseTable(form) {
		b.press(form, "again", "1")
		return
	}

	for _, menu := range elements(form, "select") {
		switch name := attr(menu, "name"); {
		case b.hasCard:
		case name == "case":
			choose(menu, map[kind]string{cameras: "camera", systems: "algorithm"}[b.kind])
		case name == "column":
			header := textOf(elements(menu.Parent.Parent, "bdi")[0])
			at := slices.IndexFunc(b.own.columns, func(c column) bool { return c.header == header })
			choose(menu, tables.ColumnName(mapping.Field(b.own.columns[at].meaning)))
		}
	}

	for _, box := range elements(form, "input") {
		boxes := named(form, attr(box, "name"))
		if attr(box, "type") != "radio" || slices.ContainsFunc(boxes, isChecked) {
			continue
		}
		at := slices.IndexFunc(boxes, func(box *html.Node) bool { return attr(box, "value") == tables.WholeFile && b.public == wholeFile })
		tick(boxes[max(at, 0)]) // The first answer is a yes.
	}
	b.press(form, "", "")
}

// chooseTable picks hers if the desk proposes a new one, and reports whether it has.
func (b *tab) chooseTable(form *html.Node) bool {
	isHers := func(option *html.Node) bool { return strings.Contains(textOf(option), string(b.kind)) }
	for _, menu := range named(form, "table") {
		hers := slices.DeleteFunc(elements(menu, "option"), func(option *html.Node) bool { return !isHers(option) })
		isChosen := func(option *html.Node) bool { return attr(option, "value") == valueOf(menu) }
		if len(hers) > 0 && !slices.ContainsFunc(hers, isChosen) {
			choose(menu, attr(hers[0], "value"))
			return true
		}
	}
	return false
}

// signingForm returns the one that has the review and the button, or nil.
func (b *tab) signingForm() *html.Node {
	for _, form := range elements(b.main, "form") {
		if slices.ContainsFunc(elements(form, "div"), func(div *html.Node) bool { return attr(div, "id") == "sign" }) {
			return form
		}
	}
	return nil
}

// sign reads the review, ticks, and reports whether the desk has taken that. She unticks only rows without a warning, so a
// warned one that the page ticks for her is signed without a tick of its own.
func (b *tab) sign(c *consent) bool {
	read := b.reviewIn(b.signingForm())
	ticksAll, ticked := b.choose(read, c)
	if ticksAll && named(b.signingForm(), "tick") != nil {
		b.press(b.signingForm(), "tick", "all")
	}

	form, hasTicks := b.signingForm(), false
	for _, box := range elements(form, "input") {
		isOfBox := func(row shownRow) bool { return row.tick == attr(box, "value") }
		isPlain := slices.ContainsFunc(read.rows, func(row shownRow) bool { return isOfBox(row) && !row.isWarned })
		isWithdrawal := attr(box, "name") == "yes" && hasClass(box.Parent.Parent, "named-row")
		switch {
		case isWithdrawal, slices.ContainsFunc(ticked, isOfBox), attr(box, "type") == "radio" && attr(box, "value") == "yes":
			tick(box)
		case isPlain && !ticksAll:
			untick(box)
		}
		hasTicks = hasTicks || isChecked(box) && attr(box, "type") == "checkbox"
	}
	for _, field := range named(form, "reason") {
		setAttr(field, "value", reason)
	}

	if named(form, "hold") != nil && !hasTicks {
		b.press(form, "hold", "1")
	} else {
		b.press(form, "", "")
	}
	return b.status == http.StatusOK
}

func (b *tab) reviewIn(form *html.Node) *review {
	r := &review{shown: canariesIn(textOf(form))}
	for _, item := range elements(form, "li") {
		if !hasClass(item.Parent, "review") {
			continue
		}

		row := shownRow{values: canaries{}, isWarned: hasClass(item, "warned"), isNew: elements(item, "ins", "del") == nil}
		for _, box := range named(item, "confirm") {
			row.tick = attr(box, "value")
		}
		row.isList = b.kind == cameras && !strings.HasPrefix(row.tick, "line/") && !strings.HasPrefix(row.tick, "place/")
		for n := range item.Descendants() {
			if n.Type == html.TextNode && !slices.ContainsFunc(slices.Collect(n.Ancestors()), staysOut) {
				row.values.add(canariesIn(n.Data))
			}
		}
		r.rows = append(r.rows, row)
	}
	return r.withListsApart()
}

// staysOut reports whether an element of a review has a margin, an old value or the names of other records.
func staysOut(n *html.Node) bool {
	return hasClass(n, "margin") || hasClass(n, "renaming") || n.Data == "del"
}
