package spec

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// planted is the text that a sender puts wherever he can.
const planted = "Approvedbythemayor"

// sender holds a true dossier, of which he edits only what no signature covers.
type sender struct {
	*town
	sent object
}

// proof returns the dossier's search or last word.
func (s *sender) proof() object {
	for _, member := range []string{"absence", "word_absence"} {
		if p, ok := s.sent[member].(object); ok {
			return p
		}
	}
	return s.sent["whole"].(object)
}

func (s *sender) enclosed() []any { return s.sent["receipts"].([]any) }

func (s *sender) editBodies(edit func([]any) []any) {
	bodies, _ := s.proof()["bodies"].([]any)
	s.proof()["bodies"] = edit(bodies)
}

// editReceipt changes the last place in the first receipt that has a text.
func (s *sender) editReceipt(from, to string) {
	first := s.enclosed()[0].(object)
	text := first["text"].(string)
	at := strings.LastIndex(text, from)
	first["text"] = text[:at] + to + text[at+len(from):]
}

// editAnyValue gives another value to any member, at any depth, that is not the claim itself.
// So it also tries members that a later writer adds.
func (s *sender) editAnyValue() {
	objects := []object{s.sent, s.proof(), pick(s.random, s.enclosed()).(object), s.sent["dates"].(object)}
	o := pick(s.random, objects)
	isClaim := func(name string) bool { return slices.Contains([]string{"term", "word", "day", "about"}, name) }
	name := pick(s.random, slices.DeleteFunc(slices.Sorted(maps.Keys(o)), isClaim))
	o[name] = pick(s.random, []any{planted, "", nil, 1, json.RawMessage("2.0"), true, []any{}, []any{planted}, object{planted: planted}})
}

var unsignedEdits = map[string]func(*sender){
	"any value": (*sender).editAnyValue,
	"a new member": func(s *sender) {
		o := pick(s.random, []object{s.sent, s.proof(), s.enclosed()[0].(object)})
		o[pick(s.random, []string{"city", "titles", "summary", "headline", "date", "Word", "Term", "operator"})] = planted
	},
	"the enclosed keys":    func(s *sender) { s.sent["keys"] = strings.ReplaceAll(s.keys, "City of", planted) },
	"the earlier versions": func(s *sender) { delete(s.sent, "dates") },
	"the versions in capitals": func(s *sender) {
		s.sent["dates"] = object{"ROOTS": s.sent["dates"].(object)["roots"]}
	},
	"a stranger's signature": func(s *sender) { s.editReceipt(`"}`, "— "+planted+" "+b64(sum(planted))+`\n"}`) },
	"a former authority":     func(s *sender) { s.editReceipt(`"tlog_proof"`, `"authority":{"epoch":1},`+"\n"+`"tlog_proof"`) },
	"the order of receipts":  func(s *sender) { slices.Reverse(s.enclosed()) },
	"a receipt twice":        func(s *sender) { s.sent["receipts"] = append(s.enclosed(), pick(s.random, s.enclosed())) },
	"a loose body": func(s *sender) {
		s.editBodies(func(all []any) []any {
			return append(all, []byte(canonical(anObserver)), []byte(canonical(named(planted, "CAMERA_SYSTEM"))))
		})
	},
	"a body left out": func(s *sender) { s.editBodies(func(all []any) []any { return withoutOne(s.random, all) }) },
	"the order of bodies": func(s *sender) {
		s.editBodies(func(all []any) []any {
			slices.Reverse(all)
			return all
		})
	},
	"a word beside a term": func(s *sender) {
		if s.proof()["term"] != "" {
			s.proof()["word"] = planted
		}
	},
	"an admitted entry": func(s *sender) { s.proof()["admitted"] = []int{s.random.IntN(len(s.entries))} },
}

// edited has the verdicts on a dossier before and after one edit, and all that Go says of the second.
type edited struct {
	edit          string
	before, after verdict
	results       []*prooffile.Result
}

// hideLoss moves the registry on, so that only an earlier version of root.json tells of the loss. It returns that one.
func (w *town) hideLoss() string {
	earlier := w.keys
	d := w.next(earlier)
	w.moveRegistry(&d, "a moved registry")
	w.keys = rootFile(signedPart(d), holders...)
	return earlier
}

// drawTrueDossier returns the contents of a true dossier.
func (w *town) drawTrueDossier(roots []string) string {
	for {
		w.drawQuestion()
		w.contents["dates"], w.isCovered = object{"roots": roots, "proofs": object{}}, true
		page, _ := w.file()
		if v, _ := w.check("", page); v.Answer == prooffile.True {
			return string(must(json.Marshal(w.contents)))
		}
	}
}

func eachEditedDossier(t *testing.T, towns int, judge func(edited)) {
	u := &suite{t: t, files: map[string]string{}}
	u.found()
	edits := slices.Concat(slices.Sorted(maps.Keys(unsignedEdits)), slices.Repeat([]string{"any value"}, 6))
	for seed := range uint64(towns) {
		w := u.drawTown(seed)
		if seed%3 == 0 { // Only a log without records of its own can pass for an observer's.
			w.entries, w.bodies, w.list = w.entries[:1], map[int]string{0: w.bodies[0]}, []*published{{subject: "not/1", revision: 1, indexes: []int{0}}}
		}
		var roots []string
		if w.hasLoss {
			roots = append(roots, w.hideLoss())
		}
		contents := w.drawTrueDossier(roots)
		before, _ := w.check("", inCover(contents))
		for _, edit := range edits {
			s := &sender{w, parse(contents)}
			unsignedEdits[edit](s)
			after, results := w.check(fmt.Sprintf("seed %d, %s", seed, edit), inCover(string(must(json.Marshal(s.sent)))))
			judge(edited{edit, before, after, results})
		}
	}
}

// explains has the limits that warn of an edit, each with the kinds of line that may then differ too.
var explains = map[string][]string{
	"former": nil, "versions": {"loss"}, "unread": {"related", "attachments", "observer"},
}

// unexplained returns how the lines have changed beyond what a new warning explains.
func (e edited) unexplained() string {
	var excused []string
	for kind, others := range explains {
		now := reading{summary: e.after.Summary}.line(kind).Text
		if now != "" && now != (reading{summary: e.before.Summary}).line(kind).Text {
			excused = slices.Concat(excused, others, []string{kind})
		}
	}
	rest := func(s prooffile.Summary) prooffile.Summary {
		s.Limits = slices.DeleteFunc(slices.Clone(s.Limits), func(l prooffile.Line) bool { return slices.Contains(excused, l.Kind) })
		if e.edit == "the order of receipts" {
			s.Headline = "" // It is about the record of the first receipt.
		}
		return s
	}
	return cmp.Diff(rest(*e.before.Summary), rest(*e.after.Summary))
}

func TestI10NothingUnsignedSpeaks(t *testing.T) {
	stayedTrue := map[string]int{}
	eachEditedDossier(t, testenv.Pick(8, 200), func(e edited) {
		if e.after.Answer != prooffile.True {
			return
		}
		stayedTrue[e.edit]++
		if diff := e.unexplained(); diff != "" {
			t.Errorf("%s: unsigned text changes the lines (-honest +edited):\n%s", e.after.Name, diff)
		}
		if strings.Contains(strings.ToLower(canonical(e.results)), strings.ToLower(planted)) {
			t.Errorf("%s: the sender's text is shown", e.after.Name)
		}
	})
	for edit := range unsignedEdits {
		if stayedTrue[edit] == 0 {
			t.Errorf("no dossier stays true with %s, so no lines were compared", edit)
		}
	}
}
