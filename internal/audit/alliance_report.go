package audit

import (
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
)

// AllianceReport is the result of auditing an alliance. The same heads and time give the same JSON, except for Observed
// (invariant I9).
type AllianceReport struct {
	Version  int    `json:"version"`  // of this format: 1
	Alliance string `json:"alliance"` // the origin of its first registry
	Name     string `json:"name"`
	AsOf     string `json:"as_of"`
	Findings
	Registry RegistryReport `json:"registry"`
	Members  []MemberReport `json:"members"`
	// Losses are those that a pilot has declared.
	Losses []root.Loss `json:"losses,omitempty"`
	// Grown says until when the alliance was a pilot, if it was one.
	Grown string `json:"grown,omitempty"`
	// Unconfirmed says that the audit stopped at a crossing, which the reader has not confirmed.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
	// Skipped are the former members whose logs no source shows.
	Skipped []string `json:"skipped,omitempty"`
	// Verifiers are those of the secretariat's log, if it was audited with its bodies.
	Verifiers []string `json:"verifiers,omitempty"`
	// Since compares each log with its head in AllianceOptions.Since.
	Since []Continuation `json:"since,omitempty"`
	// Heads are for a later audit's Since. They count only if the verdict is true.
	Heads *Saved `json:"-"`
	// Recalled compares each log with AllianceOptions.Memory. That differs from reader to reader, so
	// it is no part of the verdict.
	Recalled []Continuation `json:"-"`
	// Roots are the verified versions of root.json, from AllianceOptions.Root on.
	Roots []*root.Root `json:"-"`
	// Observed is what the servers did, and which of them showed what.
	Observed AllianceObserved `json:"observed"`
}

// ShownLag is the lag of a log as of the audit's moment.
type ShownLag struct {
	Light logtime.Light `json:"light"`
	// Heartbeat is when the last anchor was seen; empty: there was none.
	Heartbeat string `json:"heartbeat,omitempty"`
	// Silence since then, in seconds.
	Silence int64 `json:"silence_seconds"`
	// Below is the size of the head that the last anchor vouches for.
	Below uint64 `json:"below"`
}

func lagOf(l logtime.Lag) *ShownLag {
	out := &ShownLag{Light: l.Light}
	if l.Known {
		out.Heartbeat, out.Silence, out.Below = timeOf(l.Last.Time), int64(l.Silence.Seconds()), l.Last.Size
	}
	return out
}

// RegistryReport is what was found about the registry: who is a member, and whose keys count.
type RegistryReport struct {
	Origin string `json:"origin"`
	Size   uint64 `json:"size"`
	Root   string `json:"root,omitempty"` // base64
	Findings
	Lag         *ShownLag `json:"lag,omitempty"`
	RootVersion int64     `json:"root_version"`
	// Evidence holds the proofs against the registry's keys.
	Evidence []Proof `json:"evidence,omitempty"`
}

// MemberReport is what was found about one member's log.
type MemberReport struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Origin string `json:"origin"`
	// Left says that it has left the alliance, or was removed.
	Left bool `json:"left,omitempty"`
	// Apart says that it has left, and was not named. Nobody can mend a frozen log, so its verdict is no
	// part of the alliance's.
	Apart bool `json:"apart,omitempty"`
	Findings
	// GoesOnFrom are the logs with whose entries this one begins, oldest first.
	GoesOnFrom []string `json:"goes_on_from,omitempty"`
	// EndedByHolders are those of them whose end the root holders chose. Final entries of these may be missing.
	EndedByHolders []string `json:"ended_by_holders,omitempty"`
	// Final is the size of the newest final head, or 0 if none was found.
	Final uint64    `json:"final"`
	Lag   *ShownLag `json:"lag,omitempty"`
	// Evidence holds the proofs against the member's log or witness.
	Evidence []Proof `json:"evidence,omitempty"`
	// Log is the audit of the log itself; absent where no head could be read. What servers did is in
	// AllianceReport.Observed.
	Log *Report `json:"log,omitempty"`
}

// Proof is evidence that was verified.
type Proof struct {
	Kind     string `json:"kind"`
	Accused  string `json:"accused"`
	Says     string `json:"says"`
	Evidence []byte `json:"evidence"` // its bytes
}

// AllianceObserved is what depends on the servers that were asked.
type AllianceObserved struct {
	// Heads are the verified heads that the sources served.
	Heads    []Sighting          `json:"heads,omitempty"`
	Troubles []MemberObservation `json:"troubles,omitempty"`
	// Verifiers are the nodes' copies of the standalone verifier, if the secretariat has logged one.
	Verifiers []VerifierCopy `json:"verifiers,omitempty"`
}

// Sighting is a head that a source served.
type Sighting struct {
	Member string `json:"member"` // whose log
	From   string `json:"from"`
	Size   uint64 `json:"size"`
	Root   string `json:"root"`
	// Agrees says that it was proven to belong to the history that was audited.
	Agrees bool `json:"agrees"`
}

// MemberObservation is a server problem that concerns a member's log. The member is empty for the registry.
type MemberObservation struct {
	Member string `json:"member,omitempty"`
	Observation
}

// finish draws the verdict from all parts.
func (r *AllianceReport) finish() {
	r.Verdict = True
	add := func(who string, f *Findings) {
		switch f.Verdict {
		case False:
			r.fail(who + ": false")
		case CouldNotTell:
			r.unknown(who + ": could not tell all")
		case "":
			f.Verdict = True
		}
	}
	add("the registry", &r.Registry.Findings)
	for i := range r.Members {
		if m := &r.Members[i]; !m.Apart || m.Verdict == "" {
			add(m.ID, &m.Findings)
		}
	}
}
