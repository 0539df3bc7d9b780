package describe

import (
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ErasureParam selects on /erased the revisions of one erasure, by the key of one of its notices.
const ErasureParam = "erasure"

// Erasure is what one order has erased, as one item of news. It links to the list of all those revisions.
type Erasure struct {
	words.Link
	Why words.Phrase
	// Records leads to the first records, and then to the list for the others.
	Records []words.Link
	InDoubt bool
}

// ErasureOf prepares an erasure for a page or a feed.
func ErasureOf(rd *Reader, e *index.Erasure) *Erasure {
	out := &Erasure{Link: ErasureLink(rd, e), Why: WhyErased(rd.Language, e.Notice), InDoubt: rd.Members[e.Notice.City].InDoubt}
	for _, r := range e.First {
		out.Records = append(out.Records, RecordLink(rd, r))
	}
	if more := e.Records - len(e.First); more > 0 {
		out.Records = append(out.Records, words.Link{Text: rd.Say("news.erasure.more", "count", more), Href: out.Href})
	}
	return out
}

// ErasureLink returns the headline of an erasure, which leads to all its revisions.
func ErasureLink(rd *Reader, e *index.Erasure) words.Link {
	return words.Link{
		Text: news.ErasureTitle(rd.Language, rd.CityName(e.Notice.City), e.Revisions, e.Records),
		Href: rd.Link("/erased", ErasureParam, e.Notice.Key()),
	}
}

// Summary returns the reason and the records as one text, for a feed.
func (e *Erasure) Summary() words.Phrase {
	all := []words.Phrase{e.Why}
	for _, r := range e.Records {
		all = append(all, r.Text)
	}
	return words.Join(" · ", all...)
}

// addWholeErasure leads from a notice of erasure to all that its order has erased, if that is more than one text.
func addWholeErasure(ctx context.Context, rd *Reader, p *Description) error {
	e, err := rd.View.Erasure(ctx, p.Key())
	if errors.Is(err, index.ErrNotFound) {
		return nil
	} else if err != nil {
		return err
	}

	if e.Revisions > 1 {
		p.Caveats = append(p.Caveats, Caveat{Text: rd.Say("news.erasure.whole"), More: ErasureLink(rd, e)})
	}
	return nil
}
