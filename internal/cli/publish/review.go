package publish

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file shows the review of a table's rows: in a terminal, and for a script in a file.

func (p *Publisher) flagConfirm(cmd *cobra.Command) {
	cmd.Flags().StringSliceVar(&p.confirmed, "confirm", nil, "`code` of a review that a person has read, or the key of a row that needs a yes of its own; may be repeated")
}

// hasTable reports whether --confirm may be about one of a source's drafts.
func hasTable(s *office.Source) bool {
	return s.Run != nil || slices.ContainsFunc(s.Drafts, func(d *draft.Draft) bool { return update.IsOfTable(d) || d.Files != nil })
}

// reviewPage is a review as text.
type reviewPage struct {
	review *update.Review
	width  int
	// isNumbered gives the rows that take a tick their numbers, in place of their keys.
	isNumbered bool
	unpaired   []update.Row // the records that a new row may continue
}

// numberedRows returns the rows that take a tick, in the order of their numbers.
func numberedRows(review *update.Review) []update.ReviewedRow {
	return slices.DeleteFunc(slices.Clone(review.Rows), func(row update.ReviewedRow) bool { return !row.HasTick })
}

func countsOf(review *update.Review) string {
	return fmt.Sprintf("%d new, %d changed, %d missing", review.Count(update.New), review.Count(update.Changed), review.Count(update.Missing))
}

func (p reviewPage) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "The review: %s.\n", countsOf(p.review))
	if p.review.IsCounted {
		b.WriteString("The file is public, and these are too many to show.\n")
	}

	number := 0
	for _, row := range p.review.Rows {
		if p.review.IsCounted && row.Doubt == "" {
			continue
		}
		lead := "[" + row.Key + "] "
		if row.HasTick {
			number++
		}
		if row.HasTick && p.isNumbered {
			lead = fmt.Sprintf("%3d  ", number)
		}
		fmt.Fprintf(&b, "\n%s\n", term.Hang(lead, titleOf(row), p.width))
		p.writeRow(&b, row, number)
	}
	return b.String()
}

func titleOf(row update.ReviewedRow) string {
	state := cmp.Or(string(row.State), "original text that its record lacks")
	switch {
	case row.IsBack:
		state = "comes back"
	case row.State == update.Missing && row.Follows:
		state = "missing, and withdrawn"
	case row.State == update.Missing && row.IsKept:
		state = "missing, and kept before"
	case row.State == update.Missing && row.Line > 0:
		state = "now private"
	}
	if row.IsList {
		return fmt.Sprintf("the list %s as a whole, once every row has its yes (%s)", nameOfRow(row.Row), state)
	}
	return fmt.Sprintf("%s%s (%s)", lineOf(row.Sheet, row.Line), nameOfRow(row.Row), state)
}

func (p reviewPage) writeRow(b *strings.Builder, row update.ReviewedRow, number int) {
	l := words.English()
	say := func(lead, text string) { b.WriteString(term.Hang("   "+lead+" ", term.Line(text), p.width) + "\n") }
	for _, why := range tables.SayWaiting(l, row) {
		say("!", typed(why))
	}
	for _, c := range row.Cells {
		if c.Old != nil {
			say("-", c.Label.String()+": "+c.Old.String())
		}
		if c.New != nil {
			say("+", c.Label.String()+": "+c.New.String())
		}
	}
	for _, c := range row.Margin {
		label, value := tables.SayMargin(l, c)
		say(" ", label.String()+" (private): "+value.String())
	}

	for _, line := range linesOf(row.Row) {
		if line[0].Effect != changes.Neutral {
			say(" ", string(line[0].Effect)+" "+sentenceOf(line))
		}
	}
	if row.Overrides {
		say(" ", "This replaces a value that somebody had entered by hand. To keep that: --keep "+row.Key)
	}
	if row.Translations {
		say(" ", "The translations of a changed text stay as they are. Check them.")
	}

	like, isAlike := update.MostAlike(row.Name, p.unpaired)
	if isAlike && row.State == update.New && p.isNumbered {
		say("?", fmt.Sprintf("If this is %s under another name, type %d=%s", nameOfRow(like), number, like.Key))
	}
}

