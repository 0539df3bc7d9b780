package workspace

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/register/card"
)

// CardsPrefix begins the name of the subfolder with a folder's copies of the cards. The city's id follows.
const CardsPrefix = cardfile.FolderPrefix

// CardCopies returns the place of the folder's copies of a city's cards.
func (f Folder) CardCopies(city string) cardfile.Dir {
	return cardfile.Dir{Path: f.Path(CardsPrefix + city), City: city}
}

// Cards returns the folder's copies of a city's cards by name, or nil if it has none. Each is vouched
// if it was so when it was last compared with the node's. A damaged one is an error.
func (f Folder) Cards(city string) (cards []*card.Card, _ error) {
	copies := f.CardCopies(city)
	ids, err := copies.IDs()
	if err != nil {
		return nil, err
	}

	for _, id := range ids {
		stored, err := copies.Read(id)
		if err != nil {
			return nil, err
		}
		c, err := stored.Open()
		if err != nil {
			return nil, err
		}
		cards = append(cards, c)
	}

	slices.SortFunc(cards, func(a, b *card.Card) int { return strings.Compare(a.Table, b.Table) })
	return cards, nil
}
