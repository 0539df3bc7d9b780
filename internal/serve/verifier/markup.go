package verifier

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"html"
	"html/template"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Page describes the page on which the markup stands. A page has one Line or one Form.
type Page struct {
	Lang string
	// Base is the site's path: empty, or like "/town".
	Base string
	// Lone says that the node belongs to no alliance. Then no proof is green.
	Lone bool
	// Pilot says that one operator runs the whole alliance. Then none is green either.
	Pilot bool
}

// Entry is a revision from which a page was made.
type Entry struct {
	City       string
	Subject    string // like "dep/17"
	Revision   uint32
	Index      uint64
	BodySHA256 [sha256.Size]byte // of the body that the page shows
}

// Line returns the proof line. The first entry is the record itself. The others are all revisions from which the page
// takes an answer, and must include the record's data uses.
func Line(p Page, entries []Entry) template.HTML {
	return fill(blank{"line", "", p}, entries[0], formatEntries(entries), "")
}

// WholeLine returns the line that reads the whole log, and compares it with the revisions that a
// page shows. about is that of an absence.Whole. The receipt of first gives the head. For
// commitments, the script takes the rows of the table #commitments in place of shown. A later
// entry whose index is admitted gives "could not tell".
func WholeLine(p Page, about string, first Entry, shown []Entry, admitted []int64) template.HTML {
	return fill(blank{"whole", about, p}, first, formatEntries(shown), string(must(json.Marshal(admitted))))
}

// blank names a line without its entries.
type blank struct {
	name, about string
	Page
}

// slot surrounds the name of a value in a blank line. No escaping changes it, and no message has it.
const slot = "__cp__"

// blanks holds the parts of each blank line, of which every second names a value. Each record's page has
// two lines, and only these values differ.
var blanks sync.Map // of []string, by blank

func fill(line blank, e Entry, entries, admitted string) template.HTML {
	values := map[string]string{"base": line.Base, "receipt": receiptPath(e), "name": receiptName(e), "entries": entries, "admitted": admitted}
	line.Base = slot + "base" + slot
	parts, ok := blanks.Load(line)
	if !ok {
		v := newView(line.Page)
		v.ReceiptURL, v.ReceiptName = v.Base+slot+"receipt"+slot, slot+"name"+slot
		v.About, v.Entries, v.Admitted = line.about, slot+"entries"+slot, slot+"admitted"+slot
		parts, _ = blanks.LoadOrStore(line, strings.Split(string(render(line.name, v)), slot))
	}
	var b strings.Builder
	for i, part := range parts.([]string) {
		if i%2 == 1 {
			part = html.EscapeString(values[part])
		}
		b.WriteString(part)
	}
	return template.HTML(b.String()) //nolint:gosec // html/template made the parts, and the values are escaped.
}

func formatEntries(entries []Entry) string {
	type entry struct {
		City     string `json:"city"`
		Index    string `json:"index"`
		Revision uint32 `json:"revision"`
		SHA256   string `json:"sha256"`
		Subject  string `json:"subject"`
	}
	shown := []entry{}
	for i, e := range entries {
		if slices.Index(entries, e) == i {
			shown = append(shown, entry{e.City, strconv.FormatUint(e.Index, 10), e.Revision, hex.EncodeToString(e.BodySHA256[:]), e.Subject})
		}
	}
	return string(must(json.Marshal(shown)))
}

// Form returns the content of the verify page, with its heading. example may be nil. The page
// holds the news of all members, so that a check tells no server which city a file is about.
func Form(p Page, example *Entry, news []prooffile.News) template.HTML {
	v := newView(p)
	v.MessagesURL = v.Folder + "form." + v.Tag() + ".json"
	if len(news) > 0 {
		v.News = string(must(json.Marshal(news)))
	}
	if example != nil {
		v.ReceiptURL, v.ReceiptName = v.Base+receiptPath(*example), receiptName(*example)
	}
	return render("form", v)
}

var markup = sync.OnceValue(func() *template.Template { return must(template.ParseFS(embedded, "markup.html")) })

func render(name string, data any) template.HTML {
	var b strings.Builder
	if err := markup().ExecuteTemplate(&b, name, data); err != nil {
		panic(err) // a Builder does not fail, so the template is wrong
	}
	return template.HTML(b.String()) //nolint:gosec // html/template made it
}

// view is the dot of the templates.
type view struct {
	Page
	*words.Language
	Folder      string // of the scripts
	MessagesURL string
	Keys        string // "root" or "trust": the name of the file, and of the flag of cityproof verify
	Entries     string // JSON
	About       string // of a WholeLine
	Admitted    string // JSON
	News        string // JSON, of a Form

	ReceiptURL, ReceiptName string // of the first entry, or of the example; the second is for saving it
}

func newView(p Page) view {
	folder, _ := scripts()
	v := view{Page: p, Language: words.In(p.Lang), Folder: p.Base + folder, Keys: "root"}
	v.MessagesURL = v.Folder + v.Tag() + ".json"
	if p.Lone {
		v.Keys = "trust"
	}
	return v
}

func receiptPath(e Entry) string {
	return fmt.Sprintf("/api/v1/receipts/%s/%d.receipt", e.City, e.Index)
}

func receiptName(e Entry) string {
	return fmt.Sprintf("%s-%s-v%d.receipt", e.City, strings.ReplaceAll(e.Subject, "/", "-"), e.Revision)
}
