package desk

import (
	"cmp"

	"github.com/cityproof/cityproof/internal/desk/frame"
)

// footOf returns the foot of a desk whose node somebody else runs: that of a pilot's town, or a served one.
func footOf(v *visit) (foot frame.Foot) {
	d := v.desk
	if v.Served != nil || v.Hosts() && !v.NeedsSetup() && v.Offline() == nil {
		foot, _ = d.foot.Get(v.R.Context(), d.opts.Now(), d.opts.Access.About)
	}
	foot.Operator = cmp.Or(d.opts.Access.OperatorName(), foot.Operator)
	return foot
}
