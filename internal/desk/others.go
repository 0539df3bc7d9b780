package desk

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/contact"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// This file holds a city's systems against those of the others. No public page says what a city has not listed.

const (
	namesInAPart   = 10
	citiesForAName = 5
)

// likeness is what a city can learn from the names of other cities' systems.
type likeness struct {
	// Assessed has the city's own names of which another city says that it has assessed the risks,
	// first those of which the city itself does not. Unlisted has the names that only others have.
	Assessed, Unlisted []*index.Shared
	Ours, Theirs       int // the names that the city shares, and those that two or more others have
	Cities             int // the others
}

// likenessOf calls no name unlisted that records have, because the index lacks those that are not final yet.
func likenessOf(ctx context.Context, view *index.View, id string, records []interview.Record) (l likeness, _ error) {
	members, err := view.CitiesByID(ctx)
	if err != nil || !members[id].IsAsked() {
		return l, err
	}
	groups, err := view.SharedNames(ctx)
	if err != nil || len(groups) == 0 {
		return l, err
	}
	isListed := map[string]bool{}
	for _, r := range records {
		if r.Stands() && r.Body.GetDeployment() != nil && r.Statement.Provenance != declaration.ImportedByOthers {
			isListed[index.SharedKeyOf(r.Body)] = true
		}
	}
	others := map[string]bool{}
	for _, c := range members {
		others[c.ID] = c.IsAsked()
	}
	var alsoByUs []*index.Shared
	for _, g := range groups {
		for _, s := range g.Cities {
			others[s.City] = true
		}
		answers, ours := answersOfOthers(g, id), g.Of(id)
		if answers.Total() > 1 {
			l.Theirs++
		}
		if ours != nil {
			l.Ours++
		}
		switch {
		case ours == nil && !isListed[g.Key]:
			l.Unlisted = append(l.Unlisted, g)
		case ours == nil || answers.Yes == 0:
		case ours.Assessed == index.Yes:
			alsoByUs = append(alsoByUs, g)
		default:
			l.Assessed = append(l.Assessed, g)
		}
	}
	l.Assessed = append(l.Assessed, alsoByUs...)
	for city, counts := range others {
		if counts && city != id {
			l.Cities++
		}
	}
	return l, nil
}

func answersOfOthers(g *index.Shared, id string) describe.Assessed {
	a := describe.AssessedIn(g)
	switch ours := g.Of(id); {
	case ours == nil:
	case ours.Assessed == index.Yes:
		a.Yes--
	case ours.Assessed == index.No:
		a.No--
	default:
		a.NotSaid--
	}
	return a
}

// othersPage is the data of templates/others.html.
type othersPage struct {
	Count, Text    words.Phrase
	Names          []othersName
	Previous, Next string
}

type othersName struct {
	link               // to its public page
	Description, Reach words.Phrase
	Answers            []describe.AssessedCount
	Start              string
	Cities             []assessor
	More               int // cities that are only on the public page
}

// assessor is a city that says it has assessed a system.
type assessor struct {
	link         // to its record
	Contact link // may be empty
	Start   string
}

// showAssessed lists the cities that have assessed a system with the name of one of ours.
func showAssessed(v *visit) error {
	return showOthers(v, "assessed", func(ctx context.Context, view *index.View, l likeness) (p othersPage, err error) {
		p, part, err := partOfNames(v, "assessed", l, l.Assessed)
		if err != nil {
			return p, err
		}
		p.Count = v.Say("others.assessed.count", "count", len(l.Assessed), "total", l.Ours)
		for i, g := range part {
			all := slices.DeleteFunc(slices.Clone(g.Cities), func(s index.System) bool { return s.City == v.CityID() || s.Assessed != index.Yes })
			// Those who have published most recently can best tell what they did.
			slices.SortStableFunc(all, func(a, b index.System) int { return b.KnownAt.Compare(a.KnownAt) })
			for _, s := range all[:min(len(all), citiesForAName)] {
				a, err := assessorOf(ctx, v, view, s)
				if err != nil {
					return p, err
				}
				p.Names[i].Cities = append(p.Names[i].Cities, a)
			}
			p.Names[i].More = len(all) - len(p.Names[i].Cities)
		}
		return p, nil
	})
}

