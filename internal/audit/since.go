package audit

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Saved holds the signed heads that an audit of an alliance found true. Its JSON is the file of
// audit --save.
type Saved struct {
	Version  int               `json:"version"`  // of this format: 1
	Alliance string            `json:"alliance"` // the fingerprint of version 1 of root.json
	Registry string            `json:"registry"`
	Members  map[string]string `json:"members"` // by id

	single string // instead of all that: the head that an audit of one log saved
}

// MaxSaved bounds a file of saved heads, in bytes.
const MaxSaved = 32 << 20

// ErrSaved is wrapped when saved heads are damaged, or are not those of the audited alliance.
var ErrSaved = errors.New("not the saved heads of this alliance")

// ParseSaved reads the JSON of a Saved, or one signed head. Alliance verifies the signatures.
func ParseSaved(b []byte) (*Saved, error) {
	if _, err := checkpoint.Unverified(b); err == nil {
		return &Saved{single: string(b)}, nil
	}
	var s Saved
	err := json.Unmarshal(b, &s)
	switch {
	case s.Version > 1:
		return nil, fmt.Errorf("%w: its format %d needs a newer program", ErrSaved, s.Version)
	case err != nil || s.Version != 1 || s.Registry == "" || s.Members == nil:
		return nil, fmt.Errorf("%w: it is damaged, or another kind of file", ErrSaved)
	}
	return &s, nil
}

// Outcome says how a log stands to its saved head.
type Outcome string

// The outcomes.
const (
	Continues   Outcome = "continues"
	Behind      Outcome = "behind"  // the sources show less
	Dropped     Outcome = "dropped" // the registry has ended the log or its keys without that head
	Forked      Outcome = "forked"  // with proof
	Unproven    Outcome = "unproven"
	NotCompared Outcome = "not compared" // no head was saved, or the log was not audited
	Damaged     Outcome = "damaged"      // the remembered head can't be read
)

// verdict rates an outcome. mayBeOld says that only copies were read, which the user has named.
func (o Outcome) verdict(mayBeOld bool) Verdict {
	switch {
	case o == Forked:
		return False
	case o == Unproven, o == Damaged, o == Behind && !mayBeOld:
		return CouldNotTell
	}
	return True
}

// Continuation is the comparison of one log with its saved head.
type Continuation struct {
	Member  string  `json:"member,omitempty"` // empty for the registry
	Size    uint64  `json:"size"`             // of the saved head
	Outcome Outcome `json:"outcome"`
	Says    string  `json:"says"`
	// Evidence holds both heads of a fork.
	Evidence []byte `json:"evidence,omitempty"`
	// Loss is set if the head was dropped by a declared loss.
	Loss *root.Loss `json:"loss,omitempty"`

	// The rest is set only by a comparison with the memory.

	Verdict Verdict `json:"-"`
	Log     string  `json:"-"` // its name for a person
	Folder  string  `json:"-"` // in which it is remembered
	// Note is the head to go on with: the given one, or a larger one that a source showed. It is nil
	// if the log may have another history than the remembered one.
	Note []byte `json:"-"`
	// Kept says that the memory holds that head as the log's largest.
	Kept bool `json:"-"`
	// Accepted says that the reader has also given up an earlier history for it.
	Accepted bool `json:"-"`
	// OfCopy says that only folders or mirrors were read, which the user has named.
	OfCopy bool `json:"-"`
	// Proof is the file with Evidence, if it could be saved.
	Proof string `json:"-"`
	// WayOut, if set, takes the place of the usual Hint.
	WayOut string `json:"-"`

	head   *signedHead   // of Note
	larger *client.Final // a node's answer with the larger head
}

