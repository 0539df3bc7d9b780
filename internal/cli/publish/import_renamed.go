package publish

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
)

// This file lets a person or a script say that a new row is a published record under another name.

// renameByFlag returns the plan in which the rows of --same continue their records.
func (u *updating) renameByFlag(im *importing, plan *tables.Plan) (*tables.Plan, error) {
	if u.same == nil {
		return plan, nil
	}
	if err := plan.Rename(u.same...); err != nil {
		return nil, app.Usage(fmt.Errorf("--same: %w", err), "--dry-run without --same shows the keys of the new rows, and the records that no row has")
	}
	return im.planUpdate()
}

// printRenamable tells a script's author which new rows may be records under another name.
func printRenamable(a *app.App, r *update.Result) {
	unpaired := r.Unpaired()
	var lines []string
	for _, row := range r.Rows {
		if row.State != update.New || unpaired == nil {
			continue
		}
		line := "[" + row.Key + "] " + nameOfRow(row)
		if like, ok := update.MostAlike(row.Name, unpaired); ok {
			lines = append(lines, line+", perhaps "+like.Key+" "+nameOfRow(like))
		} else if r.Count(update.Missing) > 0 {
			lines = append(lines, line)
		}
	}
	if lines == nil {
		return
	}
	title := fmt.Sprintf("If a new row is a published record under another name, give --same KEY=RECORD to keep its number and history (%d):", len(lines))
	a.Say("\n%s", term.Hang("", title, a.Width()))
	printSome(a, lines, "--json")
}

// printUnpaired lists the records that a waiting row may continue.
func printUnpaired(a *app.App, unpaired []update.Row) {
	a.Say("\n%s", a.Fit(fmt.Sprintf(`No row has these published records. If row 1 is the first of them under another name, type "1=%s":`, unpaired[0].Key)))
	var lines []string
	for _, r := range unpaired {
		lines = append(lines, r.Key+"  "+nameOfRow(r))
	}
	printSome(a, lines, "cityproof search")
}

// printSome prints the first lines of a list, and says where the others are.
func printSome(a *app.App, lines []string, rest string) {
	for _, line := range lines[:min(len(lines), shownRows)] {
		a.Say("%s", term.Hang("  ", line, a.Width()))
	}
	if more := len(lines) - shownRows; more > 0 {
		a.Say("  … and %d more (%s)", more, rest)
	}
}

// cutPairs takes the items such as "3=dep/7" out of a typed line, and returns them with the keys of
// their rows in place of the numbers.
func cutPairs(line string, rows []update.ReviewedRow) (pairs []string, rest string, _ error) {
	line = strings.NewReplacer(" = ", "=", " =", "=", "= ", "=", ",", " ").Replace(line)
	var others []string
	for item := range strings.FieldsSeq(line) {
		number, subject, isPair := strings.Cut(item, "=")
		if !isPair {
			others = append(others, item)
			continue
		}
		n, _ := strconv.Atoi(number) // What is no number gives 0, which is refused.
		if n < 1 || n > len(rows) {
			return nil, "", fmt.Errorf("%q is not the number of a row in the list", number)
		}
		pairs = append(pairs, rows[n-1].Key+"="+subject)
	}
	return pairs, strings.Join(others, " "), nil
}
