package ledger

import (
	"errors"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// MaxWait is how long a batch may wait for its second signature. Its statements keep the time of the first.
const MaxWait = 7 * 24 * time.Hour

// ErrWaiting says that a batch keeps all rules, and that Options.Hold has taken it because it lacks a second signature.
var ErrWaiting = errors.New("this city wants two officers to sign a change; the batch waits in the node's tray")

// needsTwo reports whether the new statements of a batch change, replace or erase a record, in a log that then wants two
// signatures on each of them.
func (l *Ledger) needsTwo(fresh []*admitted) bool {
	return l.hold != nil && slices.ContainsFunc(fresh, func(a *admitted) bool {
		return a.signed.Statement.Operation != declaration.Publish || a.body.GetNotice().GetErasure() != nil || len(a.body.GetReplaces()) > 0
	})
}

// fresh returns the submissions that the log does not have.
func (l *Ledger) fresh(batch []Submission) []Submission {
	return slices.DeleteFunc(slices.Clone(batch), func(s Submission) bool { return l.Has(s.Envelope) })
}

// vetFresh shows Options.Vet every new statement. The notice of a waiting change needs no second signature by itself.
func (l *Ledger) vetFresh(batch []Submission) error {
	if l.hold == nil {
		return nil
	}
	if fresh := l.fresh(batch); len(fresh) > 0 {
		return l.vet(fresh)
	}
	return nil
}

// signedBy returns the time to check DeclaredAt against. A statement may have waited for a second signature.
func signedBy(st *declaration.Statement, now time.Time) time.Time {
	if waited := now.Sub(st.DeclaredAt); waited > 0 && waited <= MaxWait {
		return st.DeclaredAt
	}
	return now
}