// askForTicks asks which of some numbered rows are published. If rename is not nil, she may instead say which of
// them continue a record, and then pairs has those.
func askForTicks(a *app.App, rows []update.ReviewedRow, rename func(pairs ...string) error) (ticked []bool, pairs []string, _ error) {
	var isPlain []bool
	for _, row := range rows {
		isPlain = append(isPlain, row.IsPlain())
	}
	a.Say("%s", a.Fit("Which of these rows may be public? A new row without a tick stays private, and a changed one waits."))
	for {
		line, err := prompt(a, `Type numbers such as "1 3-5", "all" for those without a "!", or "none": `)
		if err != nil {
			return nil, nil, err
		}
		numbers := line
		if rename != nil {
			pairs, numbers, err = cutPairs(line, rows)
		}
		if err == nil && pairs != nil {
			err = rename(pairs...)
		}
		if err != nil {
			a.Note("%s", a.Fit("Nothing was taken from that line: "+term.Line(err.Error())+"."))
			continue
		}
		if ticked = parseTicks(cmp.Or(numbers, "none"), isPlain); ticked != nil {
			return ticked, pairs, nil
		}
	}
}

// tickerAt returns an office.Office.Tick for the terminal. It asks only if a row is marked, because she is asked before the signature.
func (p *Publisher) tickerAt(a *app.App) func(*office.Source, *update.Review) ([]string, error) {
	return func(_ *office.Source, review *update.Review) (keys []string, err error) {
		a.Say("%s", reviewPage{review: review, width: a.Width(), isNumbered: true})
		rows := numberedRows(review)
		ticked := make([]bool, len(rows))
		for i, row := range rows {
			ticked[i] = row.IsPlain() || slices.Contains(p.confirmed, row.Key)
		}
		if slices.Contains(ticked, false) {
			if ticked, _, err = askForTicks(a, rows, nil); err != nil {
				return nil, err
			}
		}

		for i, row := range rows {
			if ticked[i] {
				keys = append(keys, row.Key)
			}
		}
		return keys, nil
	}
}

// reviewJSON tells a program of a review that was written.
type reviewJSON struct {
	File string `json:"file"`
	Code string `json:"code"`
}

const reviewHelp = `A line with + would be published, and one with - would be taken back. What is marked (private) stays private.
A missing row is taken back only if it is withdrawn, as by --withdraw KEY.
If all that may be public, run the same command again with --confirm %s
That leaves out each row with a "!". To publish one of those too, add --confirm KEY with the key in its brackets.

`

// offerReview writes a script's review into the current folder, and returns the hint that says so.
func (p *Publisher) offerReview(name string, review *update.Review, into **reviewJSON) (string, error) {
	const width = 120
	file, code := name+workspace.ExtReview, review.Code()
	text := fmt.Sprintf(reviewHelp, code) + reviewPage{review: review, width: width}.String()
	if err := durable.WriteFile(file, []byte(text), 0o600); err != nil {
		return "", fmt.Errorf("writing the review: %w", err)
	}
	*into = &reviewJSON{file, code}
	return fmt.Sprintf("Have a person read %s (%s). Then run the same command with --confirm %s", term.Line(file), countsOf(review), code), nil
}

// whyUnconfirmed returns the cause for a script that lacks the code.
func (p *Publisher) whyUnconfirmed() error {
	if slices.ContainsFunc(p.confirmed, isCode) {
		return fmt.Errorf("%w: what --confirm gives is not the code of today's review", office.ErrUnreviewed)
	}
	return office.ErrUnreviewed
}

// removeReview deletes a review that is signed or outdated.
func (p *Publisher) removeReview(a *app.App, name string) {
	if err := os.Remove(name + workspace.ExtReview); err != nil && !errors.Is(err, fs.ErrNotExist) {
		a.Note("warning: the review has private cells, and could not be deleted: %s", term.Line(err.Error()))
	}
}

// reviewNameOf returns what the review of a plan's saved drafts is named after.
func reviewNameOf(plan *office.Plan) string {
	return strings.TrimSuffix(baseName(plan.ToSend()[0].File), ".drafts")
}

// stopForRows ends a script that lacks the code for its saved drafts.
func (p *Publisher) stopForRows(plan *office.Plan) error {
	into := new(*reviewJSON)
	if p.result != nil {
		into = &p.result.Review
	}
	hint, err := p.offerReview(reviewNameOf(plan), plan.Rows, into)
	return cmp.Or(err, app.Usage(p.whyUnconfirmed(), "nothing was published. "+hint+"\n"+office.PublicFileAdvice+", and nobody need read it"))
}

// leftOutError says how many marked rows a script's code has not signed, or returns nil.
func leftOutError(plan *office.Plan) error {
	n := 0
	for _, part := range plan.Parts {
		n += len(part.LeftOut)
	}
	if n == 0 || plan.Rows == nil {
		return nil
	}
	return app.Usage(fmt.Errorf("%s not published", term.Count(n, "marked row is", "marked rows are")),
		"each needs --confirm KEY beside the code. If the rest is published already, bring the table with cityproof import --update, or amend the record of a file of places")
}
