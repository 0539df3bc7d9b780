package mirror

import (
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
)

// Limits bound what a mirror takes for others (threat T-45). 0 is no bound.
type Limits struct {
	// DailyBytes is how much the copy of one log may grow in a day (UTC); one entry a day is always taken.
	DailyBytes int64
	// DiskBytes limits all copies together. Each log gets a daily share of the free space.
	DiskBytes int64
	// BytesPerSecond is how much is fetched, of all logs together, on average. Those that are being fetched have equal parts.
	BytesPerSecond int64
}

// LimitError says that a copy is not brought up to a head because of this node's own limits. The log is not at fault.
type LimitError struct{ Reason string }

// Error implements error.
func (e *LimitError) Error() string { return e.Reason }

// bounds keeps what is known of the limits.
type bounds struct {
	fetching sync.Map // the turns that are taken; see fetchInTurn
	queues   sync.Map // by origin; see queue

	limits Limits
	logs   func() []string // that are mirrored
	now    func() time.Time
	logger *slog.Logger
	debts  *debts

	mu        sync.Mutex           // guards the following
	exhausted map[string]tooLittle // by origin
	said      map[string]string    // origin to why it was stopped, as it was logged
}

// tooLittle is a number of bytes into which a log's next entry or attachment did not fit on a day.
type tooLittle struct {
	day   uint64
	bytes int64
}

func newBounds(l Limits, logs func() []string, now func() time.Time, logger *slog.Logger) *bounds {
	return &bounds{
		limits: l, logs: logs, now: now, logger: logger, debts: &debts{rate: l.BytesPerSecond, due: map[string]time.Time{}},
		exhausted: map[string]tooLittle{}, said: map[string]string{},
	}
}

// day is the number of the day since 1970.
func (b *bounds) day() uint64 { return uint64(max(b.now().Unix(), 0)) / (24 * 60 * 60) }

// allowance returns how many bytes a copy may grow today. own is its size and all is the size of all copies. logs returns
// how many logs are mirrored, and how many of them were admitted before this one.
//
// An eighth of the disk is reserved, and a log's part of that depends only on its rank. So the secretariat can't take it away by
// admitting more members. The parts shrink so that any number of them add up to less than the reserve.
//
// In the rest a copy is unlimited while it leaves more of the first three quarters free than it uses. After that the registry
// gets an eighth of the free space each day, and the logs below their equal share of one half split half of it. So
// the disk never fills, and a large log stops no other.
func allowance(disk, own, all int64, registry bool, logs func() (count, rank int)) int64 {
	const halfOfReserve = 50 // so many logs get half of it
	reserve := disk / 8
	if disk -= reserve; own < disk-disk/4-all {
		return math.MaxInt64
	}
	count, rank := logs()
	place, n := int64(rank)+halfOfReserve, int64(2*max(count, 1))
	reserved := reserve/place*halfOfReserve/(place+1) - own
	switch {
	case registry:
		return max((disk-all)/8, reserved, 0)
	case own >= disk/n:
		return max(reserved, 0)
	}
	return max((disk-all)/n, reserved, 0)
}

// rank returns how many logs are mirrored, and how many of them come before one.
func (b *bounds) rank(origin string) (count, rank int) {
	logs := b.logs()
	if rank = slices.Index(logs, origin); rank < 0 {
		rank = len(logs)
	}
	return len(logs), rank
}

// left returns how many bytes a copy may still grow today, and whether one larger entry is allowed. It returns a
// *LimitError if nothing is left.
func (b *bounds) left(log *mirrorstore.Log, origin string, registry bool) (bytes int64, fresh bool, err error) {
	day := b.day()
	grown, err := log.Grown(day)
	if err != nil {
		return 0, false, err
	}
	bytes, fresh = math.MaxInt64, grown == 0
	if b.limits.DailyBytes > 0 {
		bytes = b.limits.DailyBytes
	}
	// Keep changing numbers out of the text: each new text is logged.
	what := fmt.Sprintf("the %d bytes by which its copy here may grow in a day (mirror.daily_bytes_per_log)", bytes)
	if disk := b.limits.DiskBytes; disk > 0 {
		own, all := log.DiskUsed()
		rank := func() (int, int) { return b.rank(origin) }
		if part := allowance(disk, int64(own), int64(all), registry, rank); part < bytes { //nolint:gosec // bytes on a disk
			bytes, fresh = part, false
			what = fmt.Sprintf("today's share of the free part of the %d bytes that all copies may take on this node's disk (mirror.max_disk_bytes; raise it)", disk)
		}
	}
	bytes -= int64(grown) //nolint:gosec // bytes on a disk
	b.mu.Lock()
	tried := b.exhausted[origin]
	b.mu.Unlock()
	if bytes <= 0 || tried.day == day && bytes <= tried.bytes {
		return 0, false, &LimitError{fmt.Sprintf("this log has used up %s: it goes on at midnight UTC", what)}
	}
	return bytes, fresh, nil
}

// exhaust notes that what comes next does not fit into the bytes that were left. left then refuses for the rest of the
// day, unless more come free, as they do when the store drops outdated data.
func (b *bounds) exhaust(origin string, left int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.exhausted[origin] = tooLittle{b.day(), left}
}

// say logs once that a log is stopped by a limit, and once that it goes on.
func (b *bounds) say(origin string, err error) {
	why := ""
	var limit *LimitError
	if errors.As(err, &limit) {
		why = limit.Reason
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	old := b.said[origin]
	switch {
	case old == why || why == "" && err != nil: // it fails for another reason: nothing is known to have changed
		return
	case why != "":
		b.said[origin] = why
		b.logger.Warn("a log is neither mirrored further nor cosigned as a mirror", slog.String("log", origin), slog.String("reason", why))
	default:
		delete(b.said, origin)
		b.logger.Info("a log is mirrored further", slog.String("log", origin))
	}
}

// stopped is how many logs are stopped by a limit now.
func (b *bounds) stopped() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.said)
}

// AllStopped returns what Stopped says, by the origin of each log that is stopped.
func (m *Mirror) AllStopped() map[string]string {
	m.bounds.mu.Lock()
	defer m.bounds.mu.Unlock()
	return maps.Clone(m.bounds.said)
}

// Stopped says which of this node's limits stops a copy, or returns "".
func (m *Mirror) Stopped(origin string) string {
	m.bounds.mu.Lock()
	defer m.bounds.mu.Unlock()
	return m.bounds.said[origin]
}
