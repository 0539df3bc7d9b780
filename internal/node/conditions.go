package node

import (
	"context"

	"github.com/cityproof/cityproof/internal/node/condition"
)

// keepConditions keeps the node's list until ctx ends.
func (n *node) keepConditions(ctx context.Context) {
	n.conditions.Run(ctx, condition.Options{Alarm: n.members.outbox.Alarm, Now: n.cfg.Now, Logger: n.opts.Logger})
}
