package desk

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file reads and writes the cards of the town's tables. Both need the key, so it has the page that asks
// for the passphrase where nothing is signed: see templates/unlock.html.

// unlockField is the button of that page.
const unlockField = "unlock"

// errLocked says that the folder lacks a card, and that the key is locked.
var errLocked = errors.New("only the key can read the town's decisions")

// unlockPage is the data of templates/unlock.html.
type unlockPage struct {
	Text    words.Phrase
	Signing *frame.Signing
}

// decision is a write of a card, which waits in the desk until the passphrase is typed.
type decision struct {
	write func(context.Context, *office.Office) error
	next  string // the address of the page that follows
}

// addDecisions gives a city its cards and its stop list. Without an open key the folder's copies count, and
// signing holds the drafts against the town's own.
func addDecisions(ctx context.Context, v *visit, s *sheet, city *tables.City) error {
	isLocked, keyErr := v.desk.locked()
	canSign := keyErr == nil && !v.Served.IsColleague()
	if canSign && !isLocked {
		err := v.inOffice(ctx, func(o *office.Office) (err error) {
			city.Stops = o.ExchangeStopList(ctx).List
			city.Cards, err = o.Tables(ctx)
			return err
		})
		if errors.Is(err, office.ErrNoCards) { // Rows for filings need none.
			return nil
		}
		return err
	}

	var err error
	city.Cards, err = v.desk.folder().Tables(v.CityID())
	if !canSign || s.wasUnlocked {
		return err
	}
	if err != nil {
		return errLocked
	}
	if accounts, err := city.Accounts(); accounts || err != nil {
		return err
	}
	return errLocked
}

// showUnlock asks for the passphrase, to read the town's cards or to write the desk's decision.
func (v *visit) showUnlock(status int) error {
	text, title := "table.unlock", "table.unlock.title"
	if v.desk.decision != nil {
		text, title = "table.decide", "table.decide.title"
	}

	signing := v.signing("")
	if signing != nil {
		signing.Wrong = status == http.StatusForbidden
	}
	return v.show(status, "unlock", v.Say(title), unlockPage{v.Say(text), signing})
}

// unlock takes the form of that page.
func (v *visit) unlock() error {
	s := currentSheet(v, "")
	switch {
	case v.desk.decision != nil:
		return v.writeDecision(v.desk.decision)
	case s == nil:
		return v.GoTo(v.Link("/bring"))
	}

	ctx := v.R.Context()
	err := v.inOffice(ctx, func(o *office.Office) error { // Both leave copies in the folder.
		o.ExchangeStopList(ctx)
		_, err := o.Tables(ctx)
		return err
	})
	switch {
	case errors.Is(err, signingkey.ErrPassphrase):
		return v.showUnlock(http.StatusForbidden)
	case err != nil && !errors.Is(err, office.ErrNoCards):
		v.Trouble = v.TroubleOf("start.failed", err)
		return v.showUnlock(http.StatusConflict)
	}

	s.wasUnlocked = true
	if s.state.IsSettled {
		return v.GoTo(v.Link("/update"))
	}
	return v.lead(s)
}

// canDecide reports whether whoever sits at the desk has a key with which to write a card.
func (v *visit) canDecide() bool {
	_, err := v.desk.locked()
	return err == nil && !v.Served.IsColleague()
}

// writeDecision makes a decision count, and leads on. If the key is locked, it first asks for the passphrase.
func (v *visit) writeDecision(d *decision) error {
	v.desk.decision = d
	err := v.inOffice(v.R.Context(), func(o *office.Office) error { return d.write(v.R.Context(), o) })
	switch {
	case errors.Is(err, signingkey.ErrPassphrase) && v.R.PostFormValue("passphrase") == "":
		return v.showUnlock(http.StatusOK)
	case errors.Is(err, signingkey.ErrPassphrase):
		return v.showUnlock(http.StatusForbidden)
	case err == nil:
		v.desk.decision = nil
		return v.GoTo(d.next)
	}

	if v.Trouble = v.tableTrouble(err); v.Trouble == nil {
		v.Trouble = v.TroubleOf("start.failed", err)
		return v.showUnlock(http.StatusConflict) // Its button tries again.
	}
	v.desk.decision = nil
	if s := v.desk.sheet; s != nil {
		return v.newColumnsPage(s).show(http.StatusConflict)
	}
	return err
}

// decline gives the town the noes of a run whose drafts are signed later, and leads to the next page.
func (v *visit) decline(run *update.Run, next string) error {
	if run.OnlyNoes() == nil || !v.canDecide() {
		return v.GoTo(next)
	}
	return v.writeDecision(&decision{next: next, write: func(ctx context.Context, o *office.Office) error { return o.Decline(ctx, run) }})
}

// declineDraft tells the town that a table's draft is only for filings, and leads to the next page. Without the
// key or the node, the table's next update in this folder does that.
func (f *file) declineDraft(next string) error {
	drafts := f.Batch.Drafts
	if !slices.ContainsFunc(drafts, namesRun) || !f.canDecide() || f.Offline() != nil {
		return f.GoTo(next)
	}
	return f.writeDecision(&decision{next: next, write: func(ctx context.Context, o *office.Office) error {
		if err := o.DeclineDrafts(ctx, drafts); !errors.Is(err, office.ErrNoCards) {
			return err
		}
		return nil
	}})
}

// tableTrouble words an error about a table's card. It returns nil for any other.
func (v *visit) tableTrouble(err error) *frame.Trouble {
	switch {
	case errors.Is(err, office.ErrOutdated), errors.Is(err, office.ErrTableExists), errors.Is(err, office.ErrCardChanged):
		return v.TroubleOf("update.outdated", err)
	case errors.Is(err, office.ErrTableWaits):
		return &frame.Trouble{Text: v.Say("update.pending")}
	}
	return nil
}
