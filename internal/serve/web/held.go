package web

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// heldFor returns the notices that differences wait in the registers which a page draws on. Only
// the filters that say whose records they are count. Any other, such as the status, may be just
// what is held, so a list that is empty has its notices too. A nil filter stands for all registers.
func heldFor(ctx context.Context, rd *describe.Reader, f filter) (out []describe.Caveat, err error) {
	allows := func(facet, value string) bool { return len(f[facet]) == 0 || slices.Contains(f[facet], value) }
	if !allows("kind", "deployment") && !allows("kind", "data_use") || !allows("provenance", string(declaration.ImportedByOthers)) {
		return nil, nil
	}
	whose := filter{}
	for _, facet := range []string{"kind", "organisation", "organisation_kind", "region", "country"} {
		if len(f[facet]) > 0 {
			whose[facet] = f[facet]
		}
	}
	for _, r := range rd.Registers {
		if !allows("city", r.City) || !allows("register", r.Name) || len(out) >= shownValues {
			continue
		}
		notices, err := heldIn(ctx, rd, r.City, r.Name)
		if err != nil {
			return nil, err
		}
		if notices == nil {
			continue
		}
		whose["city"], whose["register"] = []string{r.City}, []string{r.Name}
		_, total, err := rd.View.Records(ctx, index.Query{Filter: whose, Limit: 1})
		if err != nil {
			return nil, err
		}
		if total > 0 {
			out = append(out, notices...)
		}
	}
	return out, nil
}

// heldIn returns an observer's notice that differences in one register wait for a person.
func heldIn(ctx context.Context, rd *describe.Reader, observer, register string) (out []describe.Caveat, err error) {
	const noticeChars = 300
	notices, err := rd.View.Held(ctx, observer, changes.HeldNickname(register))
	for _, n := range notices {
		text := rd.Quote(words.Shorten(rd.Own(n.Body.GetNotice().GetText()), noticeChars))
		out = append(out, describe.Caveat{Text: text, More: words.Link{Text: rd.CityName(observer), Href: describe.RecordLink(rd, n).Href}})
	}
	return out, err
}
