package alliance

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
)

// signingDays is the time that the root holders get by default to sign a new rule book.
const signingDays = 15

// newRules returns what root.json says about the book in a folder, or nil if folder is empty.
func newRules(ctx context.Context, a *app.App, folder, from string) (*root.Rules, error) {
	if folder == "" && from != "" {
		return nil, app.Usage(errors.New("--from is the first day of a new rule book"), "name its folder with --rules")
	}
	if folder == "" {
		return nil, nil
	}
	earliest := rulebook.AddDays(a.Now().UTC().Format(time.DateOnly), rulebook.NoticeDays)
	from = cmp.Or(from, rulebook.AddDays(earliest, signingDays))
	if _, err := time.Parse(time.DateOnly, from); err != nil || from < earliest {
		return nil, app.Usage(fmt.Errorf("--from %q is not a day at least %d days ahead", from, rulebook.NoticeDays), "the earliest is "+earliest+", if the holders sign today")
	}
	book, err := rulebook.Read(os.DirFS(folder))
	if err == nil {
		err = book.Check(ctx)
	}
	rules := &root.Rules{From: from + "T00:00:00Z"}
	if err == nil {
		rules.Changes, err = book.FormatChanges()
	}
	if err != nil {
		return nil, app.Refused(err, "root.json was not written; mend the book until cityproof rules check "+folder+" passes")
	}
	rules.Book, err = hex.DecodeString(book.Hash)
	return rules, err
}

func bookOf(v *root.Root) (*rulebook.Book, error) {
	return rulebook.ParseChanges(v.Terms.Rules.Changes, hex.EncodeToString(v.Terms.Rules.Book))
}

// checkRules keeps a holder from signing a rule book that does not work.
func checkRules(ctx context.Context, v *root.Root) error {
	if v.Terms.Rules == nil {
		return nil
	}
	book, err := bookOf(v)
	if err == nil {
		err = book.Check(ctx)
	}
	if err != nil {
		return app.Refused(fmt.Errorf("its rule book is faulty: %w", err), "nothing was signed; ask its author for a new version")
	}
	return nil
}

// rulesOf returns table rows about the rule book that a version brings.
func rulesOf(v *root.Root) [][]string {
	if v.Terms.Rules == nil {
		return nil
	}
	rows := [][]string{{"  + rule book", fmt.Sprintf("%x, from %.10s", v.Terms.Rules.Book, v.Terms.Rules.From)}}
	if book, err := bookOf(v); err == nil {
		changed := strings.Join(slices.Sorted(maps.Keys(book.Differences(rulebook.Shipped()))), ", ")
		rows = append(rows, []string{"", "differs from the shipped book in: " + cmp.Or(changed, "nothing")},
			[]string{"", "read it with: cityproof rules export FOLDER --version FILE"})
	}
	return rows
}
