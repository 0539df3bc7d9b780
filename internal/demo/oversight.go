package demo

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
)

const secretariatID = "xx-secretariat"

// scoredDay is the day whose scorecard is published. A city is ranked only while its log shows signs of life, and the demo
// saves time by letting idle logs rest on all other past days.
const scoredDay = "2026-11-12"

// oversight holds the commands about findings, by the story's day. In args, CITY stands for the city, FINDING for the
// newest finding about it, and DISPUTE for its dispute of that. A demo without the city leaves the step out.
var oversight = map[string][]struct {
	by, city, args, text string
}{
	"2026-10-09": {
		{secretariatID, "za-port-amaryllis", "findings publish CITY --told 2026-09-20", ""},
		{"za-port-amaryllis", "za-port-amaryllis", "findings dispute FINDING", "The flood emergency has not been lifted."},
	},
	"2026-11-03": {
		{secretariatID, "ca-riviere-aux-pins", "findings publish CITY --told 2026-10-12", ""},
		{secretariatID, "om-mina-al-lulu", "findings publish CITY --told 2026-10-19", ""},
		{"ca-riviere-aux-pins", "ca-riviere-aux-pins", "findings dispute FINDING", "L'évaluation existe, sur papier."},
	},
	"2026-11-10": {
		{"om-mina-al-lulu", "om-mina-al-lulu", "findings dispute FINDING", "بدأت المراجعة ولم تنتهِ بعد."},
		{secretariatID, "ca-riviere-aux-pins", "findings answer DISPUTE", "The finding stands until the assessment is published."},
	},
	"2026-11-13": {
		{secretariatID, "nl-kanaalstad", "scores publish --as-of " + scoredDay, ""},
		{"nl-kanaalstad", "nl-kanaalstad", "scores publish --as-of " + scoredDay, ""},
		{secretariatID, "nl-kanaalstad", "findings check CITY --publish", ""},
	},
}

func (d *demo) member(id string) *member {
	if i := slices.IndexFunc(d.members, func(m *member) bool { return m.id == id }); i >= 0 {
		return d.members[i]
	}
	return nil
}

// oversee plays a day's findings, after the office hours in which the cities publish.
func (d *demo) oversee(ctx context.Context, midnight time.Time) error {
	afternoon := midnight.Add(officeOpens + 6*time.Hour)
	if d.storyDay(midnight) == scoredDay {
		return d.wakeAll(ctx, afternoon)
	}
	for _, step := range oversight[d.storyDay(midnight)] {
		m := d.member(step.by)
		if d.member(step.city) == nil {
			continue
		}
		afternoon = afternoon.Add(2 * pastAnchorInterval) // so that each step brings its anchor
		if err := d.setClock(afternoon); err != nil {
			return err
		}
		var args []string
		err := d.until(ctx, "the last step to show", func(ctx context.Context) (_ bool, err error) {
			args, err = d.fillIn(ctx, step.args, step.city)
			return !slices.Contains(args, "DISPUTE"), err
		})
		if err != nil {
			return err
		}
		if step.text != "" {
			args = append(args, "--text", step.text)
		}
		where := []string{"--dir", m.declarations(), "--workspace", filepath.Join(m.declarations(), "cityproof.yaml")}
		if err := d.publish(ctx, m, append(args, where...)); err != nil {
			return err
		}
		if err := d.waitAnchored(ctx, m); err != nil {
			return err
		}
	}
	return nil
}

// fillIn returns the arguments of a step.
func (d *demo) fillIn(ctx context.Context, args, city string) ([]string, error) {
	args = strings.ReplaceAll(shiftDates(args, d.today), "CITY", city)
	if !strings.Contains(args, "FINDING") && !strings.Contains(args, "DISPUTE") {
		return strings.Fields(args), nil
	}
	var out strings.Builder
	a := d.app(&out)
	a.Err = io.Discard
	cli.Main(ctx, a, []string{"findings", "list", "--json", "--city", city, "--root", d.rootFile()}) // Idle logs of others make it exit with 3.
	var found []struct {
		Finding  string
		Disputes []struct{ Notice string }
	}
	if err := json.Unmarshal([]byte(out.String()), &found); err != nil || len(found) == 0 {
		return nil, fmt.Errorf("looking for a finding about %s: %w", city, cmp.Or(err, errors.New("there is none")))
	}
	for _, dispute := range found[0].Disputes {
		args = strings.ReplaceAll(args, "DISPUTE", dispute.Notice)
	}
	return strings.Fields(strings.ReplaceAll(args, "FINDING", found[0].Finding)), nil
}

// wakeAll moves the clock, and waits until every log that has begun has a new anchor that is final.
func (d *demo) wakeAll(ctx context.Context, t time.Time) error {
	before := map[*member]uint64{}
	for _, m := range d.members {
		err := d.until(ctx, "the head of "+m.id, func(ctx context.Context) (_ bool, err error) {
			before[m], err = sizeAt(ctx, m.url()+"/log/checkpoint")
			return true, err
		})
		if err != nil {
			return err
		}
	}
	if err := d.setClock(t); err != nil {
		return err
	}
	return each(ctx, d.members, func(ctx context.Context, m *member) error {
		if before[m] == 0 {
			return nil
		}
		if err := m.process.cmd.Process.Signal(syscall.SIGHUP); err != nil { // as in passAnchorInterval
			return err
		}
		return d.until(ctx, "a sign of life", func(ctx context.Context) (bool, error) { return m.finalSize(ctx) > before[m], nil })
	})
}

// showRecount computes the published scorecard again.
func (d *demo) showRecount(ctx context.Context) error {
	if !d.fresh {
		return nil
	}
	d.say("\nA city doubts the secretariat's scores, and counts them again:")
	return d.run(ctx, 0, "scores", "--as-of", shiftDates(scoredDay, d.today), "--root", d.rootFile())
}
