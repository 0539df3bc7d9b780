package verifier

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"html/template"
	"slices"
	"strconv"
	"strings"
	"sync"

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
	v := newView(p)
	v.Entry, v.Entries = &entries[0], formatEntries(entries)
	return render("line", v)
}

// WholeLine returns the line that reads the whole log, and compares it with the revisions that a
// page shows. about is that of an absence.Whole. The receipt of first gives the head. For
// commitments, the script takes the rows of the table #commitments in place of shown. A later
// entry whose index is admitted gives "could not tell".
func WholeLine(p Page, about string, first Entry, shown []Entry, admitted []int64) template.HTML {
	v := newView(p)
	v.Admitted = string(must(json.Marshal(admitted)))
	v.About, v.Entry, v.Entries = about, &first, formatEntries(shown)
	return render("whole", v)
}

func formatEntries(entries []Entry) string {
	shown := []map[string]any{}
	for i, e := range entries {
		if slices.Index(entries, e) == i {
			shown = append(shown, map[string]any{
				"city": e.City, "subject": e.Subject, "revision": e.Revision,
				"index": strconv.FormatUint(e.Index, 10), "sha256": hex.EncodeToString(e.BodySHA256[:]),
			})
		}
	}
	return string(must(json.Marshal(shown)))
}

// Form returns the content of the verify page, with its heading. example may be nil.
func Form(p Page, example *Entry) template.HTML {
	v := newView(p)
	v.Entry = example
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
	Folder   string // of the scripts
	Keys     string // "root" or "trust": the name of the file, and of the flag of cityproof verify
	Entry    *Entry
	Entries  string // JSON
	About    string // of a WholeLine
	Admitted string // JSON
}

func newView(p Page) view {
	folder, _ := scripts()
	v := view{Page: p, Language: words.In(p.Lang), Folder: p.Base + folder, Keys: "root"}
	if p.Lone {
		v.Keys = "trust"
	}
	return v
}

// Messages returns the script's messages as JSON.
func (v view) Messages() string { return string(messages(v.Lang)) }

// ReceiptURL returns the address of Entry's receipt.
func (v view) ReceiptURL() string {
	return fmt.Sprintf("%s/api/v1/receipts/%s/%d.receipt", v.Base, v.Entry.City, v.Entry.Index)
}

// ReceiptName returns the name under which Entry's receipt is saved.
func (v view) ReceiptName() string {
	return fmt.Sprintf("%s-%s-v%d.receipt", v.Entry.City, strings.ReplaceAll(v.Entry.Subject, "/", "-"), v.Entry.Revision)
}
