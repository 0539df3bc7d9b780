package spec

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// verdict is what Go says of a drawn dossier.
type verdict struct {
	Name, Keys, Answer string
	Page               []byte
	Summary            *prooffile.Summary
}

// check gives Go's verdict on a page, by the town's keys. A page that is refused has no results.
func (w *town) check(name, page string) (verdict, []*prooffile.Result) {
	v := verdict{Name: name, Keys: w.keys, Page: []byte(page), Answer: prooffile.True}
	keys := prooffile.Keys{Root: must(root.Parse([]byte(w.keys)))}
	if w.trust != nil {
		v.Keys = indented(w.trust)
		keys = prooffile.Keys{Trust: must(receipt.ParseTrust([]byte(v.Keys)))}
	}
	proofs, err := prooffile.Read("the file", []byte(page), nil)
	if err != nil {
		v.Answer = "refused"
		return v, nil
	}
	all := keys.CheckFile(proofs)
	if r := prooffile.Gravest(all); r != nil {
		v.Answer = r.Verdict
	}
	v.Summary = all[len(all)-1].Summary
	return v, all
}

func eachDrawnDossier(t *testing.T, towns int, judge func(*town, verdict)) {
	u := &suite{t: t, files: map[string]string{}}
	u.found()
	for seed := range uint64(towns) {
		w := u.drawTown(seed)
		for n := range 8 {
			v, _ := w.check(fmt.Sprintf("seed %d, dossier %d", seed, n), w.drawDossier())
			judge(w, v)
		}
	}
}

// integration/mutation takes each mend out, and wants this test to name the fault.
func TestI10TrueVerdictsSayOnlyWhatWasPublished(t *testing.T) {
	claimed := map[string]int{}
	eachDrawnDossier(t, testenv.Pick(24, 200), func(w *town, v verdict) {
		if (v.Answer == prooffile.True) != (len(v.Summary.Claims) > 0) {
			t.Errorf("%s is %s, and claims %v", v.Name, v.Answer, v.Summary.Claims)
		}
		for _, claim := range v.Summary.Claims {
			claimed[claim.Kind]++
			if fault := (reading{w, v.Summary, true}).judge(claim); fault != "" {
				t.Errorf("%s: %s: %s", v.Name, fault, claim.Text)
			}
		}
	})
	t.Log(claimed)
	for _, w := range prooffile.ClaimWordings() {
		if claimed[w.Kind] == 0 {
			t.Errorf("no true verdict claims %s, so nothing of it was judged", w.Kind)
		}
	}
}

// reading is a true verdict beside the plain list.
type reading struct {
	*town
	summary     *prooffile.Summary
	isUncovered bool
}

// line returns the zero Line if the verdict has none of a kind.
func (r reading) line(kind string) prooffile.Line {
	for _, l := range slices.Concat(r.summary.Claims, r.summary.Limits) {
		if l.Kind == kind {
			return l
		}
	}
	return prooffile.Line{}
}

func (r reading) says(kind string) bool { return r.line(kind).Text != "" }

// warnsOfLoss also holds if the sender has taken out the version of root.json that declares it.
func (r reading) warnsOfLoss() bool { return r.says("loss") || r.says("versions") }

// judge returns how a claim would mislead its reader, or "".
func (r reading) judge(claim prooffile.Line) string {
	for _, version := range claim.Records {
		if !slices.ContainsFunc(r.logged(), func(p *published) bool { return p.version() == version }) {
			return "a record that nobody published"
		}
	}
	for _, p := range r.list {
		if p.lost && r.warnsOfLoss() {
			continue
		}
		if fault := r.contradiction(claim, p); fault != "" {
			return fault + ", " + p.version()
		}
	}
	hasSearch := r.says("absent") || r.says("absent_in_part") || r.says("absent_word")
	switch {
	case r.says("page") != r.isUncovered || hasSearch == r.says("no_search"):
		return "a page that passes for proved"
	case r.isPilot != r.says("pilot"), r.isServed != r.says("served"), r.hasLoss != r.warnsOfLoss(), (r.trust != nil) != r.says("alone"):
		return "a wrong limit"
	case claim.Time > headTime, claim.Time != "" && claim.Time < stamp(day(1)) && !r.says("early"):
		return "a time outside the log"
	case claim.Kind == "absent_in_part" && strings.Contains(claim.Text+r.summary.Headline, "no system"):
		return "a claim about systems of which only the words were searched"
	case claim.Kind == "witnessed" && (r.isPilot || r.trust != nil):
		return "witnesses who are not independent"
	}
	return ""
}

