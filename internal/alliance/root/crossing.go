package root

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// The crossing is the version that turns a pilot into an alliance. Its heads are the seal: they say
// where each log stood when the pilot's witness ended. docs/spec/crossing.md has the argument.

// ErrCrossing refuses any other way between a pilot and an alliance. One operator would then for
// ever hold a quorum of that alliance's former or present witnesses.
var ErrCrossing = errors.New("an alliance never becomes a pilot, and a pilot becomes an alliance only by cityproof-node grow")

// ErrUnconfirmed says that a crossing is signed as it must be, and that this proves nothing: the
// pilot's operator holds all of its root keys, and could have invented the partners.
var ErrUnconfirmed = errors.New("the pilot says that it has become an alliance, and only you can confirm its new root.json")

// ConfirmAdvice is the way out of ErrUnconfirmed.
const ConfirmAdvice = "ask two of the new witnesses for the fingerprint. They must be organisations that you know to be independent of the pilot's operator, at numbers that you look up yourself. Then run cityproof use HOST, or give the new file as --root"

// IsGrown reports whether the alliance began as a pilot. A nil Root did not.
func (r *Root) IsGrown() bool { return r != nil && r.Terms.Grown != 0 }

// IsCrossing reports whether this is the version that ended a pilot.
func (r *Root) IsCrossing() bool { return r.Terms.Grown == r.Version }

// Sealed returns when the pilot ended, or the zero time if the alliance never was one.
func (r *Root) Sealed() time.Time {
	if !r.IsGrown() {
		return time.Time{}
	}
	at, _ := declaration.ParseTime(r.Terms.Sealed) // Parse has checked it.
	return at
}

// GrownNotice says since when the alliance is independent, or is empty if it never was a pilot.
func (r *Root) GrownNotice() string {
	if !r.IsGrown() {
		return ""
	}
	return "This alliance was a pilot until " + r.Terms.Sealed + ", and has had independent witnesses only after that. " +
		"What a log holds from before, what it lacks, its dates and whose keys signed are the word of the pilot's operator, who could have dropped or invented a record."
}

// Crossing returns the crossing among some versions, or nil.
func Crossing(versions []*Root) *Root {
	if i := slices.IndexFunc(versions, (*Root).IsCrossing); i >= 0 {
		return versions[i]
	}
	return nil
}

// IsBeyondSeal reports whether the crossing among some versions has sealed a head's log at a smaller size.
func IsBeyondSeal(versions []*Root, head checkpoint.Checkpoint) bool {
	crossing := Crossing(versions)
	if crossing == nil {
		return false
	}
	sealed := crossing.HeadOf(head.Origin)
	return sealed != nil && head.Size > sealed.Checkpoint().Size
}

// checkGrown checks what one version can show of a crossing.
func (r *Root) checkGrown() error {
	t := &r.Terms
	if t.Grown == 0 && t.Sealed == "" {
		return nil
	}
	if _, err := declaration.ParseTime(t.Sealed); err != nil {
		return fmt.Errorf("sealed: %w", err)
	}
	if t.Grown < 2 || t.Grown > t.WitnessesSince {
		return errors.New("grown must be a version from 2 up to witnesses_since")
	}
	if r.IsPilot() {
		return ErrCrossing
	}
	return nil
}

// checkKind checks that next is a pilot's or an alliance's as r is, or else a crossing.
func (r *Root) checkKind(next *Root) error {
	if r.IsPilot() && next.IsCrossing() {
		return nil
	}
	if r.IsPilot() != next.IsPilot() {
		return ErrCrossing
	}
	if r.Terms.Grown != next.Terms.Grown || r.Terms.Sealed != next.Terms.Sealed {
		return fmt.Errorf("version %d changes grown or sealed, which only a crossing sets", next.Version)
	}
	return nil
}

// IsPartner reports whether a member came as a new witness when the pilot ended.
func IsPartner(versions []*Root, member string) bool {
	v := Crossing(versions)
	return v != nil && v.Witness(member) != nil && member != v.Terms.Registry.Operator
}

// HasOtherWitnessesThanItsCrossing reports whether a grown alliance has changed its witnesses or their keys.
func (r *Root) HasOtherWitnessesThanItsCrossing() bool {
	return r.IsGrown() && r.Terms.WitnessesSince > r.Terms.Grown
}
