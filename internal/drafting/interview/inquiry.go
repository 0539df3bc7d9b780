package interview

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file lists the open questions for somebody who answers them all at once, away from the desk.
// Answers bring further questions, and only the interview knows which. So each option is tried on a
// copy of the draft.

// Asked is a question of an inquiry.
type Asked struct {
	*Question
	// Key names the question in a Reply, in any language and after any other answers.
	Key string
	// Section is the title of its page, and Topic the label of the group that it stands in, or nil.
	Section, Topic words.Phrase
	// Choices are its options, and after them all that a search would find.
	Choices []*Option
	// If is the question on whose answer it depends, or nil. IfAny are the answers that bring it.
	If    *Question
	IfAny []*Option
	// Rows has the places of the batches for which it is open, or may become so.
	Rows map[int]bool
}

// KeyLength is the number of small letters and digits in a question's key.
const KeyLength = 6

// met is a question where a walk through the interview has met it.
type met struct {
	*Question
	key   string
	page  *Page
	topic words.Phrase
	// under is the question whose option by asks it, if that option is not chosen yet.
	under *Question
	by    *Option
	// blank says that it has no answer.
	blank bool
}

var riskAt = lazy.Regexp(`^assessment\.risks\[\d+\]`)

// keyOf leaves out the option that a question stands under, so that several options which ask the
// same share one key. A risk is known by its text, because its number depends on the other risks.
func (b *Batch) keyOf(q *Question) string {
	name := q.Name[strings.LastIndexByte(q.Name, '/')+1:]
	if at := riskAt.FindString(q.path); at != "" {
		name = "risk " + b.first(at+".text")
	}
	sum := sha256.Sum256([]byte(q.id + "|" + name))
	return strings.ToLower(base32.StdEncoding.EncodeToString(sum[:])[:KeyLength])
}

// isBlank reports whether an answer would replace nothing. A draft that was written by hand may
// answer a question in a way that is none of its options.
func (b *Batch) isBlank(q *Question) bool {
	if len(b.Answer(q)) > 0 || q.unless != "" && b.has(q.unless) {
		return false
	}
	return q.path == "" || !b.has(q.path) || b.isMissing(q)
}

// meet returns the interview's questions, with those that the options of a blank one would ask. It
// leaves out translations, and the reason for a change, which is the officer's own to give.
func (b *Batch) meet() (out []met) {
	var walk func(questions []*Question, at met)
	walk = func(questions []*Question, at met) {
		for _, q := range questions {
			m := at
			if q.Widget == Group {
				m.topic = q.Label
				walk(slices.DeleteFunc(slices.Clone(q.Beside), func(inner *Question) bool {
					return inner.After != "" && !slices.Contains(b.Answer(q.Beside[0]), inner.After) && b.isBlank(inner)
				}), m)
				continue
			}
			m.Question, m.key, m.blank = q, b.keyOf(q), b.isBlank(q)
			m.topic = or(q.Of, m.topic)
			out = append(out, m)
			answer := b.Answer(q)
			for _, o := range q.Options {
				if inner := at; slices.Contains(answer, o.Value) {
					inner.topic = slices.Concat(q.Label, words.Plain(" "), o.Label)
					walk(o.Then, inner)
				} else if m.blank {
					inner.under, inner.by = q, o
					walk(o.Then, inner)
				}
			}
			if m.blank {
				walk(slices.DeleteFunc(slices.Clone(q.Beside), func(beside *Question) bool { return beside.Lang != "" }), at)
			}
		}
	}
	for _, p := range b.Pages() {
		if p.ID != Why {
			walk(p.Questions, met{page: p})
		}
	}
	return out
}

// choices returns a question's options, and after them all terms that a search would find.
func (b *Batch) choices(q *Question) []*Option {
	if q.Widget == File {
		return nil
	}
	all := *q
	if q.Searchable {
		all.Options = slices.Clone(q.Options)
		b.offer(&all, allTerms(b.describe(q.path)))
	}
	return all.Options
}

// supposing returns a copy of the batch in which some questions have an option chosen.
func (b *Batch) supposing(chosen map[*Question]*Option, order []met) *Batch {
	c := &Batch{city: b.city, l: b.l, files: b.files}
	if b.nicknames != nil {
		c.nicknames = map[string]bool{}
	}
	for _, d := range b.Drafts {
		copied := *d
		copied.Body, copied.Files = proto.CloneOf(d.Body), slices.Clone(d.Files)
		c.Drafts = append(c.Drafts, &copied)
	}
	derived := c.derive()
	for _, m := range order {
		if o := chosen[m.Question]; o != nil {
			c.apply(m.Question, []string{o.Value})
		}
	}
	c.settle(derived)
	return c
}

// inquiry collects the questions of several batches.
type inquiry struct {
	order []string // the keys of all questions that were met, asked or not
	asked map[string]*Asked
	// brings has the keys that a question's options bring, by its key and the type of the system.
	// Trying options is slow, so it is done once for all rows of a type.
	brings map[[2]string][]string
}

