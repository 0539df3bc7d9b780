package alliance

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/office/membership"
)

func submitAndSay(ctx context.Context, a *app.App, v *root.Root, file []byte) error {
	done, err := membership.Submit(ctx, a.Profile(), v, file)
	if err == nil {
		a.Say("The registry has it, as entry %d. It counts once the witnesses have signed,\nwhich takes a few seconds.", done.Index)
	}
	return err
}

// submitVersion sends a version of root.json to its registry and, unless that refuses it, to its
// witnesses. A registry that moves can enter nothing before they have it, and one that stays can't
// keep it back from them.
func submitVersion(ctx context.Context, a *app.App, name string, v *root.Root, file []byte) error {
	unentered := submitAndSay(ctx, a, v, file)
	if errors.As(unentered, new(*client.RefusedError)) {
		return unentered
	}
	taken := 0
	for isWitness, err := range remote.AskAll(ctx, &a.Nodes, client.NodesFor(v, v.Terms.Registry.URL), 5*time.Second, func(ctx context.Context, node *client.Web) (bool, error) {
		return v.IsWitnessAt(node.String()), client.PostRoot(ctx, node, v)
	}) {
		if isWitness && err == nil {
			taken++
		}
	}
	if unentered == nil {
		return nil
	}
	if taken == 0 {
		return app.Unknown(fmt.Errorf("%w; and no witness took it", unentered), "check that enough holders have signed "+name+", and that the witnesses' nodes run")
	}
	a.Say("%d of the %d witnesses have it. Waiting for the registry to enter it.", taken, len(v.Witnesses))
	in, err := awaitVersion(ctx, a, v)
	if err != nil || in.Root().Version < v.Version {
		return app.Unknown(unentered, "the registry's node enters it by itself once it runs; its /readyz says what it waits for")
	}
	a.Say("The registry has it, and the witnesses have signed.")
	return nil
}

// awaitVersion waits for a registry that a version's witnesses have signed.
func awaitVersion(ctx context.Context, a *app.App, v *root.Root) (*remote.Registry, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	in, err := a.Profile().AwaitRegistry(ctx, v, 1)
	for err != nil && ctx.Err() == nil { // The witnesses still show the former registry's head.
		time.Sleep(time.Second)
		in, err = a.Profile().AwaitRegistry(ctx, v, 1)
	}
	return in, err
}
