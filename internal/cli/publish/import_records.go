package publish

import (
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
)

// This file asks what becomes of the published records that a file no longer bears out.

// settleRecords adds to c what --withdraw-missing says, and what a person does.
func (u *updating) settleRecords(a *app.App, im *importing, plan *tables.Plan, c *update.Choices) error {
	for _, r := range plan.Rows {
		if u.withdrawMissing && r.State == update.Missing && !c.Keep[r.Key] {
			c.Yes[r.Key] = true
		}
	}
	*c = plan.Followed(*c)
	if im.HasPerson {
		return u.askAboutRecords(a, plan, c)
	}
	return nil
}

func (u *updating) askAboutRecords(a *app.App, plan *tables.Plan, c *update.Choices) error {
	if plan.IsAdoption && plan.DiffersFromRecords() && u.keep == nil && u.withdraw == nil && !u.withdrawMissing {
		keeps, err := askUntilAnswered(a, "Keep the published records as they are? Answer n to publish the differences. [y/n] ")
		if err != nil || keeps {
			c.Keep = plan.KeepAll().Keep
			clear(c.Yes)
			return err
		}
	}
	if u.withdraw == nil && !u.withdrawMissing {
		if err := askMissing(a, plan, c); err != nil {
			return err
		}
	}

	var unsettled []string
	for _, row := range plan.Undecided(*c) {
		if row.Doubt == update.Unsettled {
			unsettled = append(unsettled, row.Key)
		}
	}
	if unsettled == nil {
		return nil
	}
	agrees, err := a.Agrees(term.Count(len(unsettled), "record has a value", "records have values") + " that the file no longer has. Do those still hold?")
	if agrees {
		c.Confirm = slices.Concat(c.Confirm, unsettled)
	}
	return err
}

func askUntilAnswered(a *app.App, question string) (bool, error) {
	for {
		line, err := prompt(a, question)
		if yes, isAnswer := yesOrNo(line); isAnswer || err != nil {
			return yes, err
		}
	}
}

// askMissing asks about each missing row that nobody has kept. Enter leaves it undecided.
func askMissing(a *app.App, plan *tables.Plan, c *update.Choices) (err error) {
	answer := ""
	for _, r := range plan.Rows {
		if r.State != update.Missing || r.IsKept || c.Keep[r.Key] || c.Yes[r.Key] {
			continue
		}
		if answer != "all" && answer != "none" {
			if answer, err = prompt(a, fmt.Sprintf("Withdraw %s? [y/N, or all, none] ", nameOfRow(r))); err != nil {
				return err
			}
		}

		switch yes, isAnswer := yesOrNo(answer); {
		case yes || answer == "all":
			c.Yes[r.Key] = true
		case isAnswer || answer == "none":
			c.Keep[r.Key] = true
		}
	}
	return nil
}
