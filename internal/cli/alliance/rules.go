package alliance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/rootsummary"
)

// signingDays is the time that the root holders get by default to sign a new rule book.
const signingDays = 15

// newRules returns what a later root.json says about the book that the flags name, or nil.
func newRules(ctx context.Context, a *app.App, v *version) (*root.Rules, error) {
	folder, from := v.rules, v.from
	switch named := folder != "" || v.book != 0; {
	case folder != "" && v.book != 0:
		return nil, app.Usage(errors.New("--book and --rules each name a rule book"), "give only one of them")
	case !named && from != "":
		return nil, app.Usage(errors.New("--from is the first day of a new rule book"), "name its folder with --rules, or its number with --book")
	case !named:
		return nil, nil
	}
	earliest := rulebook.AddDays(a.Now().UTC().Format(time.DateOnly), rulebook.NoticeDays)
	from = cmp.Or(from, rulebook.AddDays(earliest, signingDays))
	if _, err := time.Parse(time.DateOnly, from); err != nil || from < earliest {
		return nil, app.Usage(fmt.Errorf("--from %q is not a day at least %d days ahead", from, rulebook.NoticeDays), "the earliest is "+earliest+", if the holders sign today")
	}
	if folder == "" {
		book, err := rulebook.Numbered(v.book)
		if err != nil {
			return nil, app.Usage(err, "give --book 1, 2 or 3")
		}
		return book.Terms(from)
	}
	book, err := rulebook.Read(os.DirFS(folder))
	if err == nil {
		err = book.Check(ctx)
	}
	var rules *root.Rules
	if err == nil {
		rules, err = book.Terms(from)
	}
	if err != nil {
		return nil, app.Refused(err, "root.json was not written; mend the book until cityproof rules check "+folder+" passes")
	}
	return rules, nil
}

// checkRules keeps a holder from signing a rule book that does not work.
func checkRules(ctx context.Context, v *root.Root) error {
	if v.Terms.Rules == nil {
		return nil
	}
	book, err := rootsummary.BookOf(v)
	if err == nil && book.Number() == 0 { // The program's own books were checked before its release.
		err = book.Check(ctx)
	}
	if err != nil {
		return app.Refused(fmt.Errorf("its rule book is faulty: %w", err), "nothing was signed; ask its author for a new version")
	}
	return nil
}
