package client

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Records answers questions about a log's records. A Client asks its node for each answer, and what
// ReadAll returns has them in memory. The methods are documented at Client. Callers share the
// records, and must not modify them.
type Records interface {
	Link(ctx context.Context, subject string, revision uint32) (*Record, error)
	Newest(ctx context.Context, subject string, kind declaration.Kind) (*Record, error)
	History(ctx context.Context, subject string, kind declaration.Kind) ([]*Record, error)
	List(ctx context.Context, kind declaration.Kind, withdrawn bool, each func(*Record) error) error
	Withdrawn(ctx context.Context, kind declaration.Kind, each func(*Record) error) error
	Erasures(ctx context.Context, each func(*Record) error) error
	Nicknames(ctx context.Context, kind declaration.Kind) (map[string]bool, error)
}

// replicated implements Records with a Replica. It leaves to the node which record a nickname means.
type replicated struct {
	node  *Client
	state *replicaState
}

func (r *revision) isLate() bool { return lateLeaf(r.fault) != nil }

// chain returns a copy of a subject's revisions, or an error for which IsMissing is true.
func (r *replicated) chain(s declaration.Subject) ([]revision, error) {
	r.state.mu.RLock()
	defer r.state.mu.RUnlock()

	var chain []revision
	for _, rev := range r.state.subjects[s] {
		chain = append(chain, *rev)
	}
	if chain == nil {
		return nil, r.missing(s, s.String())
	}
	return chain, nil
}

func (r *replicated) missing(s declaration.Subject, what string) error {
	return fmt.Errorf("asking %s for %s: %w", r.node, s, &NodeError{Refusal: Missing, Message: what + " is not in this log"})
}

// verified returns the revision's record, or why it does not count or can't be read.
func (r *revision) verified() (*Record, error) {
	if err := cmp.Or(r.fault, r.unserved); err != nil {
		return nil, err
	}
	return r.Record, nil
}

func (r *replicated) Link(ctx context.Context, subject string, revision uint32) (*Record, error) {
	s, err := declaration.ParseSubject(subject)
	if err != nil {
		return r.node.Link(ctx, subject, revision)
	}
	chain, err := r.chain(s)
	if err != nil {
		return nil, err
	}

	n := cmp.Or(int(revision), len(chain))
	if n < 1 || n > len(chain) {
		return nil, r.missing(s, fmt.Sprintf("revision %d of %s", revision, s))
	}
	if chain[n-1].isLate() {
		return chain[n-1].Record, nil
	}
	return chain[n-1].verified()
}

func (r *replicated) Newest(ctx context.Context, subject string, kind declaration.Kind) (*Record, error) {
	s, err := declaration.ParseSubject(subject)
	if err != nil {
		return r.node.Newest(ctx, subject, kind)
	}
	chain, err := r.chain(s)
	if err != nil {
		return nil, err
	}

	for _, rev := range slices.Backward(chain) {
		if !rev.isLate() {
			return rev.verified()
		}
	}
	return chain[len(chain)-1].verified()
}

func (r *replicated) History(ctx context.Context, subject string, kind declaration.Kind) ([]*Record, error) {
	s, err := declaration.ParseSubject(subject)
	if err != nil {
		return r.node.History(ctx, subject, kind)
	}
	chain, err := r.chain(s)
	if err != nil {
		return nil, err
	}

	var all []*Record
	for _, rev := range chain {
		if rev.isLate() {
			continue
		}
		rec, err := rev.verified()
		if err != nil {
			return nil, err
		}
		all = append(all, rec)
	}
	if all == nil {
		return nil, chain[len(chain)-1].fault
	}
	return all, nil
}

// newest returns the last revision of each subject of a kind that no ended key has signed, in the order
// of the log. It leaves out the subjects that wanted refuses, which sees the very last revision, as a node does.
func (r *replicated) newest(kind declaration.Kind, wanted func(last *revision) bool) []revision {
	r.state.mu.RLock()
	defer r.state.mu.RUnlock()

	var all []revision
	for subject, chain := range r.state.subjects {
		if kind != "" && subject.Kind != kind || !wanted(chain[len(chain)-1]) {
			continue
		}
		for _, rev := range slices.Backward(chain) {
			if !rev.isLate() {
				all = append(all, *rev)
				break
			}
		}
	}
	slices.SortFunc(all, func(a, b revision) int { return cmp.Compare(a.Index, b.Index) })
	return all
}

func eachVerified(all []revision, each func(*Record) error) error {
	for _, rev := range all {
		rec, err := rev.verified()
		if err != nil {
			return err
		}
		if err := each(rec); err != nil {
			return err
		}
	}
	return nil
}

func (r *revision) isWithdrawal() bool { return r.Statement.Operation == declaration.Withdraw }

func (r *replicated) List(_ context.Context, kind declaration.Kind, withdrawn bool, each func(*Record) error) error {
	return eachVerified(r.newest(kind, func(last *revision) bool { return withdrawn || !last.isWithdrawal() }), each)
}

func (r *replicated) Withdrawn(_ context.Context, kind declaration.Kind, each func(*Record) error) error {
	all := r.newest(kind, (*revision).isWithdrawal)
	return eachVerified(slices.DeleteFunc(all, func(rev revision) bool { return !rev.isWithdrawal() }), each)
}

func (r *replicated) Erasures(ctx context.Context, each func(*Record) error) error {
	all := r.newest(declaration.Notice, func(last *revision) bool { return !last.isWithdrawal() })
	if slices.ContainsFunc(all, func(rev revision) bool { return rev.fault != nil || rev.unserved != nil }) {
		return r.node.Erasures(ctx, each) // Only the node can tell whether that one is about an erasure.
	}
	return eachVerified(slices.DeleteFunc(all, func(rev revision) bool { return rev.Body.GetNotice().GetErasure() == nil }), each)
}

func (r *replicated) Nicknames(ctx context.Context, kind declaration.Kind) (map[string]bool, error) {
	names := map[string]bool{}
	isWhole := true
	r.newest(kind, func(last *revision) bool {
		names[last.Body.GetNickname()] = true
		isWhole = isWhole && last.fault == nil && last.unserved == nil
		return false
	})
	if !isWhole { // The node also knows the nicknames of revisions that do not count.
		return r.node.Nicknames(ctx, kind)
	}
	return names, nil
}
