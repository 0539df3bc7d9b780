package news

import (
	"cmp"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Say returns the counts that are not 0, as in "20 added, 6 gone, 25 changed".
func (n Counts) Say(l *words.Language) words.Phrase {
	type count struct {
		what string
		n    int
	}
	say := func(all ...count) words.Phrase {
		var parts []words.Phrase
		for _, c := range all {
			if c.n > 0 {
				parts = append(parts, l.Say("lists.count."+c.what, "count", c.n))
			}
		}
		return words.Join(l.Text("format.comma"), parts...)
	}

	rows, p := say(count{"added", n.Added}, count{"gone", n.Gone}, count{"changed", n.Changed}), n.Places
	places := say(count{"added", p.Added}, count{"gone", p.Gone}, count{"moved", p.Moved},
		count{"renamed", p.Renamed}, count{"renumbered", p.Renumbered}, count{"changed", p.Changed})
	switch {
	case rows == nil && places == nil:
		return l.Say("lists.count.none")
	case places == nil:
		return rows
	}
	return words.Join(" · ", rows, l.Say("lists.places", "counts", places))
}

// Title returns the headline of a city's update. dated is the list's own day or year, or "".
func (n Counts) Title(l *words.Language, city words.Phrase, dated string) words.Phrase {
	if dated == "" {
		return l.Say("lists.title", "city", city, "counts", n.Say(l))
	}
	return l.Say("lists.title.dated", "city", city, "date", l.Date(dated), "counts", n.Say(l))
}

// Told is a line in words.
type Told struct {
	Text words.Phrase // without a full stop
	// Edit has the words that went or came, or is nil.
	Edit *changes.Edit
	// Change is the position of the change that Text tells of, or -1 if the row came or went.
	Change int
}

// Phrase returns the line as plain text, with the marks of changes.Edit.Marked.
func (t Told) Phrase(l *words.Language) words.Phrase {
	if t.Edit == nil {
		return t.Text
	}
	return l.Say("pages.pair", "name", t.Text, "value", words.Own(t.Edit.Marked(), t.Edit.Lang))
}

// Tell words a line. body and list are those of the revision Lead; body is nil if it can't be read.
// name stands in for a record that has none.
func (line Line) Tell(l *words.Language, city, name words.Phrase, body *declarationv1.Body, list []changes.Change) Told {
	if own := l.RecordName(body); own.String() != "" {
		name = words.Shorten(own, words.NameChars)
	}
	office := words.InBrackets(OfficeOf(body, city))
	if line.State != Changed && line.Rank != Weakening {
		if name = words.Join(" ", name, office); line.More > 0 {
			name = l.List(name, l.Say("change.line.more", "n", line.More))
		}
		return Told{Text: l.Say(map[State]string{Added: "lists.added", Gone: "lists.gone"}[line.State], "names", name), Change: -1}
	}

	at := Lead(list, line.IsWatched)
	if at < 0 {
		return Told{Text: name, Change: -1}
	}
	c := list[at]
	told := Told{Text: c.Sentence(l, city), Change: at}
	if hasWords(c) && (!c.InWords() || c.WordsEdit() != nil) {
		told.Edit = brief(c.Edits.In(l))
	}
	if told.Edit != nil && c.Effect != changes.Weakens { // The sentence would quote two long texts that begin alike.
		told.Text = l.Say("lists.reworded", "record", words.Join(" ", name, office), "field", c.Label(l))
		return told
	}

	for _, alike := range changes.Group(list) {
		if head := alike[0]; head.Record == c.Record && head.Field == c.Field && head.Effect == c.Effect && head.Old.String() == c.Old.String() && head.New.String() == c.New.String() {
			told.Text = alike.Sentence(l, city)
			break
		}
	}
	told.Text = words.Join(" ", told.Text, office)
	return told
}

// OfficeOf returns the part of a city that answers for a record, or nil. Two offices may list
// systems of one name.
func OfficeOf(body *declarationv1.Body, city words.Phrase) words.Phrase {
	parties := slices.Concat(body.GetDeployment().GetParties(), body.GetDataUse().GetParties())
	parties = append(parties, body.GetService().GetCompetentBody())
	at := slices.IndexFunc(parties, func(p *declarationv1.Party) bool {
		return p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE
	})
	if at < 0 {
		return nil
	}
	office := cmp.Or(parties[at].GetDepartment(), parties[at].GetName())
	if strings.Contains(strings.ToLower(office), strings.ToLower(city.String())) {
		return nil
	}
	return words.Shorten(words.Own(office, ""), words.BriefChars)
}
