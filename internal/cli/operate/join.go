package operate

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
)

// joinFlags holds the flags of init --join, and the root.json that the operator has confirmed.
type joinFlags struct {
	fingerprint  string
	yes, noStart bool

	root *root.Root
}

// errNotFounded means that a secretariat's node has no root.json yet, and waits for founders.
var errNotFounded = errors.New("the alliance is not founded yet")

// fetchRoot fetches root.json from the secretariat, which could invent one. So the operator must compare it with other cities.
func (j *joinFlags) fetchRoot(ctx context.Context, a *app.App, address string) error {
	web, err := a.Nodes.Web(address)
	if err != nil {
		return app.Usage(err, "give the secretariat's address, such as https://secretariat.example")
	}
	v, err := client.GetRoot(ctx, web, 0)
	if client.IsNotFound(err) {
		if _, err := web.Get(ctx, client.FoundingPath, 1<<10); err == nil {
			return errNotFounded
		}
	}
	if err != nil {
		return app.Unknown(err, "is this the address of the secretariat's node, and does it run?")
	}
	if err := v.Verify(); err != nil {
		return app.Refused(err, "do not use this root.json; ask a member of the alliance")
	}
	if j.fingerprint != "" && j.fingerprint != v.ID.String() {
		return app.Refused(fmt.Errorf("the secretariat's root.json, version %d, has another fingerprint", v.Version), "ask the other cities for that version's; if theirs is still another, tell them at once")
	}
	a.NotePilot(v)
	a.Say("The fingerprint of the root.json of %s is\n  %s", term.Line(v.Terms.Name), v.ID)
	question := "Ask two other cities for theirs, and not the secretariat. Is it the same?"
	if v.IsPilot() {
		question = "Ask its secretariat by telephone or in person. Is it the same?"
	}
	if err := a.Confirm(j.yes || j.fingerprint != "", question, "better give --fingerprint, because the node trusts this file in everything", "the file was not kept"); err != nil {
		return err
	}
	j.root = v
	return nil
}

// invite prints the invitation, and runs the node.
func (j *joinFlags) invite(ctx context.Context, a *app.App, file string) error {
	cfg, err := config.Load(file)
	if err != nil {
		return err
	}
	m := cfg.Members[0]
	if err := j.writeRoot(m.Root); err != nil {
		return err
	}
	if err := sayInvitation(a, cfg, m); err != nil {
		return err
	}
	if j.noStart {
		if j.root == nil {
			a.NoEffect("yes fingerprint", "the alliance is not founded yet, so there is no root.json to take")
		}
		a.Say("Start the node first: cityproof-node run --config %s", file)
		return nil
	}
	a.Say("The node runs now. To start it again: cityproof-node run --config %s", file)
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return runNode(ctx, a, cfg, "") })
	if isFounder := j.root == nil && len(cfg.Members) == 1; isFounder && (a.Terminal || j.yes || j.fingerprint != "") {
		g.Go(func() error { return j.awaitFounding(ctx, a, m) })
	}
	return g.Wait()
}

// awaitFounding asks the operator about root.json when the secretariat has one.
func (j *joinFlags) awaitFounding(ctx context.Context, a *app.App, m config.Member) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Second):
		}
		err := j.fetchRoot(ctx, a, m.Join)
		if err == nil {
			return j.writeRoot(m.Root)
		}
		if code, _ := app.Explain(err); code != app.ExitUnknown {
			return err
		}
	}
}

func (j *joinFlags) writeRoot(file string) error {
	if j.root == nil {
		return nil
	}
	b, err := j.root.Format()
	if err != nil {
		return err
	}
	return app.WriteFile(file, b)
}

func sayInvitation(a *app.App, cfg *config.Config, m config.Member) error {
	invitation, err := node.Invitation(cfg, m)
	if err == nil {
		a.Say("Give this invitation to the officer who asks to join, and to nobody else:\n\n    %s\n\nThey enter it at cityproof desk, or run cityproof join-request.", invitation)
	}
	return err
}
