package desk

import (
	"maps"
	"slices"
)

// Patterns returns those of all routes.
func Patterns() []string {
	return slices.AppendSeq(slices.Collect(maps.Keys(routes())), maps.Keys(new(Desk).assets()))
}
