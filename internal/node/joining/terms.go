package joining

import (
	"context"
	"errors"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/config"
)

// dutiesLimit bounds the run of a rule book for one invitation.
const dutiesLimit = 5 * time.Second

// StatedTerms returns what a node's configuration says to a city that joins. A town of a pilot has
// the pilot's licence and terms unless it has its own, as on its pages.
func StatedTerms(cfg *config.Config, m config.Member) client.JoiningTerms {
	links := cfg.LinksOf(m)
	return client.JoiningTerms{Licence: links.Licence, Operator: links.Terms, Language: m.Remind.Language}
}

// Duties returns those with a period that a city takes on by joining now. It reads the book from the
// registry, because the index of a new node may not have it yet.
func Duties(ctx context.Context, members *roster.Roster, now time.Time) ([]client.JoiningDuty, error) {
	if members.Root() == nil {
		return nil, errors.New("the registry is not read yet")
	}
	day := now.UTC().Format(time.DateOnly)
	book, err := rulebook.InForce(index.RuleBooksOf(members), day)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, dutiesLimit)
	defer cancel()
	timed, err := book.TimedDuties(ctx, day)
	var duties []client.JoiningDuty
	for _, t := range timed {
		duties = append(duties, client.JoiningDuty{Rule: t.ID, Sentence: t.Sentence, Days: t.Days})
	}
	return duties, err
}
