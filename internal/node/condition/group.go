package condition

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// maxNamed is how many subjects a heading names.
const maxNamed = 10

// Group is the conditions that have one name and one text.
type Group struct {
	Name     Name
	Subjects []string
	Text     string
	Since    time.Time // of the oldest
}

// Groups joins conditions, and keeps their order.
func Groups(all []Condition) (groups []Group) {
	for _, c := range all {
		i := slices.IndexFunc(groups, func(g Group) bool { return g.Name == c.Name && g.Text == c.Text })
		if i < 0 {
			i = len(groups)
			groups = append(groups, Group{Name: c.Name, Text: c.Text, Since: c.Since})
		}
		g := &groups[i]
		if c.Subject != "" {
			g.Subjects = append(g.Subjects, c.Subject)
		}
		if c.Since.Before(g.Since) {
			g.Since = c.Since
		}
	}
	return groups
}

// Heading says what is wrong, with whom, and since when.
func (g Group) Heading() string {
	title := g.Name.Title()
	if len(g.Subjects) > 0 {
		title += " (" + Some(g.Subjects) + ")"
	}
	return fmt.Sprintf("%s: %s, since %s", g.Name, title, Time(g.Since))
}

// Some names the first few of a list, and counts the rest.
func Some(names []string) string {
	if len(names) <= maxNamed {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:maxNamed], ", "), len(names)-maxNamed)
}
