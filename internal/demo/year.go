package demo

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// officeOpens is the time of day (UTC) at which the officers publish.
const officeOpens = 8 * time.Hour

func (d *demo) clockFile() string { return filepath.Join(d.opts.Dir, "clock") }

// openClock creates the clock and sets it to t.
func (d *demo) openClock(t time.Time) (err error) {
	if err = d.setClock(t); err == nil {
		d.now, err = app.OpenClock(d.clockFile())
	}
	return err
}

// setClock moves the clock of all nodes and commands to t.
func (d *demo) setClock(t time.Time) error {
	return app.SetClock(d.clockFile(), min(time.Until(t), 0).Truncate(time.Second))
}

// playYear publishes the story day by day, and leaves the clock at the real time.
func (d *demo) playYear(ctx context.Context) error {
	d.say("\nA year passes. The cities publish, and copy and cosign each other's logs:")
	for ago := storyDays; ago > 0; ago-- {
		if err := d.playDay(ctx, d.today.AddDate(0, 0, -ago)); err != nil {
			return err
		}
	}
	if err := app.SetClock(d.clockFile(), 0); err != nil {
		return err
	}
	for _, m := range d.members {
		if err := m.wake(); err != nil {
			return err
		}
	}
	return each(ctx, d.members, func(ctx context.Context, m *member) error {
		files, err := receiptsIn(m.declarations())
		if err != nil || len(files) == 0 {
			return err
		}
		return d.quiet(ctx, slices.Concat([]string{"receipt", "renew", "--node", m.url(), "--root", d.rootFile()}, files)...)
	})
}

// playDay publishes the files of one day. It returns once anchors cover them, because an entry's log time is that of
// the next anchor.
func (d *demo) playDay(ctx context.Context, midnight time.Time) error {
	date := midnight.Format(time.DateOnly)
	busy := slices.DeleteFunc(slices.Clone(d.members), func(m *member) bool { return len(m.files[date]) == 0 })
	if len(busy) == 0 {
		return nil
	}
	if err := d.setClock(midnight.Add(officeOpens)); err != nil {
		return err
	}
	err := each(ctx, busy, func(ctx context.Context, m *member) error {
		return d.quiet(ctx, slices.Concat([]string{"publish"}, m.files[date], d.asOfficer(m))...)
	})
	if err != nil {
		return err
	}
	var names []string
	for _, m := range busy {
		if err := d.waitAnchored(ctx, m); err != nil {
			return fmt.Errorf("%s on %s: %w", m.id, date, err)
		}
		names = append(names, m.name)
	}
	d.say("  %s  %s", date, strings.Join(names, ", "))
	return nil
}

// asOfficer returns the flags with which a member's officer publishes.
func (d *demo) asOfficer(m *member) []string {
	return []string{"--node", m.url(), "--trust", m.trust(), "--key", m.officer(), "--root", d.rootFile(), "--yes"}
}

// waitAnchored lets anchor intervals pass until a member's log ends with an anchor that covers all of it.
func (d *demo) waitAnchored(ctx context.Context, m *member) error {
	web, err := client.NewWeb(m.url()+"/log", client.HTTPOptions{Patient: true})
	if err != nil {
		return err
	}
	defer web.Close()
	var moved time.Time
	return until(ctx, "an anchor", func(ctx context.Context) (bool, error) {
		if ok, err := anchored(ctx, client.NewLogReader(web)); ok || err != nil {
			return ok, err
		}
		if time.Since(moved) < 200*time.Millisecond { // At this rate the wait times out before the story's day ends.
			return false, nil
		}
		moved = time.Now()
		if err := d.setClock(d.now().Add(d.anchorInterval())); err != nil {
			return false, err
		}
		return false, m.wake()
	})
}

// wake makes a member's node look at the clock. Its timers don't notice when the clock moves.
func (m *member) wake() error { return m.process.cmd.Process.Signal(syscall.SIGHUP) }

// anchored reports whether the last entry of a log is an anchor of all entries before it.
func anchored(ctx context.Context, log *client.LogReader) (bool, error) {
	note, err := log.Checkpoint(ctx)
	if err != nil {
		return false, err
	}
	head, err := checkpoint.Unverified(note)
	if err != nil || head.Size == 0 {
		return false, err
	}
	for last, err := range tile.NewTree(log, head.Size, head.Root).Entries(ctx, head.Size-1) {
		if err != nil || !entry.IsAnchor(last.Bytes) {
			return false, err
		}
		covered, err := checkpoint.Unverified(last.Bytes)
		return covered.Size == last.Index, err
	}
	return false, nil
}

// each calls do for all members at once, and returns the first error.
func each(ctx context.Context, members []*member, do func(context.Context, *member) error) error {
	g, ctx := errgroup.WithContext(ctx)
	for _, m := range members {
		g.Go(func() error {
			if err := do(ctx, m); err != nil {
				return fmt.Errorf("%s: %w", m.id, err)
			}
			return nil
		})
	}
	return g.Wait()
}
