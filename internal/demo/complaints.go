package demo

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"syscall"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// The deployment that residents complain about.
const complainedCity, complainedAbout = "nl-kanaalstad", "sluisplein-cameras"

// complaints holds their texts by the story's day that lists them. The city must publish on that day. It answers the first four.
var complaints = map[string][]string{
	"2026-09-18": {
		"There is no sign at the bridge. I saw the cameras only when I stood under them.",
		"Het bord bij de sluis hangt achter een boom.",
		"The signs are in Dutch only.",
		"Op het bord staat niet wie de beelden bekijkt.",
	},
	"2026-10-09": {"The camera on the corner looks into our living room.", "I asked for the footage of myself and heard nothing."},
	"2026-11-13": {"Why do the cameras keep running during a demonstration?"},
}

// complain sends the complaints of the evening before a day, and waits until the log lists them.
func (d *demo) complain(ctx context.Context, m *member, midnight time.Time) error {
	texts := complaints[d.storyDay(midnight)]
	if m.id != complainedCity || texts == nil {
		return nil
	}
	evening := midnight.Add(-4 * time.Hour)
	if err := d.setClock(evening); err != nil {
		return err
	}
	node, err := d.app(io.Discard).Dial(ctx, app.Connection{Node: m.url(), Trust: m.trust()}, shorthand.Workspace{})
	if err != nil {
		return err
	}
	defer node.Close()
	record, err := node.Newest(ctx, complainedAbout, declaration.Deployment)
	if err != nil {
		return err
	}
	for i, text := range texts {
		file := filepath.Join(d.opts.Dir, fmt.Sprintf("%s-%d.ticket", evening.Format(time.DateOnly), i+1))
		err := d.quiet(ctx, "complaint", "send", m.id+"/"+record.Statement.Subject.String(), "--text", text, "--out", file, "--node", m.url(), "--trust", m.trust())
		if err != nil {
			return err
		}
	}
	if err := d.setClock(midnight.Add(time.Minute)); err != nil {
		return err
	}
	if err := m.process.cmd.Process.Signal(syscall.SIGHUP); err != nil { // as in passAnchorInterval
		return err
	}
	return d.until(ctx, "the list of complaints", func(ctx context.Context) (bool, error) { return listed(ctx, node, midnight.Add(-day)) })
}

// listed reports whether a log has the list of a day.
func listed(ctx context.Context, node *client.Client, date time.Time) (bool, error) {
	head, _, err := node.HeadNow(ctx)
	if err != nil {
		return false, err
	}
	log, err := node.Files()
	if err != nil {
		return false, err
	}
	for e, err := range tile.NewTree(log, head.Size, head.Root).Entries(ctx, 0) {
		if err != nil {
			return false, err
		}
		if list, err := ticket.ParseList(e.Bytes); err == nil && list.Day.Equal(date) {
			return true, nil
		}
	}
	return false, nil
}
