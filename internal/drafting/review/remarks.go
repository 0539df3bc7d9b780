package review

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// findLookAlikes finds new systems whose names differ from a published one's only in signs, spaces and a last s.
// It leaves equal names to rule V-18, unless equal is set.
func (r *reviewer) findLookAlikes(equal bool) {
	nameOf := func(body *declarationv1.Body) (name, letters string) {
		if texts := body.GetDeployment().GetName().GetTexts(); len(texts) > 0 {
			name = texts[0].GetValue()
		}
		return name, strings.TrimSuffix(changes.Letters(strings.ReplaceAll(strings.ToLower(name), " and ", "")), "s")
	}

	published := map[string]string{}
	for _, record := range r.Records {
		if name, letters := nameOf(record.Body); letters != "" && record.Stands() {
			published[letters] = name
		}
	}

	for _, d := range r.Drafts {
		name, letters := nameOf(d.Body)
		if other := published[letters]; d.Operation == declaration.Publish && other != "" && (equal || !strings.EqualFold(name, other)) {
			r.add(Remark, d, "deployment.name", "desk.wrong.alike", "other", words.Own(other, ""))
		}
	}
}

// findFarDay warns if a change is said to hold from a day that is months away. That is often a wrong year.
func (r *reviewer) findFarDay() {
	const months = 6
	isSeen := map[declaration.Date]bool{{}: true}
	for _, d := range r.Drafts {
		isChange := d.Operation != declaration.Publish || r.Drafts[0].Operation != declaration.Publish
		if !isChange || isSeen[d.EffectiveOn] {
			continue
		}
		isSeen[d.EffectiveOn] = true

		if day := d.EffectiveOn.First(); day.Before(r.Now.AddDate(0, -months, 0)) || day.After(r.Now.AddDate(0, months, 0)) {
			date := func(l *words.Language) words.Phrase { return words.Plain(l.Date(d.EffectiveOn.String())) }
			r.add(Remark, d, FieldEffective, "desk.wrong.effective", "date", date)
		}
	}
}

// findUnshownPolicies names the policies that a report claims without a document.
func (r *reviewer) findUnshownPolicies() {
	for _, d := range r.Drafts {
		var unshown []*declarationv1.Term
		field := ""
		for i, p := range d.Body.GetNotice().GetReport().GetPolicies() {
			if p.GetStage() > declarationv1.PolicyStage_POLICY_STAGE_ABSENT && p.GetDocument() == "" {
				unshown = append(unshown, p.GetPolicy())
				field = cmp.Or(field, fmt.Sprintf("notice.report.policies[%d].document", i))
			}
		}
		if unshown == nil || d.Operation == declaration.Withdraw {
			continue
		}

		r.add(Remark, d, field, "annual.wrong.document", "policies", func(l *words.Language) words.Phrase {
			var names []words.Phrase
			for _, policy := range unshown {
				names = append(names, l.Term(policy))
			}
			return l.List(names...)
		})
	}
}

var abridged = strings.NewReplacer("limited", "ltd", "incorporated", "inc", "corporation", "corp")

// findTwoSpellings finds the organisations whose names differ from another's by a letter or two. The public
// pages would list them apart.
func (r *reviewer) findTwoSpellings(drafts []*draft.Draft) {
	const shortest, most = 8, 2 // letters of a name, and of a difference
	const mostNew = 100         // Each new name is compared with all others, so their number must be bounded.

	known := map[string]string{} // the form in which each name is compared
	for _, record := range r.Records {
		for _, name := range partyNames(record.Body) {
			if known[name] == "" {
				known[name] = abridged.Replace(strings.ToLower(name))
			}
		}
	}
	names := slices.Sorted(maps.Keys(known))

	limit := len(names) + mostNew
	for _, d := range drafts {
		for _, name := range partyNames(d.Body) {
			if _, isKnown := known[name]; isKnown || len(names) == limit {
				continue
			}

			known[name] = abridged.Replace(strings.ToLower(name))
			for _, other := range names {
				if len(name) >= shortest && vocabulary.Distance(known[name], known[other], most) <= most {
					r.add(Remark, d, "", "desk.wrong.spelling", "name", words.Own(name, ""), "other", words.Own(other, ""))
				}
			}
			names = append(names, name)
		}
	}
}

func partyNames(body *declarationv1.Body) (out []string) {
	for _, p := range slices.Concat(body.GetDeployment().GetParties(), body.GetService().GetParties()) {
		out = append(out, p.GetName())
	}
	for _, r := range body.GetDataUse().GetRecipients() {
		out = append(out, r.GetParty().GetName())
	}
	return out
}

var descriptionFields = [...]string{"deployment.summary", "deployment.purpose_text", "service.summary", "data_use.summary"}

// descriptions returns a body's texts in descriptionFields.
func descriptions(body *declarationv1.Body) [len(descriptionFields)]*declarationv1.LocalizedText {
	system := body.GetDeployment()
	return [...]*declarationv1.LocalizedText{system.GetSummary(), system.GetPurposeText(), body.GetService().GetSummary(), body.GetDataUse().GetSummary()}
}

// findOldWords quotes the descriptions that stay as they are while the facts change. One may still say
// "kept for 72 hours". A system and its data uses describe each other, so it looks at all of them.
func (r *reviewer) findOldWords(drafts []*draft.Draft) {
	isChanged := map[string]bool{}
	for _, c := range r.Changes {
		isChanged[c.Record] = isChanged[c.Record] || c.Effect != changes.Neutral
	}

	isRead := map[string]bool{}
	isQuoted := map[string]bool{"": true}
	for _, d := range drafts {
		subject := subjectOf(d)
		hasChange := isChanged[subject] || slices.ContainsFunc(declaration.DataUses(d.Body), func(use string) bool { return isChanged[use] })
		if !hasChange || d.Operation == declaration.Withdraw {
			continue
		}

		for _, system := range append(slices.Clone(r.users[subject]), subject) {
			if isRead[system] {
				continue
			}
			isRead[system] = true
			for _, related := range append([]string{system}, declaration.DataUses(r.after(system))...) {
				r.quoteOldWords(d, related, isQuoted)
			}
		}
	}
}

// quoteOldWords adds a note on d for each description that a record keeps, unless an equal one is quoted.
func (r *reviewer) quoteOldWords(d *draft.Draft, subject string, isQuoted map[string]bool) {
	before := descriptions(r.before(subject))
	for i, text := range descriptions(r.after(subject)) {
		key := words.English().Own(text).String()
		if isQuoted[key] || !proto.Equal(text, before[i]) {
			continue
		}
		isQuoted[key] = true

		quoted := func(l *words.Language) words.Phrase { return l.Quote(l.Own(text)) }
		note := Note{Kind: Remark, Draft: d, Field: descriptionFields[i], Message: "desk.wrong.words", Args: []any{"text", quoted}}
		if subject != subjectOf(d) {
			note.Other = subject
		}
		r.notes = append(r.notes, note)
	}
}
