package publish

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

// askReadings asks where two readings fit. It ends at the first question that gets no fitting answer.
func (im *importing) askReadings(a *app.App) error {
	for a.Terminal && !im.asJSON && !im.update.yes && len(im.In.Questions) > 0 {
		q, m := im.In.Questions[0], im.In.Mapping
		a.Note("%s", a.Fit("The file does not settle this: "+term.Line(q.String())+"."))
		for i, r := range q.Readings {
			a.Note("  %d  %s", i+1, term.Line(r.Value))
		}
		line, err := a.Ask(a.Err, "Type your answer or its number, or press Enter to answer in a file: ")
		if err != nil {
			return err
		}
		answer := answerTo(q, line)
		if answer == "" {
			break
		}
		m.Answer(q, answer)
		if err := im.OpenWith(m, im.isMappingNamed); err != nil {
			return unreadable(err)
		}
		im.isAnswered = true
	}
	return nil
}

// ask puts the table's questions to the person at the terminal, and saves the answers in the mapping.
func (im *importing) ask(a *app.App) error {
	if err := im.askReadings(a); err != nil {
		return err
	}
	if !im.isAttended(a) && !im.asJSON && !im.update.isOn && im.In.Check() == nil {
		printAssumed(a, assumption.About(im.In))
	}
	if !im.asJSON && (!im.isAttended(a) || len(im.In.Questions) > 0) {
		im.showDoubts(a)
	}
	if im.isAttended(a) && len(im.In.Questions) == 0 {
		if err := im.askName(a); err != nil {
			return err
		}
		if err := im.askUnsettled(a); err != nil {
			return err
		}
	}
	if im.isAttended(a) && !im.update.isOn && im.In.Check() == nil { // An update first looks for new rows.
		_, _ = im.Plan(tables.City{}) // It drops the answers that were about another table. The import reports its error.
		if err := im.askRows(a); err != nil {
			return err
		}
		if err := im.askColumns(a); err != nil {
			return err
		}
		if err := im.askSystems(a); err != nil {
			return err
		}
	}
	return im.saveAnswers(a)
}

// askName asks for the one column without which a table in an unknown language gives no draft.
func (im *importing) askName(a *app.App) error {
	if !errors.Is(im.In.Check(), importer.ErrNoKnownColumn) {
		return nil
	}
	m, columns := im.In.Mapping, im.In.Table.Columns
	a.Note("Which column has the name of each row?")
	for i, c := range columns {
		a.Note("%3d  %s: %s", i+1, quoted(c.Head, 40), term.Clip(term.Line(im.In.Example(i)), 40))
	}
	a.Note("%s", a.Fit(`If each column is one system, press Enter, write "turned: yes" into the mapping, and remove its columns.`))
	line, err := prompt(a, "Type its number, or press Enter to give all columns their meanings in a file: ")
	if err != nil {
		return err
	}
	n, _ := strconv.Atoi(line)
	if n < 1 || n > len(columns) {
		return nil
	}
	im.Edits[columns[n-1].Head] = mapping.Name
	if m.Rows == mapping.Places {
		im.Edits[columns[n-1].Head] = mapping.Label
	}
	tables.Give(m, im.Edits)
	im.Guess(m)
	im.isAnswered = true
	return nil
}

// saveAnswers writes what was said at the terminal into the mapping.
func (im *importing) saveAnswers(a *app.App) error {
	if !im.isAnswered || im.update.dryRun {
		return nil
	}
	file, isSaved, err := im.saveMapping()
	if isSaved {
		im.mapping = file // Later answers go there too.
	}
	if err == nil && !isSaved {
		a.Note("warning: your answers are not saved, because %s is there already. Give it with --mapping, or remove it.", term.Line(file))
	}
	return err
}

// answerTo returns the reading that a typed line names, or "".
func answerTo(q mapping.Question, line string) string {
	for i, r := range q.Readings {
		if line == strconv.Itoa(i+1) {
			return r.Value
		}
	}
	if system, err := coordinates.Lookup(line); err == nil && q.Setting == mapping.Coordinates {
		return system.Code
	}
	if tables.HasReading(q, line) {
		return line
	}
	return ""
}

// declared returns a reader of the city's published places. An import needs no node, so one that
// does not answer only gives a warning.
func (im *importing) declared(ctx context.Context, a *app.App, ws shorthand.Workspace) func() []mapping.Position {
	if cmp.Or(im.update.Node, ws.Node) == "" || im.byOthers || im.byCity || im.isTrial {
		return nil
	}
	return sync.OnceValue(func() []mapping.Position {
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