func (r reading) contradiction(claim prooffile.Line, p *published) string {
	isNamed, inTime, isNewest := slices.Contains(claim.Records, p.version()), stamp(day(p.day)) <= claim.Time, r.newest(p.subject) == p
	isLastWord := claim.Kind == "last_word" || claim.Kind == "commitments"
	switch {
	case inTime && slices.Contains(p.is, claim.Term):
		return "a declared technology"
	case inTime && slices.Contains(p.mayBe, claim.Term) && !isNamed:
		return "a system that is not covered"
	case inTime && claim.Kind == "absent_word" && r.takesFor(p.vendor):
		return "a declared word"
	case isLastWord && isNamed && !isNewest:
		return "a hidden revision"
	case claim.Kind == "last_word" && isNamed && p.use != "" && !slices.Contains(claim.Records, r.newest(p.use).version()):
		return "a hidden data use"
	case strings.HasSuffix(claim.Kind, "commitments") && strings.HasPrefix(p.subject, "com/") && isNewest && !isNamed:
		return "a hidden commitment"
	case isNamed && claim.Term == "" && p.withdraws != slices.Contains(r.line("withdrawn").Records, p.version()):
		return "a wrong word on a withdrawal"
	case claim.Kind == "signed" && isNamed && !isNewest && !r.warnsOfLater(p):
		return "an old revision without a warning"
	}
	return ""
}

func (r reading) warnsOfLater(p *published) bool {
	last := slices.Concat(r.line("last_word").Records, r.line("commitments").Records)
	return slices.Contains(r.line("later").Records, p.version()) || slices.Contains(last, r.newest(p.subject).version())
}

// takesFor reports whether the word is a vendor's name, or looks like it wherever the verdict shows it.
func (r reading) takesFor(vendor string) bool {
	for _, kind := range []string{"absent_word", "spelling", "letters"} {
		seen := r.line(kind).Word
		for _, d := range disguises {
			seen = strings.ReplaceAll(seen, d[1], d[0])
		}
		if r.says(kind) && !strings.EqualFold(strings.ReplaceAll(seen, "<U+00FC>", "ü"), vendor) {
			return false
		}
	}
	return true
}

// match is what Go says of a word in a text.
type match struct {
	Word, Text                               string
	Valid, Deceptive, Quoted, Rules1, Rules2 bool
}

// drawnMatches puts each word into its text with a few changes, so that many nearly match.
func drawnMatches(n int) (all []match) {
	r := rand.New(rand.NewPCG(1, 1))
	letters := strings.Split("aeosIB  ..-_'’`´·*5²äÄøßẞİıǅﬁéΣςάеЙμօÿəʼ™©–ーかカｶがゝゞ・顔안กีالكکةـأ𝐀😀(+\u0301\u0308\u064e\u3099\u00ad\u200d\u1160\ufe0f\u00a0\ufeff\u0085", "")
	some := func(most int) (text string) {
		for range r.IntN(most + 1) {
			text += pick(r, letters)
		}
		return text
	}
	for range n {
		m := match{Word: some(5), Text: some(2)}
		for _, c := range strings.Split(m.Word, "") {
			m.Text += pick(r, []string{c, c, c, strings.ToUpper(c), some(1), c + some(1)})
		}
		m.Text += some(2)
		m.Word = pick(r, []string{"", "", "*"}) + m.Word + pick(r, []string{"", "", "*"})
		if f, err := absence.WordFinder(m.Word); err == nil {
			m.Valid, m.Deceptive, m.Rules1, m.Rules2 = true, absence.CheckLetters(m.Word) != nil, f.Listed.In(m.Text), f.In(m.Text)
			m.Quoted = absence.CheckQuotes(m.Word) != nil
		}
		all = append(all, m)
	}
	return all
}

func TestI10ScriptEndsWithTheSameLines(t *testing.T) {
	run := testenv.Browser(t)
	var all []verdict
	eachDrawnDossier(t, 60, func(_ *town, v verdict) { all = append(all, v) })
	eachEditedDossier(t, 16, func(e edited) { all = append(all, e.after) })
	eachEditedFile(t, 4, 100, func(_ *town, _, edited verdict) { all = append(all, edited) })
	eachDrawnAmendment(t, 300, func(v verdict) { all = append(all, v) })
	run(t, "sentences.js", object{"verdicts": all, "matches": drawnMatches(20000)})
}
