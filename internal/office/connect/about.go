package connect

import (
	"cmp"
	"context"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// OperatorName returns the name of her pilot's operator in the root.json that she trusts, or "".
func (o *Officer) OperatorName() string { return o.knownRoot().OperatorName() }

// About asks her node what it says of itself. Nothing in the answer is verified.
func (o *Officer) About(ctx context.Context) (client.About, error) {
	node, err := o.user.Nodes.Web(cmp.Or(o.opts.Node, o.ws.Node))
	if err != nil {
		return client.About{}, err
	}
	return client.GetAbout(ctx, node)
}
