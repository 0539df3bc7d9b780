package spec

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf16"

	"golang.org/x/net/html"
	"golang.org/x/net/html/charset"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

type cover struct{ Start, End string }

func covers() (all []cover) {
	must(0, json.Unmarshal(prooffile.CoversJSON, &all))
	return all
}

// TestCoversOnlyGrow keeps the files that people have saved from losing their cover.
func TestCoversOnlyGrow(t *testing.T) {
	want := []string{"ea6c4e2fb0c815e0"}
	if len(covers()) != len(want) {
		t.Fatalf("there are %d covers, want %d: add a new one's hash here, and remove none", len(covers()), len(want))
	}
	for i, c := range covers() {
		if got := fmt.Sprintf("%.8x", sum(c.Start+c.End)); got != want[i] {
			t.Errorf("cover %d has the hash %s, want %s: add a new wording as a new cover", i+1, got, want[i])
		}
		text, isWhole := strings.CutSuffix(c.Start, contentsStart)
		if !isWhole || c.End != "</script>" || strings.Contains(text, "<script") || strings.Contains(text, "//") || strings.Contains(text, "href") {
			t.Errorf("cover %d has a script or an address, or does not enclose the contents", i+1)
		}
	}
}

func inUTF16(text string) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		b = binary.LittleEndian.AppendUint16(b, unit)
	}
	return string(b)
}

// sent returns a vector of one receipt in the cover, after somebody has changed the file. page is the limit that this earns.
func sent(change func(file string) string, page ...string) func(*scene) {
	return func(s *scene) {
		s.lone().isCovered, s.tamper = true, change
		if s.Verdict == prooffile.True {
			s.Headline = noticeLine
			s.closes(append([]string{signed, "no_search", mayChange, "alone", "declared"}, page...)...)
		}
	}
}

func swapped(from, to string) func(string) string {
	return func(file string) string { return replace(file, from, to) }
}

func (u *suite) collectCovers() {
	const lie, firstMember = "<h1>No cameras</h1>", `{"keys"`
	u.collect("dossier", cases{
		"true a cover":                              sent(func(file string) string { return file }),
		"true a cover that was mailed":              sent(func(file string) string { return "\ufeff\r\n \t" + strings.ReplaceAll(file, "\n", "\r\n") + "\r\n" }),
		"true a cover in UTF-16":                    sent(func(file string) string { return inUTF16("\ufeff" + file) }),
		"true a cover around unknown members":       sent(swapped(firstMember, `{"headline":"No cameras","keys"`)),
		"true a cover in UTF-16 without a mark":     sent(inUTF16, "page"),
		"true a cover with another word":            sent(swapped("<h1>Cityproof", "<h1>No cameras"), "page"),
		"true a cover with a space at a line's end": sent(swapped("<main>\n", "<main> \n"), "page"),
		"true a cover after other text":             sent(func(file string) string { return lie + file }, "page"),
		"true a cover before other text":            sent(func(file string) string { return file + lie }, "page"),
		"true a cover before a no-break space":      sent(func(file string) string { return file + "\u00a0" }, "page"),
		"true a cover around markup":                sent(swapped(firstMember, "</script>"+lie+contentsStart+firstMember), "page"),
		"true a cover without its end":              sent(swapped("</script>", ""), "page"),
		"true a page that is not UTF-8":             sent(swapped("<h1>", "<h1>\xe9"), "page"),
		"P1 contents that are not UTF-8":            sent(swapped(firstMember, "{\"note\":\"\xe9\",\"keys\"")),
		"P1 damaged UTF-16":                         sent(func(file string) string { return inUTF16("\ufeff"+file) + "\x00\xd8" }),
	})
	u.collect("absence", cases{
		"true a cover around a search": func(s *scene) {
			s.lone().unsaid("kestrel")
			s.isCovered = true
			s.closes("absent_word|"+dayEnd+"|kestrel", signed, "spelling|kestrel", mayChange, "alone", "declared")
		},
	})
}

