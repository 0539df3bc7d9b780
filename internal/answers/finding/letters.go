package finding

import (
	"bytes"
	"context"
	"encoding/csv"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Failures counts what a letter about a rule, or without one about all that is overdue, would tell a member.
func Failures(a *rulebook.Account, rule string) int {
	if rule == "" {
		return a.Overdue
	}
	t := a.Tally(rule)
	return t.Checks - t.Met
}

// Letters returns today's letter to each city that has Failures. It leaves out one whose log has a gap, because the
// missing records may settle the matter. by and rule are as in a Case.
func (r *Register) Letters(ctx context.Context, by, rule string) (out []*Letter, _ error) {
	report, err := r.Judge.Report(ctx, "", 0)
	if err != nil {
		return nil, err
	}
	gaps := r.Logs.GapsByCity()
	for _, a := range report.Accounts {
		if a.Secretariat || a.City == by || Failures(a, rule) == 0 || gaps[a.City] != nil || gaps[""] != nil {
			continue
		}
		l, err := r.Letter(ctx, &Case{Index: r.Index, Judge: r.Judge, By: by, City: a.City, Rule: rule}, nil)
		if err != nil {
			return nil, err
		}
		if l != nil {
			out = append(out, l)
		}
	}
	return out, nil
}

// Address returns the mailboxes that the letter goes to, or "".
func (l *Letter) Address() string { return strings.Join(l.Mail, ", ") }

// Unaddressed returns the letters that have no address.
func Unaddressed(letters []*Letter) []*Letter {
	return slices.DeleteFunc(slices.Clone(letters), func(l *Letter) bool { return len(l.Mail) > 0 })
}

// Body returns the letter's text.
func (l *Letter) Body() string { return strings.Join(l.Lines, "\n") }

// Copy returns the content of its LetterFile.
func (l *Letter) Copy() []byte { return []byte(l.Subject + "\n\n" + l.Body() + "\n") }

// MailMerge returns a CSV file with one row for each letter.
func MailMerge(letters []*Letter) ([]byte, error) {
	rows := [][]string{{"city", "name", "contact", "subject", "text", "language"}}
	for _, l := range letters {
		rows = append(rows, []string{l.City, words.Cell(l.To), words.Cell(l.Address()), words.Cell(l.Subject), l.Body(), l.Language.Tag()})
	}
	file := bytes.NewBufferString("\ufeff") // Without it, Excel takes the text for another encoding.
	err := csv.NewWriter(file).WriteAll(rows)
	return file.Bytes(), err
}
