package demo

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// officeOpens is the time of day (UTC) at which the officers publish.
const officeOpens = 8 * time.Hour

// progressDays are the days before today that get a line of progress. Most of the story is in its last weeks.
var progressDays = []int{250, 150, 50, 20, 10, 4, 2}

// newMemberDays is how long rule book 2 gives a new member no rank.
const newMemberDays = 90

// pastAnchorInterval is longer than the year takes to play, so only logs that publish write anchors.
const pastAnchorInterval = 10 * time.Minute

// pastSettings keep the nodes idle between publications while the year is played.
func pastSettings() string {
	return fmt.Sprintf("anchor:\n  interval: %v\npeers:\n  allow_private: true\n  poll: 1m\n  gossip: 1m\n", pastAnchorInterval)
}

func (m *member) pastConfig() string { return filepath.Join(m.nodeDir(), "past.yaml") }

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
	return app.SetClock(d.clockFile(), time.Until(t).Truncate(time.Second))
}

// playYear starts the nodes in the past, admits the members, and publishes the story day by day.
func (d *demo) playYear(ctx context.Context) error {
	err := d.startAll(ctx, func(m *member) []string { return []string{"--config", m.pastConfig(), "--clock", d.clockFile()} })
	if err != nil {
		return err
	}
	defer func() { d.now = time.Now }()
	if err := d.admit(ctx); err != nil {
		return err
	}
	if err := d.waitAdmissionsDated(ctx); err != nil {
		return err
	}
	d.say("\nA year passes. The cities publish, and copy and cosign each other's logs:")
	for ago := storyDays; ago > 0; ago-- {
		midnight := d.today.AddDate(0, 0, -ago)
		if err := d.playDay(ctx, midnight); err != nil {
			return err
		}
		if ago == storyDays { // The first records are final.
			if err := d.openSite(ctx, "Playing their last year. You can watch it at"); err != nil {
				return err
			}
		}
		if err := d.oversee(ctx, midnight); err != nil {
			return fmt.Errorf("on %s: %w", midnight.Format(time.DateOnly), err)
		}
		if slices.Contains(progressDays, ago) {
			d.progress("  %3d days to go", ago)
		}
		// A silent log has no rank. The tour goes back a week, and a trend shows the end of each
		// month in which the members are no longer new.
		if ago == 7 || midnight.AddDate(0, 0, 1).Day() == 1 && storyDays-ago > newMemberDays {
			if err := d.wakeAll(ctx, midnight.Add(22*time.Hour)); err != nil {
				return err
			}
		}
	}
	return nil
}

// renewReceipts makes the year's receipts final, with heads of today.
func (d *demo) renewReceipts(ctx context.Context) error {
	return each(ctx, d.members, func(ctx context.Context, m *member) error {
		files, err := receiptsIn(m.declarations())
		if err != nil || len(files) == 0 {
			return err
		}
		return d.quiet(ctx, append([]string{"receipt", "renew", "--root", d.rootFile(), "--node", m.url(), "--wait", patience.String()}, files...)...)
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
	for _, m := range busy {
		if err := d.complain(ctx, m, midnight); err != nil {
			return fmt.Errorf("complaining to %s before %s: %w", m.id, date, err)
		}
	}
	if err := d.setClock(midnight.Add(officeOpens)); err != nil {
		return err
	}
	err := each(ctx, busy, func(ctx context.Context, m *member) error { return d.playFiles(ctx, m, m.files[date]) })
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

// playFiles publishes a member's declarations, and then carries out its erasures.
func (d *demo) playFiles(ctx context.Context, m *member, files []string) error {
	if declarations := slices.DeleteFunc(slices.Clone(files), isErasure); len(declarations) > 0 {
		if err := d.publish(ctx, m, append([]string{"publish"}, declarations...)); err != nil {
			return err
		}
	}
	for _, file := range files {
		if !isErasure(file) {
			continue
		}
		args, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		erase := []string{"erase", "--dir", m.declarations(), "--workspace", filepath.Join(m.declarations(), "cityproof.yaml")}
		if err := d.publish(ctx, m, append(erase, strings.Split(strings.TrimSpace(string(args)), "\n")...)); err != nil {
			return err
		}
	}
	return nil
}

func isErasure(file string) bool { return filepath.Ext(file) == ".erase" }

// asOfficer returns the flags with which a member's officer publishes.
func (d *demo) asOfficer(m *member) []string {
	return []string{"--node", m.url(), "--trust", m.trust(), "--key", m.officer(), "--root", d.rootFile(), "--yes"}
}

// waitAnchored waits until a member's log ends with an anchor that covers all of it. The day's first batch brings an
// anchor by itself. For later batches it lets an anchor interval pass.
func (d *demo) waitAnchored(ctx context.Context, m *member) error {
	var nodes remote.Nodes
	defer nodes.Close()
	var movedAt uint64 // the log's size when the clock was last moved
	return d.until(ctx, "an anchor", func(ctx context.Context) (bool, error) {
		log, note, err := client.LogAt(ctx, nodes.Open, m.url(), m.origin())
		if err != nil {
			return false, err
		}
		head, err := checkpoint.Unverified(note)
		if err != nil {
			return false, err
		}
		if ok, err := anchored(ctx, log, head); ok || err != nil {
			return ok, err
		}
		if movedAt == head.Size || m.finalSize(ctx) < head.Size {
			return false, nil
		}
		movedAt = head.Size
		return false, d.passAnchorInterval(m)
	})
}

// waitAdmissionsDated waits until an anchor of the registry covers all admissions. Otherwise they would get the date of a
// later day, and the rules would count each city's grace periods from then.
func (d *demo) waitAdmissionsDated(ctx context.Context) error {
	a := d.app(io.Discard)
	var movedAt uint64 // as in waitAnchored
	return d.until(ctx, "the registry's anchor", func(ctx context.Context) (bool, error) {
		r, err := a.Profile().ReadRegistry(ctx, d.rootFile())
		if err != nil {
			return false, err
		}
		admitted := r.Statuses(d.members[len(d.members)-1].id)
		if len(admitted) == 0 {
			return false, nil
		}
		clock := r.Clock()
		if _, ok := clock.Of(admitted[0].Index); ok || movedAt == r.Size() {
			return ok, nil
		}
		movedAt = r.Size()
		return false, d.passAnchorInterval(d.members[0])
	})
}

// passAnchorInterval moves the clock so that an anchor is due, and tells a member's node.
func (d *demo) passAnchorInterval(m *member) error {
	if err := d.setClock(d.now().Add(pastAnchorInterval)); err != nil {
		return err
	}
	return m.process.cmd.Process.Signal(syscall.SIGHUP) // The node's timers don't notice that the clock moved.
}

// anchored reports whether the last entry of a log is an anchor of all entries before it.
func anchored(ctx context.Context, log tile.Log, head checkpoint.Checkpoint) (bool, error) {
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
