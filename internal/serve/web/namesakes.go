package web

import (
	"cmp"
	"context"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const (
	openDescriptions = 2  // are shown at once
	mostDescriptions = 50 // are read; the cities' records have the rest
)

// namesakesPage shows the systems of several cities that have one name, or one description.
type namesakesPage struct {
	Reports              []cityReports
	Descriptions, Folded []sharedDescription
	Answers              []citiesThatSay // on an assessment; only those that some city gives
	CanAsk               bool            // one city has assessed it, and another has not said so
	OtherNames           []listing.Choice
	OfDescription        bool // OtherNames then has all names
}

type sharedDescription struct {
	Users words.Link // how many cities give it; it leads to the record of the first
	Text  words.Phrase
}

type citiesThatSay struct {
	Title  words.Phrase
	Comb   template.HTML
	Cities []cityMention
}

func showSameName(v *visit, ctx context.Context) (*page, error) {
	key := index.SharedKey(v.args[0])
	systems, err := v.View.SystemsNamed(ctx, key)
	if err != nil {
		return nil, err
	}
	group := index.ShareOf(key, systems)
	if len(group.Cities) < 2 {
		return nil, v.notFound("shared.error")
	}
	return namesakesPageOf(ctx, v, group, systems, false)
}

func showSameDescription(v *visit, ctx context.Context) (*page, error) {
	systems, err := v.View.SystemsDescribed(ctx, v.args[0])
	if err != nil {
		return nil, err
	}
	group := index.ShareOf(v.args[0], systems)
	if len(group.Cities) < 2 {
		return nil, v.notFound("shared.error")
	}
	return namesakesPageOf(ctx, v, group, systems, true)
}

// namesakesPageOf returns the page of a group, which has the given systems.
func namesakesPageOf(ctx context.Context, v *visit, group *index.Shared, systems []index.System, ofDescription bool) (*page, error) {
	rd := v.Reader
	reach, err := describe.ReachOf(ctx, rd)
	if err != nil {
		return nil, err
	}
	data := &namesakesPage{Answers: assessorsOf(rd, group), CanAsk: group.Yes > 0 && group.Yes < len(group.Cities), OfDescription: ofDescription}
	p := &page{
		Template: "namesakes-page", Data: data, List: namesakeList(rd, group),
		Title:  rd.Say("shared.one.title", "count", len(group.Cities), "total", reach.Cities, "name", rd.Quote(words.Own(group.Name, group.Language))),
		Lede:   rd.Say("shared.differ"),
		Crumbs: []words.Link{{Text: rd.Say("site.menu.systems"), Href: rd.Link("/records", "kind", "deployment")}},
	}
	if v.format != "" && v.format != ".atom" {
		if err := addDescriptions(ctx, rd.View, p.List, group.Cities); err != nil {
			return nil, err
		}
	}
	if data.Reports, p.InFeed, err = sharedReports(ctx, v, group.Key, ofDescription); err != nil {
		return nil, err
	}
	descriptions := groupsBy(systems, func(s index.System) string { return s.DescriptionKey })
	descriptions = first(descriptions, mostDescriptions)
	if ofDescription {
		p.Title, p.Lede = rd.Say("shared.text.title", "count", len(group.Cities), "total", reach.Cities), rd.Say("shared.text.lede")
	} else {
		p.Crumbs = append(p.Crumbs, words.Link{Text: rd.Say("shared.tab"), Href: rd.Link(describe.SharedPattern)})
		if systems, err = describedAlike(ctx, rd.View, group.Key, descriptions); err != nil {
			return nil, err
		}
	}
	data.OtherNames = namesOf(rd, systems)
	texts, err := descriptionsOf(ctx, rd, descriptions, len(group.Cities))
	data.Descriptions = first(texts, openDescriptions)
	data.Folded = texts[len(data.Descriptions):]
	return p, err
}

// groupsBy sums up the systems that have the same key, first those of most cities.
func groupsBy(systems []index.System, key func(index.System) string) (groups []*index.Shared) {
	for k, same := range index.GroupSystems(systems, key) {
		groups = append(groups, index.ShareOf(k, same))
	}
	slices.SortFunc(groups, index.MostCitiesFirst)
	return groups
}

func descriptionsOf(ctx context.Context, rd *describe.Reader, groups []*index.Shared, cities int) (out []sharedDescription, err error) {
	for _, g := range groups {
		r, err := rd.View.TypicalOf(ctx, g)
		if err != nil {
			return nil, err
		}
		users := words.Link{Text: rd.Say("shared.one.words", "n", len(g.Cities), "total", cities)}
		if len(g.Cities) == 1 {
			users = words.Link{Text: rd.CityName(r.City), Href: describe.RecordLink(rd, r).Href}
		}
		out = append(out, sharedDescription{users, words.Own(index.Description(r.Body), r.Body.GetLanguage())})
		rd.View.Release()
	}
	return out, nil
}

// describedAlike returns the systems that have one of the descriptions, and another name.
func describedAlike(ctx context.Context, view *index.View, nameKey string, descriptions []*index.Shared) (others []index.System, err error) {
	for _, d := range descriptions {
		same, err := view.SystemsDescribed(ctx, d.Key)
		if err != nil {
			return nil, err
		}
		others = append(others, slices.DeleteFunc(same, func(s index.System) bool { return s.NameKey == nameKey })...)
	}
	slices.SortFunc(others, func(a, b index.System) int { return cmp.Compare(a.ID, b.ID) })
	return others, nil
}

// namesOf lists the names of some systems. Each leads to its page, or to the record of its only city.
func namesOf(rd *describe.Reader, systems []index.System) (names []listing.Choice) {
	for _, g := range first(groupsBy(systems, func(s index.System) string { return s.NameKey }), listing.PageRows) {
		name := listing.Choice{Link: describe.SharedNameLink(rd, g), Count: rd.Text("shared.cities", "n", len(g.Cities))}
		if len(g.Cities) == 1 {
			name.Href = rd.Link("/records/" + g.Cities[0].Key)
		}
		names = append(names, name)
	}
	return names
}

// assessorsOf sorts a group's cities by their answer. Each leads to the record that gives it.
func assessorsOf(rd *describe.Reader, group *index.Shared) (out []citiesThatSay) {
	for _, c := range describe.AssessedIn(group).Counts() {
		if c.N == 0 {
			continue
		}
		answer := citiesThatSay{Title: rd.Say("shared.one."+c.Answer, "n", c.N, "total", len(group.Cities)), Comb: describe.Comb(24, c.Cells)}
		for _, s := range group.Cities {
			if s.Assessed == c.Answer {
				answer.Cities = append(answer.Cities, mentionCity(rd, s.City, rd.Link("/records/"+s.Key), statusNote(rd, s.Status)))
			}
		}
		sortMentions(answer.Cities)
		out = append(out, answer)
	}
	return out
}

// statusNote names a status, unless a reader would assume it.
func statusNote(rd *describe.Reader, status string) words.Phrase {
	if index.PhaseOf(status) <= index.Unstated {
		return nil
	}
	return words.Plain(rd.EnumName("STATUS_" + status))
}

// addDescriptions gives the column "description" to a list that has an item for each of the systems.
func addDescriptions(ctx context.Context, view *index.View, l *listing.List, systems []index.System) error {
	l.Later = append(l.Later, "description")
	for i, s := range systems {
		view.Release()
		records, err := view.ByID(ctx, s.ID)
		if len(records) == 0 {
			return cmp.Or(err, index.ErrNotFound)
		}
		l.Items[i].Cells = append(l.Items[i].Cells, describe.WholeDescription(records[0].Body))
	}
	return nil
}

// namesakeList has a row for each city of a group.
func namesakeList(rd *describe.Reader, group *index.Shared) *listing.List {
	l := &listing.List{Columns: []string{"city", "city_name", "record", "name", "status", "assessed"}}
	for _, s := range group.Cities {
		city, name := rd.CityName(s.City), words.Own(s.Name, s.Language)
		l.Items = append(l.Items, listing.Item{
			ID:      fmt.Sprintln("namesake", s.Key, s.Status, s.Assessed),
			Link:    words.Link{Text: rd.Say("pages.pair", "name", city, "value", name), Href: rd.Link("/records/" + s.Key)},
			Summary: answered(rd.Language, describe.FacetName(rd.Language, "assessed"), describe.FacetValue(rd, "assessed", s.Assessed)),
			Updated: s.KnownAt,
			Cells:   []any{s.City, city.String(), s.Key, s.Name, s.Status, strings.ToLower(strings.ReplaceAll(s.Assessed, "_", " "))},
		})
	}
	return l
}