// showUnlisted lists the names that several other cities have, and ours has not.
func showUnlisted(v *visit) error {
	return showOthers(v, "unlisted", func(ctx context.Context, view *index.View, l likeness) (p othersPage, err error) {
		p, part, err := partOfNames(v, "unlisted", l, l.Unlisted)
		if err != nil {
			return p, err
		}
		p.Count = v.Say("others.unlisted.count", "count", len(l.Unlisted), "total", l.Theirs)
		for i, g := range part {
			view.Release()
			typical, err := view.ByID(ctx, cmp.Or(g.Typical, g.Cities[0].ID))
			if err != nil {
				return p, err
			}
			for _, r := range typical {
				p.Names[i].Description, p.Names[i].Start = describe.Opening(v.Language, r), startAt(v, typical)
			}
		}
		return p, nil
	})
}

func showOthers(v *visit, list string, page func(context.Context, *index.View, likeness) (othersPage, error)) error {
	var p othersPage
	records := v.city(atOnce).Records
	err := v.readRegister("", func(ctx context.Context, view *index.View) error {
		l, err := likenessOf(ctx, view, v.CityID(), records)
		if err != nil {
			return err
		}
		p, err = page(ctx, view, l)
		return err
	})
	if err != nil {
		return err
	}
	return v.show(http.StatusOK, "others", v.Say("others."+list), p)
}

// partOfNames returns the part of a list that is asked for, and a page with what both lists say of a name.
func partOfNames(v *visit, list string, l likeness, all []*index.Shared) (p othersPage, part []*index.Shared, _ error) {
	parts := max(1, (len(all)+namesInAPart-1)/namesInAPart)
	number, err := strconv.Atoi(cmp.Or(v.R.FormValue("page"), "1"))
	if err != nil || number < 1 || number > parts {
		return p, nil, frame.ErrNotFound
	}
	p.Text = v.Say("others." + list + ".text")
	if number > 1 {
		p.Previous = v.Link("/others/"+list, "page", strconv.Itoa(number-1))
	}
	if number < parts {
		p.Next = v.Link("/others/"+list, "page", strconv.Itoa(number+1))
	}
	part = all[(number-1)*namesInAPart : min(len(all), number*namesInAPart)]
	for _, g := range part {
		answers := answersOfOthers(g, v.CityID())
		p.Names = append(p.Names, othersName{
			link:    link{words.Own(g.Name, g.Language), v.Public(describe.SharedPattern + "/" + url.PathEscape(g.Key))},
			Reach:   v.Say("others.listed", "count", answers.Total(), "total", l.Cities),
			Answers: answers.Counts(),
		})
	}
	return p, part, nil
}

// assessorOf finds a city's contact, and the assessment itself if the city has published it.
func assessorOf(ctx context.Context, v *visit, view *index.View, s index.System) (a assessor, _ error) {
	a.link = link{v.memberName(s.City), v.Public("/records/" + s.Key)}
	members, err := view.CitiesByID(ctx)
	if err != nil {
		return a, err
	}
	office, err := contact.Of(ctx, view, members[s.City], contact.Invitation{}) // An invited address is the secretariat's alone.
	if err != nil {
		return a, err
	}
	for _, address := range office.Mail {
		a.Contact = link{words.Own(address, ""), describe.ContactAddress(address)}
	}
	system, err := view.Record(ctx, s.Key)
	if err != nil {
		return a, err
	}
	covering, err := view.LinkedFrom(ctx, system, "covers")
	if err != nil {
		return a, err
	}
	named, err := view.Linked(ctx, system, "assessments")
	a.Start = startAt(v, slices.Concat(covering, named))
	return a, err
}

// startAt returns the address that begins a draft from the first record that can be a starting point, or "".
func startAt(v *visit, records []*index.Record) string {
	for _, r := range records {
		if r.CheckOriginal() == nil {
			return v.Link("/from", "q", r.Key())
		}
	}
	return ""
}
