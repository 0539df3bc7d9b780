package audit

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// trouble is the reason why no source delivered a file. The worst reason wins: damaged bytes are evidence, missing ones
// are not.
type trouble int

const (
	fine        trouble = iota
	unreachable         // no answer, or none that makes sense
	missing             // every source answers that it has no such file
	damaged             // the bytes fail verification
)

// sources are the places to read from, and what was seen of them.
type sources struct {
	readers []*client.LogReader

	mu   sync.Mutex // guards the following
	seen []Observation
	last error // the newest trouble
}

const notThere = "not there"

// maxObservations limits the recorded server problems.
const maxObservations = 1000

func (s *sources) observe(o Observation) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.seen) < maxObservations {
		s.seen = append(s.seen, o)
	}
}

// problems returns what was observed, in an order that does not depend on timing.
func (s *sources) problems() []Observation {
	s.mu.Lock()
	defer s.mu.Unlock()
	slices.SortFunc(s.seen, func(a, b Observation) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.From, b.From), cmp.Compare(a.Problem, b.Problem))
	})
	return slices.Compact(s.seen)
}

// from returns a value from the first source that delivers one. get verifies what it reads and returns
// *client.DamagedError for invalid data. from returns an error only when ctx ends.
func from[T any](ctx context.Context, s *sources, path string, get func(*client.LogReader) (T, error)) (v T, t trouble, err error) {
	for _, r := range s.readers {
		var err error
		if v, err = get(r); err == nil {
			return v, fine, nil
		}
		if ctx.Err() != nil {
			return v, unreachable, ctx.Err()
		}
		t = max(t, s.classify(r, path, err))
	}
	return v, t, nil
}

// classify says what an error means and remembers it.
func (s *sources) classify(r *client.LogReader, path string, err error) trouble {
	s.mu.Lock()
	s.last = err
	s.mu.Unlock()
	var bad *client.DamagedError
	var none *client.NotFoundError
	var gone *client.GoneError
	switch {
	case errors.As(err, &bad):
		s.observe(Observation{From: r.String(), Path: cmp.Or(bad.Path, path), Problem: "damaged: " + bad.Err.Error()})
		return damaged
	case errors.As(err, &none):
		s.observe(Observation{From: r.String(), Path: cmp.Or(none.Path, path), Problem: notThere})
		return missing
	case errors.As(err, &gone):
		// Not a server problem: the log decides whether the erasure was allowed.
		return missing
	}
	s.observe(Observation{From: r.String(), Path: path, Problem: "not readable: " + err.Error()})
	return unreachable
}
