package desk_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAFindingsPreviewIsHeadedByWords(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o, sum := startDesk(t, false), strings.Repeat("a", 64)
	write(t, o.dir, "late.yaml", []byte("finding: obligation\nrule_id: O-10\nabout: {city: nl-dorp, subject: com/1}\nas_of: 2026-03-02\ndue_on: 2026-01-01\nverdict: overdue\n"+
		"note: 'nl-dorp com/1, Keep a pledge (O-10): overdue.'\ntree_size: 1\nruleset_sha256: "+sum+"\ntree_root: "+sum+"\n"))
	b := o.visit("drafts/late/check")
	open, folded, _ := strings.Cut(textOf(b.find(b.doc, "section", say("desk.preview"))), say("pages.record.details"))
	if !strings.Contains(open, "Dorp") || !strings.Contains(open, "1 January 2026") || strings.Contains(open, "com/1") || strings.Contains(open, sum) || !strings.Contains(folded, sum) {
		t.Errorf("the preview says %q, and folds %q away", open, folded)
	}
}

func TestTheBoxesOfATableHaveDifferentLabels(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	b := startDesk(t, false).visit("bring").attach("Choose a file", "list.csv", "Name\nNorth Gate\nSouth Gate\n").press("Continue").
		fill("What kind of system", "algorithm").makeDrafts()
	boxes := 0
	for pages := 0; strings.Contains(b.text(), "All rows") && pages < 10; pages++ {
		isSeen := map[string]bool{}
		for _, box := range elements(b.doc, "input") {
			if label := textOf(box.Parent); attr(box, "type") == "checkbox" {
				if boxes++; isSeen[label] {
					t.Errorf("two boxes have the label %q", label)
				}
				isSeen[label] = true
			}
		}
		b.answerAllRows("NL")
		for _, option := range elements(b.find(b.doc, "tr", "All rows"), "option") {
			if attr(option, "value") == "named" { // Only personal data have kinds to tick.
				enter(option.Parent, "named")
			}
		}
		b.press("Save")
	}
	if boxes == 0 {
		t.Error("no page has a box")
	}
}
