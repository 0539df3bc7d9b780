package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// waysToCount are the values of --by.
var waysToCount = []string{"organisation", "organisation-kind", "region", "city", "status", "month", "effect", "field"}

// checkOrganisations refuses an organisation, a region or a kind that nobody has, which would
// otherwise look as if nothing had changed.
func (l *changeLister) checkOrganisations(ctx context.Context, v *index.View) error {
	for _, name := range l.Organisations {
		_, err := v.Organisation(ctx, name)
		if errors.Is(err, index.ErrNotFound) {
			return app.Usage(fmt.Errorf("no record names the organisation %q", name), "cityproof changes --by organisation lists those that have changes")
		}
		if err != nil {
			return err
		}
	}
	if len(l.Regions)+len(l.OrganisationKinds) == 0 {
		return nil
	}
	kinds, regions, err := v.Groups(ctx)
	if err != nil {
		return err
	}
	if err := checkAmong("region", l.Regions, regions); err != nil {
		return err
	}
	return checkAmong("kind", l.OrganisationKinds, kinds)
}

func checkAmong(what string, given, known []string) error {
	for _, value := range given {
		if slices.ContainsFunc(known, func(k string) bool { return strings.EqualFold(k, value) }) {
			continue
		}
		hint := "the " + what + "s are " + term.Line(strings.Join(known, ", "))
		if len(known) == 0 {
			hint = "none has a " + what + "; a file of organisations can give them one"
		}
		return app.Usage(fmt.Errorf("no organisation has the %s %q", what, value), hint)
	}
	return nil
}

// count prints how many changes have each value of --by. The empty value counts those that have none.
func (l *changeLister) count(ctx context.Context, a *app.App, v *index.View) error {
	by := strings.ReplaceAll(l.by, "_", "-")
	if !slices.Contains(waysToCount, by) {
		return app.Usage(fmt.Errorf("changes can't be counted by %q", l.by), "count them by "+strings.Join(waysToCount, ", "))
	}
	facets, err := v.ChangeFacets(ctx, l.ChangeQuery)
	if err != nil {
		return err
	}
	if err := v.AddPlaces(ctx, facets); err != nil {
		return err
	}
	counts, total := append([]index.Count{}, facets[strings.ReplaceAll(by, "-", "_")]...), 0
	if by == "month" {
		slices.SortFunc(counts, func(a, b index.Count) int { return strings.Compare(a.Value, b.Value) })
	}
	for _, c := range facets["effect"] {
		total += c.N
	}
	lacking := total
	for i, c := range counts {
		lacking -= c.N
		if by == "organisation" {
			o, err := v.Organisation(ctx, c.Value)
			if err != nil {
				return err
			}
			counts[i].Value = o.Name
		}
	}
	if lacking > 0 {
		counts = append(counts, index.Count{N: lacking})
	}
	if l.asJSON {
		return a.PrintResult(map[string]any{"as_of": v.Day, "total": total, "by": by, "counts": counts})
	}
	rows := [][]string{{"changes", by}}
	for _, c := range counts {
		if c.Value == "" {
			c.Value = "(none)"
		}
		rows = append(rows, []string{strconv.Itoa(c.N), term.Line(c.Value)})
	}
	term.Columns(a.Out, rows)
	sayTotal(a, total, total, "change", v.Day)
	return nil
}
