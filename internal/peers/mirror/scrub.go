package mirror

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// State is what metrics show.
type State struct {
	Bytes, Cycles uint64 // bytes read and passes completed by the scrub
	Found, Mended uint64 // damages
	Damaged       int    // parts that are damaged now
	Stopped       int    // logs that this node's limits have paused
	Erased        uint64 // bodies, since the start
	Challenges    int    // logs that owe an answer
	Withheld      int    // logs that get no cosignature because they withhold data
}

// State may be called at any time.
func (m *Mirror) State() State {
	withheld, challenges := 0, m.Challenges()
	for _, c := range challenges {
		if c.Stopped {
			withheld++
		}
	}
	m.damages.mu.Lock()
	defer m.damages.mu.Unlock()
	return State{
		Bytes: m.scrubbed.Load(), Cycles: m.cycles.Load(), Found: m.damages.found, Mended: m.damages.mended, Damaged: len(m.damages.items),
		Stopped: m.bounds.stopped(), Erased: m.erased.Load(), Challenges: len(challenges), Withheld: withheld,
	}
}

// scrubPlace is where a scrub resumes after a restart.
type scrubPlace struct {
	Began  time.Time `json:"began"`
	Origin string    `json:"origin"` // logs go in the order of their names
	Bundle uint64    `json:"bundle"`
}

// savePlace is the interval between saves of the progress.
const savePlace = time.Minute

// Scrub checks all copies once per period, at most maxRate bytes a second, until ctx ends. It resumes where the last
// process stopped, and reports damage to Heal.
func (m *Mirror) Scrub(ctx context.Context, period time.Duration, maxRate int64) {
	var at scrubPlace
	if b, err := m.opts.Store.Place(); err == nil && b != nil && json.Unmarshal(b, &at) != nil {
		at = scrubPlace{}
	}
	for ctx.Err() == nil {
		if at.Began.IsZero() {
			at.Began = time.Now()
		}
		p := &pace{m: m, at: &at, period: period, rate: maxRate, saved: time.Now(), left: float64(m.opts.Store.Size())}
		for _, origin := range slices.Sorted(slices.Values(m.opts.Logs.Origins())) {
			if origin < at.Origin {
				continue
			}
			if origin != at.Origin {
				at.Origin, at.Bundle = origin, 0
			}
			if err := m.scrubLog(ctx, origin, at.Bundle, p.step); err != nil && ctx.Err() == nil {
				m.opts.Logger.Warn("the copy of a log can't be scrubbed now", slog.String("log", origin), slog.Any("err", err))
			}
			if ctx.Err() != nil {
				p.save()
				return
			}
		}
		m.cycles.Add(1)
		rest := min(period, max(0, time.Until(at.Began.Add(period))))
		at = scrubPlace{}
		p.save()
		sleep(ctx, rest)
	}
}

// pace spreads the work over the period.
type pace struct {
	m      *Mirror
	at     *scrubPlace
	period time.Duration
	rate   int64
	saved  time.Time
	left   float64 // bytes, about
}

// step records n bytes read and the next bundle, and then pauses.
func (p *pace) step(ctx context.Context, next uint64, n int) error {
	p.at.Bundle = next
	p.m.scrubbed.Add(uint64(n)) //nolint:gosec // not negative
	if time.Since(p.saved) >= savePlace {
		p.save()
	}
	end := time.Until(p.at.Began.Add(p.period - p.period/20))
	even := time.Duration(float64(max(end, 0)) * min(1, float64(n)/max(p.left, float64(n), 1)))
	p.left -= float64(n)
	sleep(ctx, max(even, time.Duration(float64(n)/float64(p.rate)*float64(time.Second))))
	return ctx.Err()
}

func (p *pace) save() {
	b, err := json.Marshal(p.at)
	if err == nil {
		err = p.m.opts.Store.SetPlace(b)
	}
	if err != nil { // a database that has halted says so itself
		p.m.opts.Logger.Debug("the scrub of the copies can't keep its place", slog.Any("err", err))
	}
	p.saved = time.Now()
}

