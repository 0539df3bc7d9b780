package watch

import (
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
)

// Saved is all that a Watcher needs to go on in another process. The zero value is a first run.
type Saved struct {
	Of     string           `json:"of"`     // the alliance's name, or the lone log's origin
	Serial uint64           `json:"serial"` // counts the events that have no name of their own
	Said   map[string]int64 `json:"said"`   // until when, in Unix seconds, an id is not told again; 0: for ever
	Logs   map[string]*Log  `json:"logs"`   // by member; a lone log has the key ""
	// Erased has a digest of the city and the hash of each text whose erasure was seen.
	Erased map[string]bool `json:"erased,omitempty"`

	// The registry, as it was last reported.
	Registry Presence          `json:"registry"`
	Size     uint64            `json:"size"`
	Roots    []string          `json:"roots"`           // fingerprints, from version 1
	Grown    bool              `json:"grown,omitempty"` // one of them is a crossing
	Members  map[string][]byte `json:"members"`         // their standings
}

// Presence is what was last reported of a log's signs of life.
type Presence struct {
	Away  bool          `json:"away"`
	Light logtime.Light `json:"light"`
	Heard int64         `json:"heard"` // in Unix seconds
}

// Log is the saved part of a watched log.
type Log struct {
	Presence
	ID       string         `json:"id"`
	Origin   string         `json:"origin"`
	Position audit.Position `json:"position"`
	// Entries are judged by the program's Schema and by a lone log's Trust file, which has the log's
	// Key. If one of them changes, the log is read again.
	Schema int64  `json:"schema"`
	Trust  string `json:"trust,omitempty"`
	Key    string `json:"key,omitempty"`

	News uint64 `json:"news"` // the first entry to report, or notYet
	// Earlier entries are still news if they were Refused, or if a body was Unread.
	Refused map[uint64]bool `json:"refused"`
	Unread  map[uint64]bool `json:"unread"`

	Told        bool `json:"told"`        // the initial state was reported
	Moved       bool `json:"moved"`       // and the former log's end is not known yet
	Left        bool `json:"left"`        // it has left the alliance, and its log was read to the end
	Unconfirmed int  `json:"unconfirmed"` // looks in a row in which too few witnesses named a final head
}

var (
	// ErrForeign is wrapped if Options.Saved is of other logs.
	ErrForeign = errors.New("it belongs to another alliance or log")
	// ErrDamaged is wrapped if Options.Saved, or the memory that goes with it, can't be used.
	ErrDamaged = errors.New("it is damaged")
)

// keeps reports whether the watcher's state outlives the process.
func (w *Watcher) keeps() bool { return w.opts.Saved != nil }

// resume takes up the saved state.
func (w *Watcher) resume() error {
	s, name, moved := w.saved, "", false
	if lone := w.opts.Lone; lone != nil {
		name, moved = lone.Trust.Origin, lone.Trust.Continues(s.Of)
	} else if name = w.opts.Root.Terms.Alliance; s.Of == name && !w.isCrossing(w.opts.Root) {
		w.checkRoot(w.opts.Root)
	}
	switch {
	case s.Of == "":
		*s = Saved{Said: map[string]int64{}, Logs: map[string]*Log{}}
	case s.Of != name && !moved:
		return fmt.Errorf("%w: %s, and not %s", ErrForeign, s.Of, name)
	}
	s.Of = name
	for key, log := range s.Logs {
		live, err := audit.Resume(log.Position)
		if err != nil {
			return fmt.Errorf("%w: %w", ErrDamaged, err)
		}
		w.cities[key] = &city{Log: log, w: w, live: live, past: newPast(), named: map[string]bool{}}
	}
	return w.broken
}

// checkRoot tells the saved alliance from a namesake.
func (w *Watcher) checkRoot(v *root.Root) {
	if ids := w.saved.Roots; v.Version <= int64(len(ids)) && ids[v.Version-1] != v.ID.String() {
		w.broken = fmt.Errorf("%w, whose version %d of root.json has the fingerprint %s", ErrForeign, v.Version, ids[v.Version-1])
	}
}

// troubleMemory is how long a trouble must have been gone to be told again.
const troubleMemory = 7 * 24 * time.Hour

// Save brings Options.Saved up to date. Call it only after a Round that has succeeded, and store the
// result at once with that round's events: they don't come again.
func (w *Watcher) Save() {
	for _, c := range w.cities {
		c.Position = c.live.Position()
	}
	now := w.opts.Now().Unix()
	maps.DeleteFunc(w.saved.Said, func(_ string, until int64) bool { return until != 0 && until < now })
}
