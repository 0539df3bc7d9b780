package index

import (
	"context"
	"crypto/sha256"
	"fmt"
	"math"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Source gives the entries, bodies and attachments of a log. The index verifies all of them. It must be safe for concurrent use.
type Source interface {
	tile.Log
	File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error)
	Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error)
}

// Log is one city's log at a head.
type Log struct {
	City string
	// Roster is the roster of an alliance that City is a member of. A lone log has Trust and URL instead.
	Roster *roster.Roster
	Trust  *receipt.Trust
	URL    string
	// Checkpoint is the signed head. Without it or without Source, the city is listed with what was indexed before.
	Checkpoint []byte
	Source     Source
	// Accepted says that the reader has chosen the history of Checkpoint, so the index gives up any other.
	Accepted bool
	// ToEnd takes the place of Checkpoint: the head is the member's LastEnd, for which Roster vouches.
	ToEnd bool
	// InDoubt says that the caller has proof of a fork, which the registry may not have yet.
	InDoubt bool
	// Later has the receipts of erasures beyond the end of the log. See client.LaterErasure.
	Later [][]byte
	// Verified is shared with an audit that runs meanwhile, or nil.
	Verified *audit.Verified
}

// loneNumber is added to the position of a lone log beside other logs, to keep clear of the members' numbers.
const loneNumber = 9_000_000

// numbers returns the number of each city, which is the first part of its ids.
func numbers(logs []Log) map[string]int64 {
	out, lone := map[string]int64{}, int64(loneNumber)
	for _, l := range logs {
		switch {
		case l.Roster != nil:
			out[l.City] = signed(l.Roster.Statuses(l.City)[0].Index)
		case len(logs) == 1:
			out[l.City] = 1
		default:
			out[l.City] = lone
			lone++
		}
	}
	return out
}

func signed(n uint64) int64 { return int64(min(n, math.MaxInt64)) }

// trust returns the keys of the log and its publishers.
func (l *Log) trust() (*receipt.Trust, error) {
	if l.Roster != nil {
		m := l.Roster.Member(l.City)
		t, err := receipt.TrustIn(m)
		if from := m.From(m.Origin()); err == nil && from != nil && from.End == nil { // The new log can't have begun.
			t.Origin = from.Origin
		}
		return t, err
	}
	t := *l.Trust
	t.City = l.City
	return &t, nil
}

// head verifies the log's signatures on its checkpoint.
func (l *Log) head(t *receipt.Trust) (c checkpoint.Checkpoint, err error) {
	if l.ToEnd {
		if c = l.Roster.Member(l.City).LastEnd(); c.Size < perCity {
			return c, nil
		}
	}
	keys := t.Log
	if l.Roster != nil {
		if keys, err = l.Roster.Member(l.City).LogKeys(l.Checkpoint); err != nil {
			return c, err
		}
	}
	v, err := checkpoint.Verify(l.Checkpoint, keys, nil)
	if err != nil && l.Roster != nil { // As in an audit, a final head needs only the log's first key.
		claimed, _ := checkpoint.Unverified(l.Checkpoint)
		if _, notFinal := l.Roster.Heartbeat(l.Roster.Member(l.City), max(claimed.Size, 1)-1, l.Checkpoint); notFinal == nil {
			v, err = checkpoint.Verify(l.Checkpoint, keys[:1], nil)
		}
	}
	if err != nil {
		return c, err
	}
	if c = v.Checkpoint; c.Size >= perCity {
		return c, fmt.Errorf("%d entries are more than the index can hold", c.Size)
	}
	return c, nil
}

// lineage identifies a log and those that it continues. Rows of another lineage are void.
func (l *Log) lineage(t *receipt.Trust) string {
	if l.Roster == nil {
		return digest(t.Origin, t.Earlier, t.VKeys())
	}
	terms := &l.Roster.Root().Terms
	return digest(t.Origin, t.Earlier, terms.Alliance+terms.Sealed) // A seal takes the pilot's later anchors back.
}

// keys identifies all keys that decide whether an entry counts.
func (l *Log) keys(t *receipt.Trust) string {
	all := []any{t.VKeys()}
	for _, p := range t.Publishers {
		if all = append(all, p.Key, p.FromSize); p.ToSize != nil {
			all = append(all, *p.ToSize)
		}
	}
	if l.Roster != nil {
		all = append(all, l.Roster.Root().Version)
	}
	return digest(all...)
}

func digest(values ...any) string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendln(nil, values...)))
}

// status is a row of the table membership.
type status struct {
	day           string
	left, inDoubt bool
}

func (l *Log) statuses() (out []status) {
	if l.Roster == nil {
		return []status{{day: "0001-01-01"}}
	}
	for _, s := range l.Roster.Statuses(l.City) {
		out = append(out, status{l.registeredOn(s.Index), s.Left, s.InDoubt})
	}
	if last := out[len(out)-1]; l.InDoubt && !last.inDoubt {
		out = append(out, status{pending, last.left, true})
	}
	return out
}

// registeredOn returns the day of an entry of the registry.
func (l *Log) registeredOn(index uint64) string {
	clock := l.Roster.Clock()
	if a, ok := clock.Of(index); ok {
		return dayOf(a.Time)
	}
	return pending
}

// addedOn returns the registry's last day before it had an officer's key, or "". It does not use the anchor after the key,
// because the secretariat's node could delay that to gain time.
func (l *Log) addedOn(key declaration.KeyID) string {
	if l.Roster == nil {
		return ""
	}
	clock := l.Roster.Clock()
	if a, ok := clock.Before(l.Roster.Registered(l.City, key)); ok {
		return dayOf(a.Time)
	}
	return ""
}

// inputs are comparable, and equal only if a Log gives the same rows.
type inputs struct {
	losses     string
	member     *roster.Member
	root       int64
	rootOn     string
	status     status
	trust      *receipt.Trust
	checkpoint string
	toEnd      bool
	later      int
}

func (l *Log) inputs() inputs {
	statuses := l.statuses()
	in := inputs{later: len(l.Later), trust: l.Trust, status: statuses[len(statuses)-1], losses: fmt.Sprint(l.complaintLosses())}
	if l.Source != nil {
		in.checkpoint, in.toEnd = string(l.Checkpoint), l.ToEnd
	}
	if l.Roster != nil {
		in.member, in.root, in.rootOn = l.Roster.Member(l.City), l.Roster.Root().Version, l.registeredOn(l.Roster.RootIndex())
	}
	return in
}