// Inquire returns the questions that are open in any of some batches, and those that an option of
// theirs would bring, in the order of the interview. The rows of a table are asked only what they
// must answer. A question that a typed answer brings is open once that answer is taken.
func Inquire(batches []*Batch) (out []*Asked) {
	in := &inquiry{asked: map[string]*Asked{}, brings: map[[2]string][]string{}}
	for _, alike := range Table(batches).byShape() {
		b := batches[alike[0]]
		if b.IsCopied() {
			continue
		}
		all := b.meet()
		open := in.note(b, all, nil, nil, nil)
		in.try(b, all, open)
		for i := 0; i < len(open); i++ {
			for _, key := range in.brings[[2]string{open[i], b.first("deployment.type")}] {
				isAnswered := slices.ContainsFunc(all, func(m met) bool { return m.key == key && !m.blank })
				if !slices.Contains(open, key) && !isAnswered {
					open = append(open, key)
				}
			}
			for _, row := range alike {
				in.asked[open[i]].Rows[row] = true
			}
		}
	}
	sections := map[string]int{}
	for _, key := range in.order {
		if a := in.asked[key]; a != nil && len(a.Rows) > 0 {
			out = append(out, a)
			sections[a.Section.String()] = cmp.Or(sections[a.Section.String()], len(out))
		}
	}
	slices.SortStableFunc(out, func(a, b *Asked) int { return sections[a.Section.String()] - sections[b.Section.String()] })
	return out
}

// isAmong reports whether the question was met before. One that was optional then, and is not any
// more, counts as new.
func (m met) isAmong(known []met) bool {
	return slices.ContainsFunc(known, func(k met) bool { return k.key == m.key && (!k.blank || !k.Optional || m.Optional) })
}

// note adds the blank questions that are not among the known ones, and returns their keys. cause and
// option say which answer has brought them, unless they are nil.
func (in *inquiry) note(b *Batch, all, known []met, cause *Question, option *Option) (keys []string) {
	at := 0
	for _, m := range all {
		if i := slices.Index(in.order, m.key); i >= 0 {
			at = max(at, i+1)
		} else {
			in.order = slices.Insert(in.order, at, m.key)
			at++
		}
		// An option without a field of its own is another way to answer the question above it.
		isWanted := b.nicknames == nil || !m.Optional || m.path == ""
		hasNoChoice := m.Widget == Options && m.Options == nil && !m.Searchable
		if !m.blank || !isWanted || hasNoChoice || m.isAmong(known) {
			continue
		}
		if m.under == nil {
			m.under, m.by = cause, option
		}
		a := in.asked[m.key]
		if a == nil {
			a = &Asked{Question: m.Question, Key: m.key, Section: m.page.Title, Topic: m.topic, If: m.under, Rows: map[int]bool{}}
			a.Choices = b.choices(m.Question)
			in.asked[m.key] = a
		}
		if a.Optional && !m.Optional {
			a.Question = m.Question
		}
		for _, o := range m.Options {
			if m.Widget != File {
				a.Choices = withOption(a.Choices, o)
			}
		}
		if m.under == nil {
			a.If, a.IfAny = nil, nil
		} else if a.If != nil && a.If.Name == m.under.Name {
			a.IfAny = withOption(a.IfAny, m.by)
		}
		keys = append(keys, m.key)
	}
	return keys
}

func withOption(options []*Option, o *Option) []*Option {
	if slices.ContainsFunc(options, func(other *Option) bool { return other.Value == o.Value }) {
		return options
	}
	return append(slices.Clip(options), o)
}

// try notes what the options of some open questions bring, and goes on with those questions. The
// other questions of the page get their first option meanwhile, because some pages follow only from
// two answers, as that about licence plates does.
func (in *inquiry) try(b *Batch, all []met, open []string) {
	canTry := func(m met) bool { return m.blank && m.under == nil && len(m.Options) > 0 && m.Widget != File }
	for _, m := range all {
		memo := [2]string{m.key, b.first("deployment.type")}
		if _, tried := in.brings[memo]; tried || !canTry(m) || !slices.Contains(open, m.key) {
			continue
		}
		in.brings[memo] = nil
		others := map[*Question]*Option{}
		for _, other := range all {
			if canTry(other) && other.page == m.page && other.Question != m.Question && len(other.Options) > 1 {
				others[other.Question] = other.Options[0]
			}
		}
		known := slices.Concat(all, b.supposing(others, all).meet())
		for _, o := range m.Options {
			others[m.Question] = o
			c := b.supposing(others, all)
			after := c.meet()
			brought := in.note(c, after, known, m.Question, o)
			in.brings[memo] = append(in.brings[memo], brought...)
			in.try(c, after, brought)
		}
	}
}
