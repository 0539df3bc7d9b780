package evidence

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Accused is the party that a finding blames.
type Accused int

// Whom evidence accuses: docs/reference/evidence.md, "Whom it accuses".
const (
	AccusedLog     Accused = iota + 1 // the log, and so whoever runs it
	AccusedWitness                    // the witness or mirror
	AccusedKey                        // a key that was stopped, and whoever holds it: neither log nor witness
)

// String returns log, witness or key.
func (a Accused) String() string {
	switch a {
	case AccusedLog:
		return "log"
	case AccusedWitness:
		return "witness"
	}
	return "key"
}

// Finding is the result of verifying evidence. A finding is permanent: see docs/reference/evidence.md, "Whom it accuses".
type Finding struct {
	Kind    Kind
	Accused Accused
	// Registry says that the keys are those of the alliance's registry.
	Registry bool
	// Keys are the one or two accused keys.
	Keys []checkpoint.VKey
	// Member is the id of the member whose witness signed, if that is known. A key can be named after anybody.
	Member string
	// Operators says who ran the log. It counts only with AccusedLog.
	Operators Operators
	// Origin names the log that the heads belong to. With AccusedWitness, that log is not accused.
	Origin string
	// Heads are the signed heads in the order of the evidence, which is not chronological.
	Heads [2]SignedHead
	// ForkRoot is the root that the second head has at the first one's size, where that was shown.
	ForkRoot *proof.Hash
	// Index and Leaves are set for TwoLeaves. Leaves holds each head's leaf hash at Index.
	Index  uint64
	Leaves [2]proof.Hash
}

// Key returns the identity of the contradiction, 64 hexadecimal digits: kind, keys, sizes and roots. It does not depend
// on who built the evidence, how often a head was signed, or whom this verifier finds accused.
func (f *Finding) Key() string {
	var b strings.Builder
	fmt.Fprintf(&b, "cityproof/evidence/key/v1\n%v\n", f.Kind)
	for _, h := range f.Heads {
		fmt.Fprintf(&b, "%s\n%d\n%v\n", checkpoint.FormatVKey(h.Key), h.Size, h.Root)
	}
	sum := sha256.Sum256([]byte(b.String()))
	return hex.EncodeToString(sum[:])
}

// String says in one sentence what was proven.
func (f *Finding) String() string {
	s := f.what()
	if f.Accused == AccusedLog {
		s += f.Operators.Remark()
	}
	if f.Accused == AccusedKey {
		owner := "log"
		if f.Kind == WitnessFault {
			owner = "witness"
		}
		names := make([]string, len(f.Keys))
		for i, k := range f.Keys {
			names[i] = fmt.Sprintf("%s+%08x", k.Name, k.ID())
		}
		key, it := "the key "+names[0]+" was", "it"
		if len(names) > 1 {
			key, it = "the keys "+strings.Join(names, " and ")+" were", "them"
		}
		s += fmt.Sprintf("; %s stopped, so this accuses whoever holds %s, and not the %s", key, it, owner)
	}
	return s + "."
}

func (f *Finding) what() string {
	a, b := f.Heads[0], f.Heads[1]
	signer := "the log " + f.Origin
	switch {
	case f.Accused == AccusedKey && a.Key.Equal(b.Key):
		signer = "a key of the log " + f.Origin
	case f.Accused == AccusedKey:
		signer = "two keys of the log " + f.Origin
	}
	if f.Registry && f.Accused == AccusedLog {
		signer = "the alliance's registry " + f.Origin
	}
	switch f.Kind {
	case TwoRoots:
		return fmt.Sprintf("%s signed two different histories of the same size: %s, once with root %v and once with root %v",
			signer, entries(a.Size), a.Root, b.Root)
	case Rewritten:
		return fmt.Sprintf("%s signed a history that was rewritten: %s with root %v, and a history of %s in which the first %d have root %v",
			signer, entries(a.Size), a.Root, entries(b.Size), a.Size, f.ForkRoot)
	case TwoLeaves:
		return fmt.Sprintf("%s signed two different histories: in the one of %s, entry %d (counted from 0) is %v, and in the one of %s it is %v",
			signer, entries(a.Size), f.Index, f.Leaves[0], entries(b.Size), f.Leaves[1])
	}
	return f.whatWitness()
}

func (f *Finding) whatWitness() string {
	a, b := f.Heads[0], f.Heads[1]
	signer := "the witness " + a.Key.Name
	if f.Member != "" {
		signer = "the witness of " + f.Member
	}
	if f.Accused == AccusedKey {
		signer = "a key of " + signer
	}
	switch {
	case a.Size == b.Size:
		return fmt.Sprintf("%s vouched for two different histories of the log %s of the same size: %s, at %s with root %v and at %s with root %v",
			signer, f.log(), entries(a.Size), clock(a.Time), a.Root, clock(b.Time), b.Root)
	case f.ForkRoot != nil:
		return fmt.Sprintf("%s vouched for two different histories of the log %s: at %s for %s with root %v, and at %s for a history of %s in which the first %d have root %v",
			signer, f.log(), clock(a.Time), entries(a.Size), a.Root, clock(b.Time), entries(b.Size), a.Size, f.ForkRoot)
	}
	return fmt.Sprintf("%s went back: at %s it vouched that the largest history of the log %s had %s, and at %s that it had only %d",
		signer, clock(b.Time), f.log(), entries(b.Size), clock(a.Time), a.Size)
}

// log returns the origin for a sentence. A witness can sign any text as an origin, so anything else is quoted.
func (f *Finding) log() string {
	if declaration.CheckOrigin(f.Origin) != nil {
		return canonical.Quote(f.Origin)
	}
	return f.Origin
}

func entries(n uint64) string {
	if n == 1 {
		return "1 entry"
	}
	return fmt.Sprintf("%d entries", n)
}

// lastYear is the end of the year 9999. A witness can claim a later time.
const lastYear = 253_402_300_799

func clock(seconds uint64) string {
	if seconds > lastYear {
		return fmt.Sprintf("second %d after 1970", seconds)
	}
	return time.Unix(int64(seconds), 0).UTC().Format(time.RFC3339)
}

// Against reports whether the finding accuses one of keys.
func (f *Finding) Against(keys ...checkpoint.VKey) bool {
	return slices.ContainsFunc(f.Keys, func(k checkpoint.VKey) bool { return slices.ContainsFunc(keys, k.Equal) })
}