func sleep(ctx context.Context, d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
	case <-ctx.Done():
	}
}

// scrubLog checks all that is held of a log from a bundle on: entries, tiles, and what the entries commit to. step is told
// of each bundle that was read. What is damaged goes on the list.
func (m *Mirror) scrubLog(ctx context.Context, origin string, from uint64, step func(ctx context.Context, next uint64, n int) error) error {
	if _, ok := m.opts.Logs.Mirrored(origin); !ok {
		return nil // no more
	}
	hash := sha256.Sum256([]byte(origin))
	log, err := m.opts.Store.Find(hash)
	if err != nil || log == nil {
		return err
	}
	s := &scrubber{m: m, hash: hash, log: log}
	size, _ := log.Head()
	for n := from; n*tile.FullWidth < size; n++ {
		read, err := s.bundle(ctx, n, int(min(tile.FullWidth, size-n*tile.FullWidth)))
		if err != nil {
			return err
		}
		if err := step(ctx, n+1, read); err != nil {
			return err
		}
	}
	for level := 1; level < tile.Levels; level++ {
		for n := range size >> (tile.Height * level) / tile.FullWidth {
			read, err := s.check(mirrorstore.Part{Kind: mirrorstore.Tile, Level: level, Index: n})
			if err != nil {
				return err
			}
			if err := step(ctx, size/tile.FullWidth+1, read); err != nil {
				return err
			}
		}
	}
	return s.attachments(func(n int) error { return step(ctx, size/tile.FullWidth+1, n) })
}

// attachments checks every attachment that a body names.
func (s *scrubber) attachments(step func(n int) error) error {
	var sum [sha256.Size]byte
	return s.log.Used(func(u mirrorstore.Use) error {
		if u.Attachment == sum {
			return nil
		}
		sum = u.Attachment
		n, err := s.check(mirrorstore.Part{Kind: mirrorstore.Attachment, Sum: sum})
		if err != nil {
			return err
		}
		return step(n)
	})
}

// scrubber checks one log.
type scrubber struct {
	m    *Mirror
	hash [sha256.Size]byte
	log  *mirrorstore.Log
}

// check lists a part if it is damaged. It returns only storage errors.
func (s *scrubber) check(p mirrorstore.Part) (n int, err error) {
	n, err = s.log.Check(p)
	var d *mirrorstore.DamagedError
	if errors.As(err, &d) {
		s.m.damages.add(s.hash, d)
		return n, nil
	}
	return n, err
}

// bundle checks a bundle and what its entries commit to.
func (s *scrubber) bundle(ctx context.Context, n uint64, width int) (read int, err error) {
	read, err = s.check(mirrorstore.Part{Kind: mirrorstore.Bundle, Index: n})
	if err != nil {
		return read, err
	}
	entries, err := s.log.Bundle(ctx, n, width)
	if isDamaged(err) {
		return read, nil // it is listed; what it commits to is looked at when it is mended
	}
	if err != nil {
		return read, err
	}
	for i, b := range entries {
		got, err := s.files(n*tile.FullWidth+uint64(i), b)
		if read += got; err != nil {
			return read, err
		}
	}
	return read, nil
}

// files checks what an entry commits to. A file that is not there must be noted as absent.
func (s *scrubber) files(index uint64, b []byte) (read int, err error) {
	e, err := entry.Parse(b)
	if err != nil {
		return 0, nil //nolint:nilerr // it is no entry, and commits to nothing
	}
	for _, f := range e.Files {
		p := mirrorstore.Part{Kind: mirrorstore.Body, Sum: f.Sum}
		there, err := s.log.HasBody(f.Sum)
		if err != nil {
			return read, err
		}
		if !there {
			absent, err := s.log.IsAbsent(mirrorstore.Absent{Index: index, Sum: f.Sum})
			if err != nil {
				return read, err
			}
			if absent {
				continue
			}
		}
		n, err := s.check(p)
		if read += n; err != nil {
			return read, err
		}
	}
	return read, nil
}
