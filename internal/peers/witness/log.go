package witness

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Log is a log that is witnessed.
type Log struct {
	// Keys are groups of keys: all of one group must have signed a checkpoint. Each has at least one key, of TypeEd25519 or
	// TypeMLDSA44.
	Keys [][]*checkpoint.Verifier
	// Replaced are former groups of keys. They may renew the last head, but not show a larger one.
	Replaced [][]*checkpoint.Verifier
	// Ended reports whether the first key of a Replaced group ends below a size. Default: none does.
	Ended func(key checkpoint.VKey, size uint64) bool
	// Keep picks signature lines of a note to store and serve with the head: those that another witness needs in order
	// to sign it too. Default: none.
	Keep func(note []byte) []checkpoint.Signature
	// Contains reports whether this node has replayed the log, and all heads are of that one history. If it is set, the
	// log's heads can be confirmed (see Confirm) and its growth is not limited, so Hold must bound it.
	Contains func(heads ...checkpoint.Checkpoint) bool
	// IsFinal reports whether a quorum has signed a note already. A witness that missed such a head signs it even if the
	// log is frozen or its keys are replaced. Default: no note is.
	IsFinal func(note []byte) bool
	// Frozen is the reason why no larger head is signed, or "" while the log may grow. The last head is still renewed.
	Frozen string
	// Label names the group of witnesses. Each label has its own stored head.
	Label string
	// Begin returns an error to refuse the first head under Label. That head must contain all that the former witnesses made final,
	// and all that this witness has signed. If last is set, the log may not grow, so the head must already be signed.
	// Default: any head will do.
	Begin func(ctx context.Context, c checkpoint.Checkpoint, last bool) error
	// Limit takes one cosignature from the log's allowance, or returns how long to wait. grown is false for the head that was
	// signed last, which then gets its earlier cosignature again. Default: only Options.Rate applies.
	Limit func(now time.Time, grown bool) (wait time.Duration)
}

// Verify checks a checkpoint by the keys of the log, and reports whether these were Replaced. Errors are those of
// checkpoint.Verify.
func (l *Log) Verify(note []byte) (v *checkpoint.Verified, replaced bool, err error) {
	n, err := checkpoint.ParseNote(note)
	if err != nil {
		return nil, false, err
	}
	return l.verify(n)
}

func (l *Log) verify(note *checkpoint.Note) (v *checkpoint.Verified, replaced bool, err error) {
	v, err = verifyByOne(note, l.Keys)
	if !errors.Is(err, checkpoint.ErrSignature) || len(l.Replaced) == 0 {
		return v, false, err
	}
	c, _ := checkpoint.ParseCheckpoint(note.Text) // Verify refuses a note that does not parse.
	valid := slices.DeleteFunc(slices.Clone(l.Replaced), func(keys []*checkpoint.Verifier) bool {
		return l.Ended != nil && l.Ended(keys[0].Key(), c.Size)
	})
	if len(valid) > 0 {
		v, err = verifyByOne(note, valid)
	}
	return v, true, err
}

// Closed reports whether a note can't make the log grow, because the log is frozen or the note is by replaced keys.
func (l *Log) Closed(note []byte) bool {
	if l.Frozen != "" || len(l.Replaced) == 0 {
		return l.Frozen != ""
	}
	_, replaced, _ := l.Verify(note)
	return replaced
}

func verifyByOne(note *checkpoint.Note, groups [][]*checkpoint.Verifier) (*checkpoint.Verified, error) {
	if len(groups) == 0 {
		return nil, fmt.Errorf("%w: no key of the log is known", checkpoint.ErrSignature)
	}
	var errs []error
	for _, keys := range groups {
		v, err := note.Verify(keys, nil)
		if err == nil || !errors.Is(err, checkpoint.ErrSignature) {
			return v, err
		}
		errs = append(errs, err)
	}
	return nil, errors.Join(errs...)
}

// Logs says which logs a node witnesses.
type Logs interface {
	// Log returns a log by its origin; ok is false if it is not witnessed.
	Log(origin string) (log Log, ok bool)
}
