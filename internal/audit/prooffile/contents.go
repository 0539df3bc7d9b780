package prooffile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// Start begins the element of a page that holds its Contents as JSON.
const Start = `<script type="application/json" id="proof-file">`

// MaxReceipts is how many receipts the browser's script checks in one page.
const MaxReceipts = 100

// MaxPage limits a dossier or a file from "Save the proof", in bytes.
const MaxPage = MaxReceipts*receipt.MaxFile + absence.MaxSize*3/2

// Contents are the files in a page, as in src/prooffile.ts of package verifier.
type Contents struct {
	Keys     string     `json:"keys"` // root.json or a trust file
	Receipts []Enclosed `json:"receipts"`
	// Absence belongs to the head of the first receipt.
	Absence *absence.Proof `json:"absence,omitempty"`
	// WordAbsence is such a proof about a word.
	WordAbsence *absence.Proof `json:"word_absence,omitempty"`
	// Whole belongs to that head too.
	Whole *absence.Whole `json:"whole,omitempty"`
	// Dates carry the receipts' dates past changes of witnesses.
	Dates receipt.Dates `json:"dates,omitzero"`
}

// Enclosed is one receipt.
type Enclosed struct {
	Name string `json:"name"`
	Text string `json:"text"`
	Date string `json:"date,omitempty"` // a date proof
}

// isMarker reports whether an item of the receipts only announces a proof that the page has. Releases up to 0.8.0 wrote those.
func (c *Contents) isMarker(e Enclosed) bool {
	return c.WordAbsence != nil && e.Text == `{"needs_newer_cityproof":"word_absence"}` || c.Whole != nil && e.Text == `{"needs_newer_cityproof":"whole"}`
}

// Format returns a whole page: the contents in the newest cover.
func (c *Contents) Format() ([]byte, error) {
	text, err := json.Marshal(c) // It escapes "<", so no text can end the element.
	all := covers()
	newest := all[len(all)-1]
	return slices.Concat([]byte(newest.Start), text, []byte(newest.End+"\n")), err
}

// ErrNoProof is wrapped for a file that was probably named by mistake.
var ErrNoProof = errors.New("is no receipt")

// Parse returns the contents of a page in UTF-8. Its error wraps ErrNoProof, or is an *Error.
func Parse(name string, page []byte) (_ *Contents, err error) {
	if len(page) > 1 && (page[0] >= 0xfe || page[0] == 0 || page[1] == 0) { // textfile.Decode leaves it so.
		return nil, fmt.Errorf("%s %w: it is damaged UTF-16", name, ErrNoProof)
	}
	var members map[string]json.RawMessage // A struct would also take names in another case, which browsers do not.
	var receipts []map[string]any
	if at := bytes.LastIndex(page, []byte(Start)); at >= 0 {
		text, _, _ := bytes.Cut(page[at+len(Start):], []byte("<"))
		if !utf8.Valid(text) { // Parsers repair such bytes in different ways.
			return nil, fmt.Errorf("%s %w: its contents are not UTF-8", name, ErrNoProof)
		}
		if err = json.Unmarshal(text, &members); err == nil {
			err = json.Unmarshal(members["receipts"], &receipts)
		}
	}
	c := &Contents{}
	if err := cmp.Or(member(members["absence"], &c.Absence), member(members["word_absence"], &c.WordAbsence), member(members["whole"], &c.Whole)); err != nil {
		return nil, refuted(fmt.Errorf("the log in %s is not well formed: %w", name, err), "the file is damaged or forged")
	}
	c.Dates = *ParseDates(members["dates"])
	_ = json.Unmarshal(members["keys"], &c.Keys) // Without them, less is proved.
	for _, r := range receipts {
		enclosed, ok := enclosedIn(r)
		if !ok {
			return nil, fmt.Errorf("%s %w", name, ErrNoProof)
		}
		if !c.isMarker(enclosed) {
			c.Receipts = append(c.Receipts, enclosed)
		}
	}
	if err != nil || len(c.Receipts) == 0 {
		return nil, fmt.Errorf("%s %w", name, ErrNoProof)
	}
	return c, nil
}

// enclosedIn reports whether an item of the receipts has a text, and nothing but strings (P1).
func enclosedIn(members map[string]any) (Enclosed, bool) {
	texts := map[string]string{}
	for name, value := range members {
		text, isString := value.(string)
		if !isString {
			return Enclosed{}, false
		}
		texts[name] = text
	}
	return Enclosed{texts["name"], texts["text"], texts["date"]}, members["text"] != nil
}

// member reads an optional proof. One that is null is there, and proves nothing.
func member[T any](text json.RawMessage, into **T) error {
	if text == nil {
		return nil
	}
	*into = new(T)
	return json.Unmarshal(text, *into)
}
