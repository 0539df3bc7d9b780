package desk

import (
	"context"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/finding"
)

// Patterns returns those of all routes.
func Patterns() []string {
	return slices.AppendSeq(slices.Collect(maps.Keys(routes())), maps.Keys(new(Desk).assets()))
}

// JudgeBy has the desk read the register through judge.
func (d *Desk) JudgeBy(judge func(context.Context, string, func(*finding.Register) error) error) {
	d.judge = judge
}
