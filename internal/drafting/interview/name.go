package interview

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Nickname returns a nickname of a name and a suffix that is not taken.
func Nickname(name, suffix string, taken func(string) bool) string {
	base := cmp.Or(spelling.Slug(name), "record") + suffix
	nickname := base
	for n := 2; taken(nickname); n++ {
		nickname = base + "-" + strconv.Itoa(n)
	}
	return nickname
}

// nameOf returns what a record calls itself, in at most a line.
func nameOf(b *declarationv1.Body, l *words.Language) words.Phrase {
	if name := changes.YearName(b); name.Code != "" {
		return name.Say(l)
	}
	name := l.Own(cmp.Or(declaration.Name(b), b.GetNotice().GetText(), b.GetFinding().GetNote()))
	switch c := b.GetCommitment(); {
	case c.GetNegative().GetTerm() != nil:
		return l.Say("pages.name.negative", "term", l.Term(c.GetNegative().GetTerm()))
	case name == nil && l.RecordName(b) != nil:
		return l.RecordName(b)
	case name == nil:
		kind, _ := declaration.KindOf(b)
		if nickname := b.GetNickname(); nickname != "" && nickname != string(kind) && nickname != "system" { // Those only repeat the kind.
			return words.Plain(words.Capital(l.Kind(string(kind))) + " " + nickname)
		}
		return words.Plain(words.Capital(l.Kind(string(kind))))
	}
	name[0].Text = clip(name[0].Text, 100)
	return name
}

// Name returns what a record of the city is called. An assessment has no name, so it gets that of the system that it covers.
func (c *City) Name(b *declarationv1.Body, l *words.Language) words.Phrase {
	if f := b.GetFinding(); f != nil && c.SayFinding != nil {
		if said := c.SayFinding(f); said != nil {
			return said
		}
	}
	for _, covered := range b.GetAssessment().GetCovers() {
		if r := c.Find(covered); r != nil {
			return l.Say("desk.assessment.of", "name", nameOf(r.Body, l))
		}
	}
	if system := c.systemThatNames(b); system != nil {
		return l.Say("desk.assessment.of", "name", nameOf(system, l))
	}
	return nameOf(b, l)
}

// systemThatNames returns a system that lists a published assessment as its own, or nil.
func (c *City) systemThatNames(assessment *declarationv1.Body) *declarationv1.Body {
	if assessment.GetAssessment() == nil {
		return nil
	}
	if i := slices.IndexFunc(c.Records, func(r Record) bool { return r.Body == assessment }); i >= 0 {
		subject := c.Records[i].Statement.Subject.String()
		for _, r := range c.Records {
			if slices.Contains(r.Body.GetDeployment().GetAssessments(), subject) {
				return r.Body
			}
		}
	}
	return nil
}

// Name is like City.Name, and also knows the batch's new records.
func (b *Batch) Name(body *declarationv1.Body) words.Phrase {
	covers := body.GetAssessment().GetCovers()
	if len(covers) == 0 { // A table's batch has thousands of drafts, and each of them is named.
		return b.city.Name(body, b.l)
	}
	for _, d := range b.Drafts {
		if slices.Contains(covers, d.Nickname()) {
			return b.l.Say("desk.assessment.of", "name", nameOf(d.Body, b.l))
		}
	}
	return b.city.Name(body, b.l)
}

// clip shortens a text to a number of characters.
func clip(text string, chars int) string {
	if utf8.RuneCountInString(text) > chars {
		const longestWord = 20 // bytes. Some scripts have no spaces.
		text = string([]rune(text)[:chars-1])
		if space := strings.LastIndexByte(text, ' '); space > max(0, len(text)-longestWord) {
			text = text[:space]
		}
		return text + "…"
	}
	return text
}
