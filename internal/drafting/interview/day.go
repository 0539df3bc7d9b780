package interview

import (
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ReadDeadline reads a date as a question of an interview does, for a form that is none. It returns
// the last day that the text may mean, or else what is wrong with the text.
func (c *City) ReadDeadline(l *words.Language, text string) (day string, problem words.Phrase) {
	date, err := declaration.ParseDate(c.parseDate(clean(text)))
	if err != nil {
		return "", (&Batch{city: c, l: l}).sayProblem(wrongDate, []string{text})
	}
	return date.Last().Format(time.DateOnly), nil
}