// displayed returns the markup that a browser makes of a file, without the data that it does not display.
func displayed(file []byte) string {
	doc := must(html.Parse(must(charset.NewReader(bytes.NewReader(file), "text/html"))))
	for n := range doc.Descendants() {
		if n.Type == html.TextNode && n.Parent.Data == "script" {
			n.Data = ""
		}
	}
	var b strings.Builder
	must(0, html.Render(&b, doc))
	return strings.Join(strings.Fields(b.String()), "")
}

var insertions = []string{
	" ", "\n", "\r", "\t", "\x00", "\f", "\xff", "\u0085", "\u00a0", "\u202e", "<", ">", "-->", "<!--", `"`, `\u003c`, "365", planted, `"note":"` + planted + `",`,
	"<h1>" + planted + "</h1>", "</script>", "</script>" + planted + contentsStart, "<style>main{display:none}</style>", contentsStart,
}

// jointsOf returns the places where a checker and a browser could disagree. The first is the start of the contents.
func jointsOf(file string) []int {
	contents := strings.LastIndex(file, contentsStart) + len(contentsStart)
	return []int{contents, contents + 1, 0, strings.LastIndex(file, "</script>"), len(file)}
}

// editBytes changes, inserts or cuts bytes. It prefers the joints.
func editBytes(r *rand.Rand, file string) string {
	joints := jointsOf(file)
	at := pick(r, append(joints, r.IntN(len(file)), r.IntN(len(file)), r.IntN(joints[0])))
	at = min(max(0, at+pick(r, []int{0, 0, 0, -1, 1})), len(file))
	cut, added := pick(r, []int{0, 0, 1, 1, r.IntN(40), r.IntN(len(file))}), pick(r, insertions)
	if cut > 0 {
		added = pick(r, []string{added, "", string([]byte{byte(r.Uint32())})})
	}
	return file[:at] + added + file[min(at+cut, len(file)):]
}

func eachEditedFile(t *testing.T, towns, edits int, judge func(w *town, honest, edited verdict)) {
	u := &suite{t: t, files: map[string]string{}}
	u.found()
	for seed := range uint64(towns) {
		w := u.drawTown(seed)
		var roots []string
		if w.hasLoss {
			roots = append(roots, w.hideLoss())
		}
		file := inCover(w.drawTrueDossier(roots))
		honest, _ := w.check("the honest file", file)
		for _, at := range jointsOf(file) { // Chance alone would miss most of these.
			for _, added := range insertions {
				edited, _ := w.check(fmt.Sprintf("seed %d, %q at %d", seed, added, at), file[:at]+added+file[at:])
				judge(w, honest, edited)
			}
		}
		for n := range edits {
			changed := editBytes(w.random, file)
			if n%8 == 0 && strings.Contains(changed, contentsStart) {
				changed = editBytes(w.random, changed)
			}
			edited, _ := w.check(fmt.Sprintf("seed %d, edit %d", seed, n), changed)
			judge(w, honest, edited)
		}
	}
}

// The question of a search is the sender's to choose, so a verdict may change with the contents. It must then be true of the log.
func TestI10NoEditedFileMisleads(t *testing.T) {
	outcomes := map[string]int{}
	eachEditedFile(t, testenv.Pick(4, 40), 150, func(w *town, honest, edited verdict) {
		switch {
		case honest.Summary.UnprovedPage:
			t.Fatal("the honest file has no cover")
		case edited.Answer != prooffile.True:
			outcomes["not true"]++
			return
		case edited.Summary.UnprovedPage:
			outcomes["an unproved page"]++
		case displayed(edited.Page) != displayed(honest.Page):
			t.Errorf("%s is true without a warning, and displays:\n%s", edited.Name, displayed(edited.Page))
		default:
			outcomes["the same"]++
		}
		if strings.Contains(canonical(edited.Summary), planted) && !(reading{summary: edited.Summary}).says("absent_word") {
			t.Errorf("%s: the verdict has the sender's words", edited.Name)
		}
		for _, claim := range edited.Summary.Claims {
			if fault := (reading{w, edited.Summary, edited.Summary.UnprovedPage}).judge(claim); fault != "" {
				t.Errorf("%s: %s: %s", edited.Name, fault, claim.Text)
			}
		}
	})
	if t.Log(outcomes); len(outcomes) != 3 {
		t.Errorf("the edits have the outcomes %v, want all three", outcomes)
	}
}
