package erasure

import (
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

func TestAPlanSaysWhichProofsOfAbsenceItEnds(t *testing.T) {
	own, copied, notice := listWithLabel("own"), listWithLabel("copied"), listWithLabel("notice")
	copied.Statement.Provenance = declaration.ImportedByOthers
	notice.Statement.Subject.Kind = declaration.Notice
	for name, tc := range map[string]struct {
		erase            []*Revision
		endsTechnologies bool
	}{
		"an own system":         {[]*Revision{own}, true},
		"a copied system":       {[]*Revision{copied}, false},
		"a notice":              {[]*Revision{notice}, false},
		"a system and a notice": {[]*Revision{own, notice}, true},
	} {
		found, _ := searched("Odile", nil, own, copied, notice)
		plan, err := Plan(found, Order{Erase: tc.erase}, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		got := plan.LostProofs(words.English()).String()
		if !strings.Contains(got, "a word is absent") || strings.Contains(got, "a technology is absent") != tc.endsTechnologies {
			t.Errorf("%s: LostProofs = %q, want technologies named: %t", name, got, tc.endsTechnologies)
		}
	}
}
