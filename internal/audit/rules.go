package audit

import (
	"context"

	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	// A batch has at most this many records and bytes, which limits the distance between two of its records.
	maxBatch      = 2000
	maxBatchBytes = 64 << 20
	// maxMarks is how many records may break a rule before the rules are given up:
	// each costs a look ahead.
	maxMarks = 10_000
)

// rules checks a record against the live ones, marks what it breaks, and adds it to
// them.
func (f *follower) rules(ctx context.Context, st *step) error {
	if st.unread != "" {
		f.report.result(st, publication.Result{Rule: "V-01", Level: publication.Reject, Message: st.unread})
	}
	if st.body == nil {
		// The body is erased, missing or invalid, so references to it can't be checked.
		f.live.Apply(publication.Record{Statement: st.signed.Statement}, st.hash)
		return nil
	}
	if !f.unruled {
		results := st.results
		live, err := f.liveResults(ctx, st)
		if err != nil {
			return err
		}
		for _, r := range append(results, live...) {
			if !r.Concerns(st.unexplained) {
				f.report.result(st, r)
			}
		}
		if f.report.Marked > maxMarks {
			f.unruled = true
			f.report.RulesUntil = &st.index
		}
	}
	f.live.Apply(st.record, st.hash)
	return nil
}

// liveResults runs the rules that depend on other records. A record may refer to a later one in its batch, and the log
// does not record batch boundaries. So a rule counts as broken only if it fails both for the record alone and for the
// record with everything that could have been in its batch.
func (f *follower) liveResults(ctx context.Context, st *step) ([]publication.Result, error) {
	alone, err := f.checkLive(st, 0)
	if err != nil || !publication.Rejects(alone) {
		return alone, err
	}
	for n := 1; ; n *= 2 {
		more, err := f.lookAhead(ctx, min(n, maxBatch-1))
		if err != nil {
			return nil, err
		}
		with, err := f.checkLive(st, min(n, maxBatch-1))
		if err != nil {
			return nil, err
		}
		alone = stillBroken(alone, with)
		if !more || n >= maxBatch || !publication.Rejects(alone) {
			return alone, nil
		}
	}
}

// lookAhead receives leaves until n are buffered. more is false at the end of the log or of the largest possible batch.
func (f *follower) lookAhead(ctx context.Context, n int) (more bool, err error) {
	for len(f.ahead) < n {
		if f.weight > maxBatchBytes {
			return false, nil
		}
		if more, err := f.receive(ctx); !more || err != nil {
			return false, err
		}
	}
	return true, nil
}

// checkLive checks a record together with up to n that follow it.
func (f *follower) checkLive(st *step, n int) ([]publication.Result, error) {
	batch := []publication.Record{st.record}
	leaves := []proof.Hash{st.hash}
	for _, next := range f.ahead[:min(n, len(f.ahead))] {
		if next.signed != nil && next.body != nil && !next.late {
			batch, leaves = append(batch, next.record), append(leaves, next.hash)
		}
	}
	return publication.CheckFirst(batch, leaves, f.live)
}

// stillBroken keeps the rejections that occur in both alone and with. It keeps all warnings.
func stillBroken(alone, with []publication.Result) []publication.Result {
	type at struct{ rule, field string }
	broken := map[at]bool{}
	for _, r := range with {
		if r.Level == publication.Reject {
			broken[at{r.Rule, r.Field}] = true
		}
	}
	var out []publication.Result
	for _, r := range alone {
		if r.Level != publication.Reject || broken[at{r.Rule, r.Field}] {
			out = append(out, r)
		}
	}
	return out
}
