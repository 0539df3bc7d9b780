package desk

import (
	"errors"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// isUnchecked reports whether err says that the node's answers can't be checked.
func isUnchecked(err error) bool {
	return errors.As(err, new(*connect.UncheckedError)) || errors.As(err, new(*client.UnverifiedError))
}

// WhyOffline returns the message that says why the node could not be read. The same id with ".help"
// says what to do.
func (v *visit) WhyOffline() string {
	err := v.Offline()
	if v.desk.known.stale && isUnchecked(err) {
		return "start.unchecked"
	}
	if obstacle := client.ObstacleOf(err); obstacle != "" {
		return "network." + string(obstacle)
	}
	if refusal, ok := errors.AsType[*client.NodeError](err); isUnchecked(err) || ok && refusal.Refusal != client.Unavailable {
		return "desk.error.unchecked"
	}
	return "desk.error.offline"
}

// unsent is TroubleOf for an error of sending. If the answer could not be checked, the change may
// be in the log, so the message id would be wrong.
func (v *visit) unsent(id string, err error) *frame.Trouble {
	if !isUnchecked(err) {
		return v.TroubleOf(id, err)
	}
	id = "desk.error.unchecked.sent"
	if d := v.desk; d.opts.Access.Outdated(nil, true) {
		id, d.known.stale = "start.unchecked.sent", true
	}
	t := v.TroubleOf(id, err)
	t.Unchecked = true
	return t
}
