package connect

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
)

// trustPatience bounds the question of CompareTrust, which no command needs for its work.
const trustPatience = 5 * time.Second

// TrustChecks is what one run of a program has learnt about its trust file. The zero value is ready.
type TrustChecks struct {
	// Last is the last trust file that was read. Profile.UsedTrust stores it.
	Last atomic.Pointer[receipt.Trust]

	outdated atomic.Bool // see CompareTrust
	warned   atomic.Bool // of that
}

// CheckTrust warns once with the text of CompareTrust, and reports whether the file is out of date.
func (s *Session) CheckTrust(ctx context.Context, t *receipt.Trust, place string) (outdated bool) {
	warning := s.CompareTrust(ctx, t, place)
	if warning != "" && !s.Checks.warned.Swap(true) {
		s.Note("warning: " + warning)
	}
	return warning != ""
}

// CompareTrust compares a trust file with the one that the node at place hands out, and says what it
// has missed, or returns "". Nothing else shows that a key was retired. The node's file is only its
// word, so nothing is ever verified with it.
func (s *Session) CompareTrust(ctx context.Context, t *receipt.Trust, place string) string {
	node, err := s.Nodes.Web(strings.TrimSuffix(strings.TrimRight(place, "/"), "/log"))
	if t == nil || s.Checks == nil || err != nil { // A folder may be older than the file.
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, trustPatience)
	defer cancel()
	file, err := node.Get(ctx, "trust.json", receipt.MaxTrust)
	if err != nil {
		return ""
	}
	now, err := receipt.ParseTrust(file)
	if err != nil {
		return ""
	}
	missed := t.Missed(now)
	if len(missed) == 0 {
		return ""
	}
	s.Checks.outdated.Store(true)
	return "your trust file is out of date: the node says that the city has " + strings.Join(missed, " and ") +
		". It offers a newer trust.json at " + node.String() + "/trust.json; confirm that file with the city before you use it."
}

// ErrTold is a cause that an earlier run may have told, so it gets neither a message nor advice.
var ErrTold = errors.New("")

// AdviseTrust puts the way out before the hint of an error that an old trust file may have caused.
// It returns other errors as they are.
func (s *Session) AdviseTrust(err error) error {
	if err == nil || errors.Is(err, ErrTold) || s.Checks == nil || s.Checks.Last.Load() == nil {
		return err
	}
	fault, hint := Explain(err)
	suspect := s.Checks.Last.Load().MayBeOutdated(err.Error()) || s.Checks.outdated.Load() && fault != office.Misuse && !client.IsMissing(err)
	if !suspect || strings.Contains(hint, "newer trust.json") {
		return err
	}
	return fault.Of(err, strings.TrimSuffix(receipt.OutdatedAdvice+". Otherwise: "+hint, ". Otherwise: "))
}
