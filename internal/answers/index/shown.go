package index

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/address"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// caption is a text that a list shows beside the records with one value of a facet. Captions are
// not in the full-text index, because a status changes with the day, and a city's name with the
// registry.
type caption struct {
	facet, value string
	text         string
	label        spelling.Label
	// whole says that one of its words is not enough: "service" must not find all that is "en service".
	whole bool
}

func newCaption(facet, value, text string, whole bool) caption {
	return caption{facet, value, text, spelling.NewLabel(text), whole}
}

// fixedCaptions are the types, statuses and kinds, in all languages.
var fixedCaptions = sync.OnceValue(func() (out []caption) {
	for _, tag := range words.Tags() {
		l := words.In(tag)
		add := func(facet string, e protoreflect.Enum, whole bool) {
			values := e.Descriptor().Values()
			for i := 1; i < values.Len(); i++ {
				value := values.Get(i)
				out = append(out, newCaption(facet, enumName(e.Descriptor(), value.Number()), l.EnumName(string(value.Name())), whole))
			}
		}
		add("type", declarationv1.DeploymentType(0), false)
		add("status", declarationv1.Status(0), true)
		for _, kind := range declaration.Kinds() {
			if kind != declaration.Deployment { // A list shows its type instead.
				out = append(out, newCaption("kind", string(kind), l.Kind(string(kind)), true))
			}
		}
	}
	return out
})

// technologyCaptions are what the pages call the watched technologies, in all languages.
var technologyCaptions = sync.OnceValue(func() (out []caption) {
	for _, tag := range words.Tags() {
		for _, w := range vocabulary.WatchTerms() {
			name := words.In(tag).Text("pages.technology." + messageKey(w.Name))
			out = append(out, newCaption("watch", w.Name, name, true))
		}
	}
	return out
})

// messageKey returns the end of the ids of the messages about a watch term.
func messageKey(term string) string { return strings.ReplaceAll(strings.ToLower(term), " ", "_") }

// technologyNames are technologyCaptions and the everyday names, which are model-labelled. Those are
// in no word list: who types "number plate" means the cameras, but a text may mean only the plate.
var technologyNames = sync.OnceValue(func() []caption {
	out := slices.Clone(technologyCaptions())
	for _, tag := range words.Tags() {
		for _, w := range vocabulary.WatchTerms() {
			for name := range strings.SplitSeq(words.In(tag).Text("search.names."+messageKey(w.Name)), ", ") {
				out = append(out, newCaption("watch", w.Name, name, true))
			}
		}
	}
	return out
})

// technologyNamed returns the watch term of which a typed text is any name.
func technologyNamed(text string, typed spelling.Label) (term string, ok bool) {
	for _, c := range technologyNames() {
		if c.label.Is(typed) {
			return c.value, true
		}
	}
	return vocabulary.WatchNamed(text)
}

// captions returns the fixed captions, the names of the members, and the names that the Directory
// gives to organisations. Other names of organisations are in the records' own texts.
func (v *View) captions(ctx context.Context) []caption {
	return remember(v, "captions", func() ([]caption, int) {
		cities, err := v.Cities(ctx)
		v.fail(err)
		out := slices.Concat(fixedCaptions(), perLog(ctx, v, "captions", func(_ context.Context, id string) []caption {
			if i := slices.IndexFunc(cities, func(c City) bool { return c.ID == id }); i >= 0 {
				return cityCaptions(cities[i])
			}
			return nil
		}))
		for _, id := range v.x.opts.Directory.same {
			out = append(out, newCaption("organisation", id, v.organisationName(ctx, id), false))
		}
		for id, name := range v.x.opts.Directory.names {
			out = append(out, newCaption("organisation", id, name, false))
		}
		return out, 256 * len(out)
	})
}

func cityCaptions(c City) []caption {
	_, slug, _ := strings.Cut(c.ID, "-")
	out := []caption{newCaption("city", c.ID, c.ID, true), newCaption("organisation", c.ID, slug, false)}
	if c.Name != c.ID {
		out = append(out, newCaption("organisation", c.ID, short(c.Name), false))
	}
	const mostNames = 32 // They stay in memory, and a member chooses how many it has.
	names := c.Member.GetNames().GetTexts()
	for _, name := range names[:min(len(names), mostNames)] {
		out = append(out, newCaption("organisation", c.ID, short(name.GetValue()), false))
	}
	return out
}