// recall checks that Since is of this alliance, and starts the heads to save from it, so that a log
// which is not audited this time keeps its head.
func (a *allianceAuditor) recall() error {
	r, s := a.follower.Roster(), a.opts.Since
	next := &Saved{Version: 1, Alliance: r.Roots()[0].ID.String(), Members: map[string]string{}}
	a.report.Heads = next
	switch {
	case s == nil:
	case s.single != "":
		head, _ := checkpoint.Unverified([]byte(s.single)) // ParseSaved has read it.
		m := r.ByOrigin(head.Origin)
		if m == nil || !a.audits(m) {
			return fmt.Errorf("%w: it is a head of %s, which is not among the audited cities' logs", ErrSaved, head.Origin)
		}
		next.Members[m.ID()] = s.single
	case s.Alliance != next.Alliance:
		return fmt.Errorf("%w: they are of another alliance, whose first root.json has the fingerprint %.64q", ErrSaved, s.Alliance)
	default:
		next.Registry = s.Registry
		for id, note := range s.Members { // A loss may have taken a city's admission, and the registry's comparison tells that.
			if _, err := a.savedHead(id, note); !errors.Is(err, roster.ErrUnknownKey) || root.LossSince(r.Roots(), []byte(note)) == nil {
				next.Members[id] = note
			}
		}
		head, _ := checkpoint.Unverified([]byte(s.Registry)) // savedHead refuses what can't be read.
		hash, reached := r.RootAt(head.Size)
		if _, err := a.savedHead("", s.Registry); err != nil && (reached || !errors.Is(err, roster.ErrUnknownKey)) {
			return fmt.Errorf("%w: the head of the registry: %w", ErrSaved, err)
		}
		if !reached || hash != head.Root {
			return nil // This registry need not know the members' keys, and its own comparison says why.
		}
	}
	for _, id := range slices.Sorted(maps.Keys(next.Members)) {
		if _, err := a.savedHead(id, next.Members[id]); err != nil {
			return fmt.Errorf("%w: the head of %.64q: %w", ErrSaved, id, err)
		}
	}
	return nil
}

// savedHead verifies a head of a member or the registry. Unlike readHead it takes all keys and
// witnesses that the log ever had, because they may have been replaced since.
func (a *allianceAuditor) savedHead(member, text string) (*signedHead, error) {
	r, note := a.follower.Roster(), []byte(text)
	parsed, err := checkpoint.ParseNote(note)
	if err != nil {
		return nil, err
	}
	if isUnsealed(r.Roots(), r.Member(member), note) { // Its keys may be unknown, and it is only compared.
		head, err := checkpoint.Unverified(note)
		return &signedHead{Checkpoint: head, note: note, unsealed: true}, err
	}
	for _, key := range everyLogKey(r, member) {
		known, ok := r.EvidenceKeys().LogKey(key)
		if !ok || !slices.ContainsFunc(parsed.Sigs, func(s checkpoint.Signature) bool { return s.Name == key.Name && s.KeyID == key.ID() }) {
			continue
		}
		keys := []*checkpoint.Verifier{known.Verifier}
		v, err := checkpoint.Verify(note, keys, nil)
		if err != nil {
			return nil, err
		}
		final := slices.ContainsFunc(r.Roots(), func(version *root.Root) bool {
			_, err := version.Final(note, keys)
			return err == nil && (!version.IsPilot() || v.Checkpoint.Size <= r.PilotEnd(r.Member(member)))
		})
		return &signedHead{Checkpoint: v.Checkpoint, note: note, keys: keys, final: final, retired: known.Stopped && !final}, nil
	}
	return nil, roster.ErrUnknownKey
}

// everyLogKey returns the present and former Ed25519 keys of a member's logs, or of the registry.
func everyLogKey(r *roster.Roster, member string) (keys []checkpoint.VKey) {
	if member == "" {
		for _, v := range r.Roots() {
			keys = append(keys, v.Log[0])
		}
	} else if m := r.Member(member); m != nil {
		keys = append(keys, m.Log[0])
		for _, s := range m.Stopped {
			if s.Log != nil {
				keys = append(keys, s.Log[0])
			}
		}
	}
	return keys
}

// since compares the audited head of a log with the saved note, and returns the note to save next.
func (a *allianceAuditor) since(ctx context.Context, member, saved string, out *Findings, logs []*client.LogReader, now *signedHead, heads []sighting) string {
	if a.opts.Since == nil {
		return string(now.note)
	}
	r, c, next := a.follower.Roster(), Continuation{}, string(now.note)
	old, err := a.savedHead(member, saved)
	switch {
	case saved == "":
		c.Outcome, c.Says = NotCompared, "no head of it was saved"
	case err != nil:
		c.Outcome, c.Says = Unproven, "the registry that was read can't verify the saved head: "+err.Error()
	default:
		var fork *evidence.Evidence
		if c, fork = continuation(ctx, r.Member(member), root.LossSince(r.Roots(), old.note), logs, old, now, heads); fork != nil {
			a.accuse(fork)
		}
		if old.Size > now.Size && c.Outcome != Dropped {
			next = saved
		}
	}
	c.Member = member
	// The file has no hashes for comparing a smaller head, but the witnesses sign only one history.
	switch c.Outcome.verdict(err == nil && old.final && now.final && onlyCopies(a.opts.From, ownNode(r, member), now.Origin)) {
	case False:
		out.fail(c.Says)
	case CouldNotTell:
		out.unknown(c.Says)
	}
	a.report.Since = append(a.report.Since, c)
	return next
}

