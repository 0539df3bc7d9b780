package desk

import (
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// This file asks once what several records of a filing leave open.

// sharedField is the prefix of such a question's name in a form.
const sharedField = "all:"

var (
	// tellsApart matches the fields that are never the same for all records.
	tellsApart  = lazy.Regexp(`^\.(name|summary|purposes|purpose_text|recorded_items|sites|report|legal_class|starts_on|assessments|public_summary|risks)\b`)
	entryNumber = lazy.Regexp(`\[\d+\]`)
)

// sharedName is equal for the open questions that one answer serves, and "" for any other question.
// The label is part of it, because it says whose country is asked.
func (s *gapSection) sharedName(q *interview.Question) string {
	path := strings.TrimPrefix(q.Name, s.key())
	if tellsApart.MatchString(path) || len(s.file.form.Batch.Answer(q)) > 0 {
		return ""
	}
	return sharedField + elementID(entryNumber.ReplaceAllString(path, "")+" "+q.Lang+" "+q.Label.String())
}

// sharedQuestion stands for a question of several records. form is that of one of them.
type sharedQuestion struct {
	interview.Question
	form *form
}

// share finds the questions that several of the page's records have, and folds them away there.
func (p *filingPage) share() {
	counts := map[string]int{}
	for _, s := range p.Sections {
		for _, q := range s.questions {
			name := s.sharedName(q)
			if counts[name]++; name != "" && counts[name] == 2 {
				one := &sharedQuestion{*q, s.file.form}
				one.Name, one.Options, one.Beside = name, slices.Clone(q.Options), nil
				p.shared = append(p.shared, one)
			}
		}
	}
	for _, s := range p.Sections {
		own := &interview.Question{Name: s.key(), Label: p.Say("filing.own"), Widget: interview.Group, Folded: true}
		for _, q := range s.questions {
			if name := s.sharedName(q); name != "" && counts[name] > 1 {
				own.Beside = append(own.Beside, q)
			} else {
				s.shown = append(s.shown, q)
			}
		}
		if own.Beside != nil {
			s.shown = append(s.shown, own)
		}
	}
}

func (p *filingPage) isSent(name string) bool {
	return strings.TrimSpace(p.R.PostFormValue(name)) != ""
}

// spread returns the form as if each shared answer had been given for every record that has none of
// its own. from has the shared names by those of the questions that they answer.
func (p *filingPage) spread() (answers interview.Form, from map[string]string) {
	answers, from = interview.Form(maps.Clone(p.R.PostForm)), map[string]string{}
	for _, s := range p.all {
		for _, q := range s.questions {
			if name := s.sharedName(q); name != "" && p.isSent(name) && !p.isSent(q.Name) {
				answers[q.Name], from[q.Name] = answers[name], name
				answers[interview.Shown+q.Name] = []string{s.file.form.Batch.Digest(q)}
			}
		}
	}
	return answers, from
}