// longestCaption is the most terms that are tried together as one caption or one technology.
const longestCaption = 6

// findShown returns for each term the records that it finds apart from their texts: by their address,
// by a caption, or by another name of a watched technology. It notes in details how they rank.
func (v *View) findShown(ctx context.Context, terms []spelling.Term, details []foundTerm) [][]int64 {
	each, captions := make([][]int64, len(terms)), v.captions(ctx)
	for first, term := range terms {
		details[first].addressed = v.addressed(ctx, term.Text)
		each[first] = union(each[first], details[first].addressed)
		text := ""
		for last := first; last < min(len(terms), first+longestCaption); last++ {
			text += " " + terms[last].Text
			typed := spelling.NewLabel(text)
			whole, partly := map[string][]string{}, map[string][]string{}
			quoted := term.Quoted || terms[last].Quoted
			for _, c := range captions {
				if quoted && c.facet != "organisation" && c.facet != "city" { // Only a name is a text.
					continue
				}
				has, isWord := false, c.label.Is(typed)
				if !isWord && !c.whole && first == last {
					has, isWord = c.label.Has(typed)
				}
				if has && c.facet == "type" && c.value == v.usualType(ctx) {
					details[first].usualType = c.value
				} else if isWord {
					whole[c.facet] = append(whole[c.facet], c.value)
				} else if has && !term.Quoted {
					partly[c.facet] = append(partly[c.facet], c.value)
				}
			}
			if name, ok := technologyNamed(text, typed); ok && !quoted {
				partly["watch"], partly["mentions"] = []string{name}, []string{name}
				for i := first; i <= last; i++ {
					details[i].technology = name
					details[i].inName = details[i].inName || first < last
				}
			}
			shown := v.withAny(ctx, whole)
			ids := union(shown, v.withAny(ctx, partly))
			for i := first; i <= last; i++ {
				each[i], details[i].shown = union(each[i], ids), union(details[i].shown, shown)
			}
		}
	}
	return each
}

// usualType returns the type that most of the standing systems have, or "".
func (v *View) usualType(ctx context.Context) string {
	return remember(v, "usual type", func() (string, int) {
		counts, err := v.Facets(ctx, Query{}, "type")
		v.fail(err)
		types, all := counts["type"], 0
		for _, c := range types {
			all += c.N
		}
		if all == 0 || 2*types[0].N <= all {
			return "", 0
		}
		return types[0].Value, len(types[0].Value)
	})
}

// withAny returns the standing records that have any of some values of facets.
func (v *View) withAny(ctx context.Context, values map[string][]string) (ids []int64) {
	for _, facet := range slices.Sorted(maps.Keys(values)) {
		slices.Sort(values[facet])
		for some := range slices.Chunk(slices.Compact(values[facet]), maxFilters) {
			more, err := v.IDs(ctx, Query{Filter: map[string][]string{facet: some}})
			v.fail(err)
			ids = union(ids, more)
		}
	}
	return ids
}

// addressed returns the revisions of the record with an address, or the records of the city or the
// organisation with that page. A bare dep/1 stands for that record of every city.
func (v *View) addressed(ctx context.Context, text string) []int64 {
	switch at := v.ReadAddress(ctx, text); {
	case at.Organisation != "":
		return v.withAny(ctx, map[string][]string{"organisation": {at.Organisation}, "party": {at.Organisation}})
	case at.City != "" && at.Subject.IsZero():
		return v.withAny(ctx, map[string][]string{"city": {at.City}})
	case at.City != "":
		return list[int64](ctx, v.conn, "SELECT id FROM record_revision WHERE subject = ? ORDER BY id", at.Key())
	case at.Page == "" && !at.Subject.IsZero():
		return list[int64](ctx, v.conn, "SELECT id FROM record_revision WHERE subject IN (SELECT city || '/' || ? FROM city) ORDER BY id", at.Key())
	}
	return nil
}

// ReadAddress is address.Read, and adds the city to a short address on a member's site.
func (v *View) ReadAddress(ctx context.Context, text string) address.Address {
	at := address.Read(text)
	for _, site := range address.Sites(strings.ToLower(at.Page)) {
		if _, name, ok := strings.Cut(site, "://"); ok && at.City == "" && !at.Subject.IsZero() {
			at.City = value[string](ctx, v.conn, "SELECT city FROM city WHERE rtrim(url, '/') = ?1 OR origin = ?2 ORDER BY origin <> ?2", site, name+"/log")
		}
	}
	return at
}
