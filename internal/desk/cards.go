package desk

import (
	"context"
	"errors"
	"net/http"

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

// showUnlock asks for the passphrase, to read the town's cards or to write the sheet's decision.
func (v *visit) showUnlock(status int, s *sheet) error {
	text, title := "table.unlock", "table.unlock.title"
	if s.decision != nil {
		text, title = "table.decide", "table.decide.title"
	}

	signing := v.signing("")
	if signing != nil {
		signing.Wrong = status == http.StatusForbidden
	}
	return v.show(status, "unlock", v.Say(title), unlockPage{v.Say(text), signing})
}

// unlock takes the form of that page.
func (v *visit) unlock(s *sheet) error {
	if s.decision != nil {
		return v.decide(s, s.decision)
	}

	ctx := v.R.Context()
	err := v.inOffice(ctx, func(o *office.Office) error { // Both leave copies in the folder.
		o.ExchangeStopList(ctx)
		_, err := o.Tables(ctx)
		return err
	})
	switch {
	case errors.Is(err, signingkey.ErrPassphrase):
		return v.showUnlock(http.StatusForbidden, s)
	case err != nil && !errors.Is(err, office.ErrNoCards):
		v.Trouble = v.TroubleOf("start.failed", err)
		return v.showUnlock(http.StatusConflict, s)
	}

	s.wasUnlocked = true
	return v.lead(s)
}

// decide gives the town a run that has nothing to sign, and leads to the differences that are left.
func (v *visit) decide(s *sheet, run *update.Run) error {
	s.decision = run
	err := v.inOffice(v.R.Context(), func(o *office.Office) error { return o.Decide(v.R.Context(), run) })
	switch {
	case errors.Is(err, signingkey.ErrPassphrase) && v.R.PostFormValue("passphrase") == "":
		return v.showUnlock(http.StatusOK, s)
	case errors.Is(err, signingkey.ErrPassphrase):
		return v.showUnlock(http.StatusForbidden, s)
	}

	s.decision = nil
	if err == nil {
		s.NoteDecided(run)
		return v.GoTo(v.Link("/update"))
	}
	if v.Trouble = v.tableTrouble(err); v.Trouble == nil {
		v.Trouble = v.TroubleOf("start.failed", err)
	}
	return v.newColumnsPage(s).show(http.StatusConflict)
}

// decline gives the town the rows that a run declines, if the key opens. Otherwise they go with the next signature.
func (v *visit) decline(run *update.Run) {
	if isLocked, err := v.desk.locked(); err != nil || isLocked && v.R.PostFormValue("passphrase") == "" {
		return
	}
	_ = v.inOffice(v.R.Context(), func(o *office.Office) error { return o.Decline(v.R.Context(), run) })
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
