package publish

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has the steps of an erasure. Each run of the command takes them all, and so finishes an earlier one.

// erasureRound is one search, with its order.
type erasureRound struct {
	found *erasure.Found
	// plan is nil if nothing is left to order.
	plan      *erasure.Proposal
	undecided []otherRecord
}

func (e *eraser) run(ctx context.Context, a *app.App, args []string) error {
	o, err := e.Open(ctx, a)
	if err != nil {
		return err
	}
	defer e.Close()
	search, err := e.nameAct(ctx, a, o, args)
	if err != nil {
		return err
	}
	if err := e.resume(ctx, a, o); err != nil {
		return err
	}

	traces := erasure.Traces{}
	round, err := e.orderAll(ctx, a, search, &traces)
	if round == nil || err != nil {
		return err
	}
	if e.begun == nil {
		return e.verdict(a, round.found, round.undecided, "nothing was erased")
	}

	a.Say("The erasure is in the log.")
	traces.Add(round.found, e.begun)
	e.sayFilesLeft(a, traces)
	verdict := e.verdict(a, round.found, round.undecided, "the rest is erased")
	if err := e.end(ctx, a, o, verdict); err != nil {
		return err
	}
	if staying := len(round.found.Staying); staying > 0 {
		a.Say("%s public, as listed above.", term.Count(staying, "value stays", "values stay"))
	}
	return verdict
}

// nameAct finds out which act the command line means, and returns its search.
func (e *eraser) nameAct(ctx context.Context, a *app.App, o *office.Office, args []string) (func() (*erasureRound, error), error) {
	if len(args) == 0 {
		column, err := o.Column(ctx, e.table, e.column)
		if err != nil {
			return nil, err
		}
		e.act = office.ColumnAct(e.dir, column.Table, column.Head)
		return func() (*erasureRound, error) { return e.orderColumn(ctx, a, o) }, nil
	}

	named, err := e.client.Link(ctx, args[0], e.revision)
	if err != nil {
		return nil, err
	}
	e.act = office.ErasureAct{Dir: e.dir, About: named.Statement.Subject.String()}
	return func() (*erasureRound, error) { return e.orderAbout(ctx, a, args[0]) }, nil
}

// resume sends what an earlier run has signed.
func (e *eraser) resume(ctx context.Context, a *app.App, o *office.Office) error {
	receipts, err := o.Resume(ctx, e.act)
	e.result.noteSent(receipts, err)
	if err != nil {
		return sayWaiting(a, printRefusal(a, receipts, office.AdviseTrust(err)))
	}

	e.begun, err = e.act.Begun()
	if e.begun != nil {
		a.Say("An earlier run has begun this erasure, and %s in the log.", term.Count(e.begun.Records(), "record of it is", "records of it are"))
	}
	if receipts.Files != nil {
		a.Say("Receipt %s", receipts.Files[0])
	}
	return err
}

func sayWaiting(a *app.App, err error) error {
	if errors.Is(err, client.ErrWaiting) {
		a.Say("Nothing is erased until a colleague has signed.")
	}
	return err
}

// orderAll searches and orders until nobody else has added to the log meanwhile. The stop list holds what comes
// later. It returns the last round, or nil if the command has nothing more to do.
func (e *eraser) orderAll(ctx context.Context, a *app.App, search func() (*erasureRound, error), traces *erasure.Traces) (*erasureRound, error) {
	for {
		head, _, err := e.client.HeadNow(ctx)
		if err != nil {
			return nil, err
		}
		round, err := search()
		if round == nil || round.plan == nil {
			return round, err
		}

		if err := e.carryOut(ctx, a, round); err != nil {
			return nil, err
		}
		traces.Join(round.plan.Traces)
		if !e.keeps && e.column == "" { // Nothing can be searched for any more.
			return round, nil
		}
		hasGained, err := e.begun.HasOthersSince(ctx, e.client, head.Size)
		if err != nil {
			return nil, app.Unknown(fmt.Errorf("reading what the log has gained meanwhile: %w", err), "run the same command again, which finishes the erasure")
		}
		if !hasGained {
			return round, nil
		}
	}
}

// carryOut says what an order costs, and publishes it.
func (e *eraser) carryOut(ctx context.Context, a *app.App, round *erasureRound) (err error) {
	plan := round.plan
	warnOfDuties(a, round.found.Book, plan)
	a.Say("%s", a.Fit(plan.LostProofs(words.English()).String()))
	e.sayWhoServes(a, plan)
	if plan.Stops != nil {
		a.Say("%s", a.Fit(words.English().Text("stop.notice")+" For that, use cityproof erase --forget "+e.act.About+"."))
	}

	if err := e.Publish(ctx, a, e.act.Source(plan.Erases, plan.Drafts...)); err != nil {
		return sayWaiting(a, err)
	}
	e.begun, err = e.act.Begun()
	return err
}

// end waits until the notices are final and the node's backup has followed. The act stays open if the search
// could not be finished, which verdict says.
func (e *eraser) end(ctx context.Context, a *app.App, o *office.Office, verdict error) error {
	begin := time.Now()
	isWitnessed := e.final || a.Profile().UsesAlliance(e.Root, e.Trust)
	if isWitnessed && e.begun.Receipts != nil { // Without them, the node's answer below still waits for the witnesses.
		if err := e.awaitWitnesses(ctx, a, e.begun.Receipts); err != nil {
			return app.Unknown(fmt.Errorf("%w: %w", office.ErrNotFinal, err),
				"ask the operator which witnesses are silent; then run the same command again, which finishes the erasure")
		}
	}

	wait := e.wait - time.Since(begin)
	if code, _ := app.Explain(verdict); verdict != nil && code == app.ExitUnknown {
		return o.AwaitErased(ctx, wait)
	}
	if err := o.End(ctx, e.act, wait); err != nil {
		return err
	}
	a.Say("The text has left the node, and its backup if it has one.")
	return nil
}
