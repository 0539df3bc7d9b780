package news

import (
	"fmt"
	"strings"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// findErasures reads entries such as "0 erase dep/1 2 Asked Clerk": the minute, the act, the record, its revision,
// the reason, and a notice's authority. It returns the positions of each erasure's notices and amendments, and its counts.
func findErasures(t *testing.T, entries []string) string {
	t.Helper()
	var f ErasureFinder
	for position, entry := range entries {
		var minute int
		var act, record, reason, authority string
		var revision uint32
		_, _ = fmt.Sscan(entry, &minute, &act, &record, &revision, &reason, &authority) // An amendment has no authority.
		subject, err := declaration.ParseSubject(record)
		if err != nil {
			t.Fatal(err)
		}

		s := &declaration.Statement{Subject: subject, Revision: revision, Operation: declaration.Amend, DeclaredAt: time.Unix(int64(minute)*60, 0)}
		text := &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Value: &reason}}}
		order := &declarationv1.Erasure{Authority: &authority}
		switch act {
		case "court":
			order.Ground = declarationv1.ErasureGround_ERASURE_GROUND_COURT_ORDER.Enum()
			fallthrough
		case "erase":
			body := &declarationv1.Body{Record: &declarationv1.Body_Notice{Notice: &declarationv1.Notice{Text: text, Erasure: order}}}
			f.AddNotice(position, s, body, Version{subject, revision})
		case "withdraw":
			s.Operation = declaration.Withdraw
			fallthrough
		default:
			f.AddAmendment(position, s, &declarationv1.Body{Reason: text}, act == "weaken")
		}
	}

	var found []string
	for _, e := range f.Finish() {
		found = append(found, fmt.Sprint(e.Notices, e.Amendments, len(e.Erased), " of ", len(e.Records())))
	}
	return strings.Join(found, "; ")
}

func TestWhichEntriesAreOneErasure(t *testing.T) {
	for _, c := range []struct{ name, entries, want string }{
		{"an amendment before its notices", "0 amend dep/1 3 A, 0 erase dep/1 1 A X, 0 erase dep/1 2 A X", "[1 2] [0] 2 of 1"},
		{"an amendment after its notices", "0 erase dep/1 2 A X, 0 amend dep/1 3 A, 9 erase dep/2 1 A X", "[0 2] [1] 2 of 2"},
		{"the hour counts from the first notice", "0 erase dep/1 1 A X, 60 erase dep/2 1 A X, 61 erase dep/3 1 A X", "[0 1] [] 2 of 2; [2] [] 1 of 1"},
		{"another reason", "0 erase dep/1 1 A X, 1 erase dep/2 1 B X, 2 erase dep/3 1 A X", "[0 2] [] 2 of 2; [1] [] 1 of 1"},
		{"another authority", "0 erase dep/1 1 A X, 0 erase dep/2 1 A Y, 0 amend dep/2 2 A", "[0] [] 1 of 1; [1] [2] 1 of 1"},
		{"another ground", "0 erase dep/1 1 A X, 0 court dep/2 1 A X", "[0] [] 1 of 1; [1] [] 1 of 1"},
		{"a repeated notice counts its revision once", "0 erase dep/1 1 A X, 1 erase dep/1 1 A X", "[0 1] [] 1 of 1"},
		{"an amendment with a reason of its own", "0 amend dep/1 2 B, 1 erase dep/1 1 A X", "[1] [] 1 of 1"},
		{"a later amendment with the same reason", "0 amend dep/1 2 A, 0 erase dep/1 1 A X, 5 amend dep/1 3 A", "[1] [0] 1 of 1"},
		{"an amendment of long ago", "0 amend dep/1 2 A, 61 erase dep/1 1 A X", "[1] [] 1 of 1"},
		{"a weakening", "0 weaken dep/1 2 A, 0 erase dep/1 1 A X", "[1] [] 1 of 1"},
		{"a withdrawal", "0 withdraw dep/1 2 A, 0 erase dep/1 1 A X", "[1] [] 1 of 1"},
	} {
		if got := findErasures(t, strings.Split(c.entries, ", ")); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}
