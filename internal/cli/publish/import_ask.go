package publish

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has the one loop in which try and import put a table's questions to the person at the
// terminal. Enter leaves a question open.

// isWatched reports whether a person runs the command.
func (im *importing) isWatched(a *app.App) bool { return a.Terminal && !im.asJSON && !im.update.yes }

// isAttended reports whether that person is asked about more than how the file is read.
func (im *importing) isAttended(a *app.App) bool {
	return im.isWatched(a) && !im.update.dryRun && !im.byCity
}

// askAndPlan asks, and makes a plan, until the plan has all answers.
func (im *importing) askAndPlan(a *app.App, makePlan func() (*tables.Plan, error)) (*tables.Plan, error) {
	for {
		if err := im.Check(); err != nil {
			return nil, im.stop(a, err)
		}
		plan, err := makePlan()
		if err != nil {
			return nil, err
		}
		isOutdated, err := im.ask(a, plan, tables.Reading)
		if err != nil {
			return nil, err
		}
		if !isOutdated {
			im.noteNickname(a, plan)
			return plan, im.saveAnswers(a)
		}
		if _, err := im.ask(a, nil, tables.Reading); err != nil {
			return nil, err
		}
		if err := im.recognise(a); err != nil {
			return nil, err
		}
	}
}

// askAndDraft returns the drafts of an update. Only they show which technologies the ticked rows name.
func (im *importing) askAndDraft(a *app.App, plan *tables.Plan, c update.Choices) (*tables.Drafts, error) {
	out, err := plan.Drafts(tables.Choices{Choices: c})
	if err != nil || len(im.Unanswered(out.Uses)) == 0 {
		return out, err
	}
	isOutdated, err := im.ask(a, plan, tables.Technologies)
	if err != nil || !isOutdated {
		return out, err
	}
	if err := im.saveAnswers(a); err != nil {
		return nil, err
	}
	return plan.Drafts(tables.Choices{Choices: c})
}

// ask puts each open question from a topic on, once. It reports whether the answers have outdated the
// plan, which may be nil. It ends early if the next question needs a new plan.
func (im *importing) ask(a *app.App, plan *tables.Plan, from tables.Topic) (isOutdated bool, err error) {
	if !im.isWatched(a) || !im.HasPerson && len(im.Ambiguities()) == 0 {
		return false, nil
	}
	if im.wasAsked == nil {
		im.wasAsked = map[string]bool{}
	}
	mayChangeDrafts := false // and with them the technologies that they name
	for {
		all := im.Questions(words.English(), plan)
		q := im.next(all, from)
		if q == nil || q.Topic == tables.Technologies && mayChangeDrafts {
			return isOutdated, nil
		}
		im.wasAsked[q.ID] = true
		answers, err := im.put(a, q, all)
		if err != nil {
			return false, err
		}
		if answers == nil {
			continue
		}
		err = im.AnswerAll(answers)
		if err != nil && !im.HasColumns() {
			return false, unreadable(err)
		}
		if err != nil {
			a.Note("%s", a.Fit(term.Line(err.Error())))
			im.wasAsked[q.ID] = false
			continue
		}
		isOutdated, mayChangeDrafts = true, q.Topic != tables.Technologies
		im.showEffect(a, answers)
		if q.Ambiguity != nil { // A later answer may bring it back.
			im.wasAsked[q.ID] = false
		}
		if plan != nil && q.Topic <= tables.Naming {
			return true, nil
		}
	}
}

// next returns the first open question that was not asked, or nil. After an ambiguity that she has
// left open no draft is made, so nothing more is asked.
func (im *importing) next(all []*tables.Question, from tables.Topic) *tables.Question {
	if slices.ContainsFunc(all, func(q *tables.Question) bool { return q.Ambiguity != nil && im.wasAsked[q.ID] }) {
		return nil
	}
	for _, whole := range all {
		for _, q := range append([]*tables.Question{whole}, whole.Parts...) {
			if q.IsOpen && q.Topic >= from && !im.wasAsked[q.ID] && (im.HasPerson || q.Ambiguity != nil) {
				return q
			}
		}
	}
	return nil
}

// listName returns the nickname of a new list for which --as gives none. A script must name a new table itself.
func (im *importing) listName(records []publication.Published) string {
	if !im.GuessesPlaces && !im.HasCard() && !im.MayAdopt() {
		return ""
	}
	return im.ListName(records)
}

// noteNickname tells how a script names a new list that has got its nickname without --as.
func (im *importing) noteNickname(a *app.App, plan *tables.Plan) {
	if im.as == "" && plan.Nickname() != "" && plan.Known == 0 && !im.isTrial {
		a.Note("\n%s", a.Fit("The rows are the places of one system. A script that updates it needs --as "+plan.Nickname()+"."))
	}
}

// saveAnswers writes what was said at the terminal into the mapping.
func (im *importing) saveAnswers(a *app.App) error {
	if !im.IsAnswered || im.update.dryRun || im.HasCard() && im.mapping == "" { // The card gets them.
		return nil
	}
	file, isSaved, err := im.saveMapping()
	switch {
	case isSaved && err == nil:
		im.mapping = file // Later answers go there too.
	case err == nil:
		a.Note("warning: your answers are not saved, because %s is there already. Give it with --mapping, or remove it.", term.Line(file))
	case im.isTrial: // It works in a folder that can't be written, and says so.
		return nil
	}
	return err
}

// declared returns a reader of the city's published places. An import needs no node, so one that
// does not answer only gives a warning.
func (im *importing) declared(ctx context.Context, a *app.App, ws shorthand.Workspace) func() []mapping.Position {
	if cmp.Or(im.update.Node, ws.Node) == "" || im.byOthers || im.byCity || im.isTrial {
		return nil
	}
	return sync.OnceValue(func() []mapping.Position {
		if im.city != nil {
			return tables.Declared(im.city.Records, im.city.History.Attachment)
		}
		limited, cancel := context.WithTimeout(ctx, 30*time.Second)
		defer cancel()
		node, err := a.Dial(limited, im.update.Connection, ws)
		if err == nil {
			defer node.Close()
			var city *office.City
			if city, err = office.ReadCity(limited, node, nil); err == nil {
				return tables.Declared(city.Records, city.Attachment)
			}
		}
		a.Note("warning: the file's grid was not compared with the city's published places: %s", term.Line(err.Error()))
		return nil
	})
}
