package shorthand_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func parseOne(t *testing.T, text string, files shorthand.Files) *draft.Draft {
	t.Helper()
	drafts, err := shorthand.Parse("f.yaml", []byte(text), workspace(t), files)
	if err != nil {
		t.Fatal(err)
	}
	return drafts[0]
}

func amendedBy(t *testing.T, current *declarationv1.Body, changes string, files shorthand.Files) *declarationv1.Body {
	t.Helper()
	d := parseOne(t, "amend: x\nreason: Why.\n"+changes+"\n", files)
	if err := shorthand.Amend(d, current, workspace(t), files); err != nil {
		t.Fatalf("%s: %v", changes, err)
	}
	return d.Body
}

func titles(body *declarationv1.Body) string {
	var out []string
	for _, a := range declaration.Attachments(body) {
		out = append(out, a.GetTitle())
	}
	return strings.Join(out, ", ")
}

func TestLongFileIsStoredInParts(t *testing.T) {
	testenv.Variant(t)
	long := strings.Repeat("x", declaration.MaxAttachment) + "y"
	files := memory{"long.pdf": long, "full.pdf": long[1:]}
	d := parseOne(t, "assessment: x\nreport: {file: long.pdf, title: Report}\nattachments: [full.pdf]\n", files)
	if got, want := titles(d.Body), "full.pdf, Report (2/2), Report (1/2)"; got != want {
		t.Fatalf("attachments %s, want %s", got, want)
	}
	stored := map[[sha256.Size]byte][]byte{}
	for _, piece := range draft.Pieces([]byte(long)) {
		stored[sha256.Sum256(piece)] = piece
	}
	get := declaration.Getter(func(sum [sha256.Size]byte) ([]byte, error) { return stored[sum], nil })
	report := declaration.Joined(d.Body).GetAssessment().GetReport()
	parts := declaration.Parts(d.Body, report.GetSha256())
	var joined bytes.Buffer
	if err := get.Join(&joined, parts); err != nil || joined.String() != long || report.GetTitle() != "Report" || int(report.GetSize()) != len(long) {
		t.Errorf("Join = %d bytes, %v, of %v", joined.Len(), err, report)
	}
	if err := get.Join(&joined, []*declarationv1.Attachment{parts[1], parts[0]}); !errors.Is(err, declaration.ErrNotAsDeclared) {
		t.Errorf("Join of parts in another order = %v", err)
	}

	whole := *d
	whole.Body = declaration.Joined(d.Body)
	for form, text := range map[string][]byte{
		"shorthand":                   shorthand.Format([]*draft.Draft{d}, d.Body.GetLanguage()),
		"the long form":               draft.Format([]*draft.Draft{d}),
		"the long form without parts": draft.Format([]*draft.Draft{&whole}),
	} {
		if again := parseOne(t, string(text), files); !proto.Equal(again.Body, d.Body) {
			t.Errorf("from %s: %v, want %v", form, again.Body, d.Body)
		}
	}
	for changes, want := range map[string]string{
		"set: {report.title: Study}":                     "full.pdf, Study (2/2), Study (1/2)",
		"set: {report: full.pdf}":                        "full.pdf, full.pdf",
		"remove: [attachments]":                          "Report (2/2), Report (1/2)",
		"remove: [report]\nadd: {attachments: long.pdf}": "full.pdf, long.pdf (1/2), long.pdf (2/2)",
	} {
		if got := titles(amendedBy(t, d.Body, changes, files)); got != want {
			t.Errorf("%s: attachments %s, want %s", changes, got, want)
		}
	}
}

// huge is a folder whose files have 3 GiB.
type huge struct{ t *testing.T }

func (huge) Size(string) (int64, error) { return 3 << 30, nil }

func (h huge) ReadFile(name string) ([]byte, error) {
	h.t.Errorf("%s was read", name)
	return nil, errors.New("out of memory")
}

func TestLargeFileIsRefusedUnread(t *testing.T) {
	for text, want := range map[string]string{"assessment: x\nreport: a.pdf\n": "50 MiB", "deployment: x\nsites: a.csv\n": "256 MiB"} {
		if _, err := shorthand.Parse("f.yaml", []byte(text), workspace(t), huge{t}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q) = %v, want the limit of %s", text, err, want)
		}
	}
}

func TestAmendingSitesInAttachments(t *testing.T) {
	rows := func(n int) string {
		var b strings.Builder
		for i := range n {
			fmt.Fprintf(&b, "Pole %d,52.1,4.%d\n", i, i+1)
		}
		return "location,latitude,longitude\n" + b.String()
	}
	files := memory{"a.csv": rows(2001), "b.csv": rows(2012), "c.pdf": "%PDF"}
	current := parseOne(t, "deployment: x\nsites: a.csv\n", files).Body
	for changes, want := range map[string]int{
		"set: {sites: b.csv}":            2012,
		"set: {sites: [{label: Markt}]}": 1,
		"add: {sites: [{label: Markt}]}": 2002,
		"remove: [sites]":                0,
		"set: {attachments: [c.pdf]}":    2001,
	} {
		if got := declaration.CountSites(amendedBy(t, current, changes, files)); got != want {
			t.Errorf("%s: %d sites, want %d", changes, got, want)
		}
	}
	outdated := &declarationv1.Attachment{Title: new("old.csv"), MediaType: new("text/csv"), Size: new(uint32(1e5)), Sha256: make([]byte, 32)}
	current.Attachments = append(current.Attachments, outdated)
	if lists := declaration.SiteLists(amendedBy(t, current, "remove: [sites]", files)); lists != nil {
		t.Errorf("an outdated list counts after the sites were removed: %v", lists)
	}
	if lists := declaration.SiteLists(parseOne(t, "deployment: x\nattachments: [a.csv]\n", files).Body); lists != nil {
		t.Errorf("a file that was only attached counts as sites: %v", lists)
	}
}
