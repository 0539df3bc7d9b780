package publish

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/office/tables"
)

// This file reads what the town has published and decided, and tells a script how to decide what its table's card leaves open.

// readCity reads the records, the cards and the stop list. A dry run takes the folder's copies of the last two,
// unless it is given a key or they don't account for the records.
func (im *importing) readCity(ctx context.Context, a *app.App) (err error) {
	u := &im.update
	report, end := a.Progress("reading the records")
	u.read, err = office.ReadCity(ctx, u.client, report)
	end()
	if err != nil {
		return office.AdviseTrust(err)
	}

	u.history = &watchedHistory{History: u.read.History}
	city := &tables.City{History: u.history, Records: u.read.Records}
	if u.key == nil {
		if err := u.openKeyIfNeeded(ctx, a, *city); err != nil {
			return err
		}
	}

	o := u.office(a)
	list := o.ExchangeStopList(ctx)
	if list.Unsure != nil { // Withdrawals may still go out, and Prepare refuses the rest.
		a.Warn(profile.Warning{Code: "stop_list", Text: list.Unsure.Error()})
	}
	city.Stops = list.List
	city.Cards, err = o.Tables(ctx)
	im.city = city
	return err
}

// openKeyIfNeeded opens the key for a dry run that is given one, or whose folder lacks a card.
func (u *updating) openKeyIfNeeded(ctx context.Context, a *app.App, city tables.City) (err error) {
	if u.keyFlags == (keyFlags{}) {
		if city.Cards, err = u.office(a).Tables(ctx); err == nil {
			if accounts, err := city.Accounts(); accounts || err != nil {
				return err
			}
		}
		a.Note("%s", a.Fit("This folder lacks some of what the town has decided about its tables, and only an officer's key can read that."))
	}
	u.key, err = openKey(a, u.keyFlags)
	return err
}

// watchedHistory notes that the node has failed to give an attachment, which is no fault of the table.
type watchedHistory struct {
	*office.History
	attachmentErr error
}

func (h *watchedHistory) Attachment(sum [sha256.Size]byte) ([]byte, error) {
	data, err := h.History.Attachment(sum)
	h.attachmentErr = cmp.Or(h.attachmentErr, err)
	return data, err
}

// copiesOfCards returns the folder's copies. They only suggest: the signature is held against the town's own.
func (im *importing) copiesOfCards() []*update.Card {
	if im.update.ws.City == "" || im.LacksWorkspace {
		return nil
	}
	cards, _ := im.update.home.Tables(im.update.ws.City)
	return cards
}

// recognise reads the file of an update by its table's card, if it has one.
func (im *importing) recognise(a *app.App) error {
	if im.city == nil {
		return nil
	}

	had := im.HasCard()
	if err := im.Recognise(*im.city); err != nil {
		return im.adviseUpdate(err)
	}
	if had || !im.HasCard() {
		return nil
	}

	text := fmt.Sprintf("This is the table %s, and it is read as the town has decided.", quoted(im.TableName(), 100))
	if im.IgnoresMapping {
		text += " " + term.Line(im.mapping) + " says something else, and is not used."
		im.mapping = ""
	}
	a.Note("%s", a.Fit(text))
	return nil
}

// adviseUpdate gives the error of a table's plan its way out.
func (im *importing) adviseUpdate(err error) error {
	const inPerson = "run this in a terminal without --yes, or bring the file to the desk"
	u := &im.update
	version, isVersion := errors.AsType[*tables.VersionError](err)
	switch {
	case u.history.attachmentErr != nil || u.read.Err() != nil:
		return err
	case isVersion:
		return app.Usage(err, im.versionHint(version))
	case errors.As(err, new(*tables.NewColumnsError)):
		return app.Usage(err, "nothing was published; "+inPerson+im.offerMapping("give each its meaning, or take it off the list undecided,"))
	case errors.Is(err, tables.ErrUnvouched):
		return app.Usage(err, "nothing was published. A later card may keep more rows and columns private, so confirm it in the folder that was used last, "+
			"which has the latest one. There, or here if that folder is lost, "+
			inPerson+im.offerMapping("check the columns and the rules"))
	case errors.Is(err, tables.ErrWhichSheet):
		return app.Usage(err, "nothing was published; write sheet: NAME into a mapping, and give that with --mapping")
	case errors.Is(err, tables.ErrWhichTable):
		return app.Usage(err, "nothing was published; write its name as table into a mapping, and give that with --mapping")
	case errors.Is(err, update.ErrMemory):
		return app.Usage(err, "restore "+term.Line(filepath.Join(filepath.Dir(u.workspaceFile()), update.MemoryFile))+" from a backup, or remove it: "+
			"the folder then forgets its rows for filings, and those that it has held back")
	case errors.Is(err, update.ErrUndivided):
		return app.Usage(err, "put the column back, or give its new header that meaning in a mapping; nothing was published")
	}
	return app.Usage(err, im.readingHint()+im.listsHint(im.city.Records))
}

func (im *importing) versionHint(e *tables.VersionError) string {
	file := term.Line(im.mapping)
	if slices.ContainsFunc(e.About, func(d mapping.Disagreement) bool { return d.HoldsBack }) {
		return fmt.Sprintf("nothing was published. The town's card would publish what this mapping keeps private, so ask whoever decided that. "+
			"To replace the card with this mapping, write this line into %s:\n  version: %d\nIf this is another table, name it there with table: NAME", file, e.Version)
	}

	follow := "leave --mapping out"
	if !im.isMappingNamed {
		follow = "remove " + file
	}
	return fmt.Sprintf("nothing was published. To follow the town's decisions, %s. To replace them with this mapping, write this line into %s:\n  version: %d\n"+
		"If this is another table, name it there with table: NAME", follow, file, e.Version)
}

// offerMapping saves what the table's card says, in a file that may replace it. It returns how to use that file,
// as the end of a hint, or "" if there is none.
func (im *importing) offerMapping(task string) string {
	if im.update.dryRun {
		return ""
	}

	file := fmt.Sprintf("%s-%d%s", baseName(im.file), im.CardVersion(), mapping.Suffix)
	if !exists(file) && app.WriteFile(file, im.NextMapping()) != nil {
		return ""
	}
	return fmt.Sprintf(". Or %s in %s, and give that with --mapping", task, term.Line(file))
}

// refuseUndecided stops a script whose table has no decision, and leaves it a mapping to answer in.
func (im *importing) refuseUndecided() error {
	file, _, err := im.saveMapping()
	return cmp.Or(err, office.Undecided(term.Line(im.file), term.Line(file)))
}

// decide gives the town a run that has nothing to sign. A person who has not seen the table's card yet is asked.
func (u *updating) decide(ctx context.Context, a *app.App, im *importing, run *update.Run) error {
	if im.HasPerson && im.NeedsReview() {
		const question = "The town's later updates of this table follow the columns above. Are they right?"
		if err := a.Confirm(false, question, "", "nothing was decided"); err != nil {
			return errors.Join(err, u.office(a).Decline(ctx, run))
		}
	}
	return u.office(a).Decide(ctx, run)
}