// continuation decides how a log stands to a head that was saved or remembered. m is nil for the
// registry and for a lone log, and heads are others that the caller has compared with now. loss is
// what was declared since the old head, or nil.
func continuation[S tile.Source](ctx context.Context, m *roster.Member, loss *root.Loss, logs []S, old, now *signedHead, heads []sighting) (Continuation, *evidence.Evidence) {
	found := func(o Outcome, format string, args ...any) (Continuation, *evidence.Evidence) {
		return Continuation{Size: old.Size, Outcome: o, Says: fmt.Sprintf(format, args...)}, nil
	}
	same, err := oneHistory(ctx, logs, old, now)
	differs := err == nil && !same
	end, chosen := chosenEnd(m, old.Origin)
	switch {
	case old.unsealed && (differs || old.Size > now.Size):
		return found(Dropped, "the pilot's operator showed you %d entries, of which the alliance does not have all: its keys signed beside the crossing", old.Size)
	case loss != nil && old.Origin != now.Origin && (differs || old.Size > now.Size):
		c, _ := found(Dropped, "it was %s. It no longer has all of the %d entries that you saw", loss, old.Size)
		c.Loss = loss
		return c, nil
	case loss == nil && !old.unsealed && m != nil && old.Origin != m.Origin() && !slices.ContainsFunc(m.Earlier, func(e roster.Earlier) bool { return e.Origin == old.Origin }):
		return found(Behind, "it has moved to %s, which the sources don't show: they are behind", old.Origin)
	case chosen && old.Size > end:
		return found(Dropped, "the root holders ended %s at size %d, which dropped %d of the %d saved entries", old.Origin, end, old.Size-end, old.Size)
	case chosen && differs:
		return found(Dropped, "the root holders ended %s with another history than the saved head of size %d", old.Origin, old.Size)
	case old.retired && (differs || old.Size > now.Size):
		return found(Dropped, "the saved head of size %d was not final, and the log went on without it under new keys", old.Size)
	case differs:
		fork, _ := compareHeads(ctx, logs, old, now)
		if fork == nil || !old.keys[0].Key().Equal(now.keys[0].Key()) {
			return found(Unproven, "it contradicts the saved head of size %d, but nothing proves that one key signed both", old.Size)
		}
		c, _ := found(Forked, "the log signed two histories: it contradicts the saved head of size %d", old.Size)
		c.Says += m.Operators(now.keys[0].Key()).Remark()
		c.Evidence = fork.Format()
		return c, fork
	case old.Size > now.Size && !slices.ContainsFunc(heads, func(h sighting) bool { return h.Size >= old.Size }):
		return found(Behind, "it has size %d, and no source has the saved head of size %d: they are behind, or the log went back", now.Size, old.Size)
	case err != nil:
		return found(Unproven, "no source proves that it continues the saved head of size %d", old.Size)
	}
	return found(Continues, "continues the head at size %d", old.Size)
}

// chosenEnd returns the smallest size at which the root holders have ended a former log of a member,
// or a log that went on from it. m may be nil.
func chosenEnd(m *roster.Member, origin string) (size uint64, ok bool) {
	if m == nil {
		return 0, false
	}
	reached := false
	for _, e := range m.Earlier {
		if reached = reached || e.Origin == origin; reached && e.Named && e.End != nil && (!ok || e.End.Size < size) {
			size, ok = e.End.Size, true
		}
	}
	return size, ok
}

// oneHistory reports whether the larger head begins with the smaller, whatever their origins and
// keys. It returns an error if no source proves either answer.
func oneHistory[S tile.Source](ctx context.Context, logs []S, x, y *signedHead) (bool, error) {
	if x.Size > y.Size {
		x, y = y, x
	}
	if x.Size == 0 || x.Size == y.Size {
		return x.Size == 0 || x.Root == y.Root, nil
	}
	fork, err := findFork(ctx, logs, x, y)
	return fork == nil && err == nil, err
}
