package federation

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ground/longlock"
)

const (
	// maxClockOffset is how far this node's clock may be from the witnesses' while it cosigns.
	maxClockOffset = 5 * time.Minute
	// maxClockStep is how far the clock may be set before it must be compared again.
	maxClockStep = time.Minute
	// compareEvery is how often a clock that nobody sets is compared.
	compareEvery = 10 * time.Minute
)

// clockCheck decides whether this node may sign its time. A witness never signs an earlier time than
// its last, so one moment of a wrong clock would stay in all that it signs. It therefore waits until
// more witnesses agree with its clock than can lie: after each start, and whenever the clock is set.
type clockCheck struct {
	asking longlock.Mutex // held during a comparison
	last   atomic.Pointer[comparison]
}

// comparison is what the witnesses said about this node's clock at one moment.
type comparison struct {
	at    time.Time // with a monotonic reading
	shown time.Time // by the node's clock, without one
	err   error
}

// isOf reports whether the clock that now shows a time has only run since c, and was not set.
func (c *comparison) isOf(now time.Time) bool {
	return c != nil && now.Sub(c.shown.Add(time.Since(c.at))).Abs() <= maxClockStep
}

// checkClock returns an error unless enough witnesses agree with this node's clock. It asks them if
// the clock is in doubt, or if their last answer is older than maxAge.
func (a *Alliance) checkClock(maxAge time.Duration) error {
	holds := func(c *comparison) bool {
		return c.isOf(a.cfg.Now()) && (time.Since(c.at) < beginPoll || c.err == nil && time.Since(c.at) < maxAge)
	}
	if a.Root().IsPilot() {
		return nil
	}
	if last := a.clock.last.Load(); holds(last) {
		return last.err
	}
	a.clock.asking.Lock()
	defer a.clock.asking.Unlock()
	last := a.clock.last.Load()
	if holds(last) {
		return last.err
	}
	began := &comparison{at: time.Now(), shown: a.cfg.Now().Round(0)}
	refuted, err := a.compareClock()
	if !refuted && last.isOf(began.shown) && last.err == nil {
		err = nil // Witnesses that are away say nothing against a clock that was right.
	}
	a.clock.last.Store(&comparison{time.Now(), began.shown.Add(time.Since(began.at)), err})
	return err
}

// compareClock asks the other witnesses for their time, until enough agree. refuted says that an
// honest one disagrees.
func (a *Alliance) compareClock() (refuted bool, err error) {
	ctx, cancel := a.detach(context.Background(), askTimeout)
	defer cancel()
	v := a.Root()
	urls := a.remoteURLs(v.Witnesses)
	agree := max(0, len(v.Witnesses)-len(urls)-1) // Further witnesses on this node have the same clock.
	var offsets []time.Duration
	for theirs, err := range remote.AskAll(ctx, a.nodes, urls, askTimeout, client.TimeAt) {
		switch off := a.cfg.Now().Sub(theirs); {
		case err != nil:
		case off.Abs() > maxClockOffset:
			offsets = append(offsets, off.Round(time.Second))
		default:
			agree++
		}
		if agree > v.Corrupt() {
			break
		}
	}
	if agree > v.Corrupt() {
		return false, nil
	}
	err = fmt.Errorf("this node's clock agrees with %d other witnesses, want %d", agree, v.Corrupt()+1)
	if len(offsets) > 0 {
		err = fmt.Errorf("%w; it differs from theirs by %v", err, offsets)
	}
	return len(offsets) > v.Corrupt(), err
}

// serveClock answers GET /clock with the Unix time. It is behind no gate, because a crowd of readers
// would otherwise keep a restarted witness from signing.
func (a *Alliance) serveClock(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	_, _ = fmt.Fprint(w, a.cfg.Now().Unix())
}

// signedAhead returns an error if the member's witness or mirror has signed a time that has not come
// yet. Their keys can't go back, because that would be evidence against them.
func (l *Local) signedAhead() error {
	if l.peers == nil || l.alliance.Root().IsPilot() { // A pilot's witness dates nothing.
		return nil
	}
	last := time.Unix(int64(l.peers.Latest()), 0) //nolint:gosec // It came from a clock, so it fits.
	if last.Sub(l.alliance.cfg.Now()) <= maxClockOffset {
		return nil
	}
	return fmt.Errorf("its last signature is dated %s, which is in the future by this node's clock. If that clock is right, %s",
		last.UTC().Format(time.RFC3339), remote.AheadAdvice)
}
