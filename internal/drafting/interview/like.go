package interview

import (
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/startingpoint"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Like returns a new batch with the answers of a published system, except for its name, places and dates.
func Like(city *City, l *words.Language, subject, nickname string) (*Batch, error) {
	b := &Batch{city: city, l: l}
	if err := b.beginWith(subject); err != nil {
		return nil, err
	}
	if !b.has("deployment") {
		return nil, fmt.Errorf("%w: %s is no system", ErrUnknownRecord, subject)
	}
	var uses []string
	for i, d := range b.Drafts {
		name := nickname
		if i > 0 {
			name = strings.TrimSuffix(fmt.Sprintf("%s-data-%d", nickname, i), "-1")
			uses = append(uses, name)
		}
		body := startingpoint.Own(d.Body)
		body.Nickname = &name
		b.Drafts[i] = &draft.Draft{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: body}
	}
	b.set("deployment.data_uses", uses...)
	return b, nil
}
