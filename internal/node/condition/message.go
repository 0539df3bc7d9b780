package condition

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"
)

// maxGroups is how many different texts a message gives under each of its headings.
const maxGroups = 10

// message puts news into words. It names its time, because a mail server may hold it for days.
func (n news) message(now time.Time, howToLook string) (subject, text string) {
	var titles, parts []string
	for _, part := range []struct {
		prefix, heading string
		all             []Condition
	}{{"", "NEW", n.begun}, {"still: ", "STILL", n.lasting}, {"over: ", "OVER", n.ended}} {
		groups := Groups(part.all)
		for i, g := range groups {
			if title := part.prefix + g.Name.Title(); !slices.Contains(titles, title) {
				titles = append(titles, title)
			}
			if i < maxGroups {
				parts = append(parts, strings.TrimSpace(fmt.Sprintf("%s %s.\n%s", part.heading, g.Heading(), g.Text)))
			}
		}
		if more := len(groups) - maxGroups; more > 0 {
			parts = append(parts, fmt.Sprintf("%s: %d more.", part.heading, more))
		}
	}
	subject = "Cityproof: " + titles[0]
	if len(titles) > 1 {
		subject += fmt.Sprintf(" (and %d more)", len(titles)-1)
	}
	return subject, fmt.Sprintf("%s\n\nThat was so at %s. To see what holds now:%s\n", strings.Join(parts, "\n\n"), Time(now), howToLook)
}

func (n news) log(ctx context.Context, logger *slog.Logger) {
	for _, g := range Groups(slices.Concat(n.begun, n.lasting)) {
		level := slog.LevelError
		if g.Name.kind().patience > 0 { // It may yet pass by itself.
			level = slog.LevelWarn
		}
		logger.LogAttrs(ctx, level, "a condition holds", slog.String("what", g.Heading()), slog.String("advice", g.Text))
	}
	for _, g := range Groups(n.ended) {
		logger.Info("a condition has ended", slog.String("what", g.Heading()))
	}
}
