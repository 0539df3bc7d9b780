package changes

import (
	"math/big"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// FieldUnknown stands for all changes of a revision whose earlier text could not be compared.
const FieldUnknown = "unknown"

const fieldTarget = "commitment.measure.target"

// DiffersForRules reports whether AsRuled may give a change of Explain another effect.
func (c Change) DiffersForRules() bool {
	return c.Stated || c.Field == fieldTarget && c.Effect == Strengthens || c.Field == FieldUnknown && c.Effect == NotCompared
}

// forReaders corrects two effects that the rule books must keep.
func (p place) forReaders(c Change) Effect {
	switch {
	case c.Field == FieldUnknown && c.Effect == Neutral:
		return NotCompared
	case c.Field == fieldTarget && isHarder(p.old.GetCommitment().GetMeasure(), p.new.GetCommitment().GetMeasure()):
		return Strengthens
	}
	return c.Effect
}

// isHarder reports whether a target lies further from the same baseline, in the same direction and unit.
func isHarder(was, now *declarationv1.Measure) bool {
	baseline, from, to := decimal(was.GetBaseline()), decimal(was.GetTarget()), decimal(now.GetTarget())
	if baseline == nil || from == nil || to == nil {
		return false
	}
	return was.GetBaseline() == now.GetBaseline() && proto.Equal(was.GetUnit(), now.GetUnit()) && from.Cmp(baseline)*to.Cmp(from) > 0
}

// decimal returns nil for any other text. A log can hold an exponent that would take for ever.
func decimal(text string) *big.Rat {
	const longest = 40
	if len(text) > longest || strings.Trim(text, "-.0123456789") != "" {
		return nil
	}
	n, _ := new(big.Rat).SetString(text)
	return n
}
