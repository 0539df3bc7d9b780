package check

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/words"
)

// shownChange is a change of the revision that show prints.
type shownChange struct {
	Effect   changes.Effect `json:"effect"`
	Topic    string         `json:"topic"`
	Field    string         `json:"field"`
	Sentence string         `json:"sentence"`
	Edits    changes.Edits  `json:"edits,omitempty"`
}

// changesIn returns what rec changed. If the node does not give all that this rests on, it warns
// and returns nothing, because a part could lack a weakening.
func changesIn(ctx context.Context, a *app.App, c records, rec *client.Record, q *query) (out []shownChange) {
	l, lang := q.language(), cmp.Or(q.lang, rec.Body.GetLanguage())
	h := newNodeHistory(ctx, c, rec.Index)
	all := changes.Explain(rec.Statement, rec.Body, h)
	if len(all) == 0 && h.err == nil {
		return nil
	}
	city := l.Own(h.Record(declaration.Subject{Kind: declaration.Member, Number: 1}).GetMember().GetNames())
	if h.err != nil {
		a.Note("%s", a.Fit("warning: what this revision changed is not shown: "+term.Line(h.err.Error())))
		return nil
	}
	if city == nil {
		city = words.Plain(rec.Statement.City)
	}
	for _, change := range all {
		for _, v := range []*changes.Value{&change.Name, &change.Item, &change.Old, &change.New} {
			v.Texts = only(v.Texts, func(t changes.Text) bool { return t.Lang == lang })
		}
		change.Edits = only(change.Edits, func(e changes.Edit) bool { return e.Lang == lang })
		out = append(out, shownChange{change.Effect, change.Topic, change.Field, change.Sentence(l, city).String(), change.Edits})
	}
	return out
}

// only returns the first text in the language in which show prints the record, or else all texts.
func only[S ~[]T, T any](texts S, inLanguage func(T) bool) S {
	if i := slices.IndexFunc(texts, inLanguage); i >= 0 {
		return texts[i : i+1]
	}
	return texts
}

func printChanges(a *app.App, all []shownChange, l *words.Language) {
	say := func(head, text string) {
		a.Say("%s", term.Hang(term.Padded(head, 13), term.Line(words.Typed(text)), a.Width()))
	}
	if len(all) > 0 {
		a.Say("\nWhat this revision changed:")
	}
	for _, c := range all {
		say(string(c.Effect), c.Sentence)
		if edit := c.Edits.In(l); edit != nil {
			say("", edit.Marked())
		}
	}
}

// nodeHistory is the changes.History of a log before one of its entries, as a node tells it.
type nodeHistory struct {
	ctx         context.Context // The methods of a History take none.
	node        records
	before      uint64 // the index of the entry
	read        map[declaration.Subject][]*client.Record
	withdrawals map[declaration.Kind]*changes.Withdrawals
	err         error // of the first read that failed
}

func newNodeHistory(ctx context.Context, node records, before uint64) *nodeHistory {
	return &nodeHistory{
		ctx:         ctx,
		node:        node,
		before:      before,
		read:        map[declaration.Subject][]*client.Record{},
		withdrawals: map[declaration.Kind]*changes.Withdrawals{},
	}
}

// revisions returns a subject's revisions before the entry, and all of them.
func (h *nodeHistory) revisions(subject declaration.Subject) (earlier, all []*client.Record) {
	all, known := h.read[subject]
	if !known && h.err == nil {
		var err error
		if all, err = h.node.History(h.ctx, subject.String(), ""); !client.IsMissing(err) && !errors.Is(err, index.ErrNotFound) {
			h.err = err
		}
		h.read[subject] = all
	}
	return slices.DeleteFunc(slices.Clone(all), func(r *client.Record) bool { return r.Index >= h.before }), all
}

func (h *nodeHistory) Previous(subject declaration.Subject) (*declarationv1.Body, declaration.Date) {
	earlier, _ := h.revisions(subject)
	if len(earlier) == 0 {
		return nil, declaration.Date{}
	}
	last := earlier[len(earlier)-1]
	return last.Body, last.Statement.EffectiveOn
}

func (h *nodeHistory) WasOwn(subject declaration.Subject) bool {
	earlier, _ := h.revisions(subject)
	return slices.ContainsFunc(earlier, func(r *client.Record) bool { return changes.Owns(r.Statement) })
}

// Record gives the first revision of a record that came later: a link may point forward in a batch.
func (h *nodeHistory) Record(subject declaration.Subject) *declarationv1.Body {
	earlier, all := h.revisions(subject)
	if len(all) == 0 {
		return nil
	}
	return all[max(0, len(earlier)-1)].Body
}

func (h *nodeHistory) Stands(subject declaration.Subject) bool {
	earlier, _ := h.revisions(subject)
	return len(earlier) == 0 || earlier[len(earlier)-1].Statement.Operation != declaration.Withdraw
}

// Namesakes misses a record that has been reinstated since, because a node lists only those that
// are withdrawn today.
func (h *nodeHistory) Namesakes(kind declaration.Kind, key changes.NameKey) []declaration.Subject {
	if h.withdrawals[kind] != nil {
		return h.withdrawals[kind].Namesakes(kind, key)
	}
	withdrawals := &changes.Withdrawals{}
	h.withdrawals[kind] = withdrawals
	err := h.node.Withdrawn(h.ctx, kind, func(r *client.Record) error {
		if r.Index < h.before {
			withdrawals.Note(r.Index, r.Statement, r.Body)
		}
		return nil
	})
	h.err = cmp.Or(h.err, err)
	return withdrawals.Namesakes(kind, key)
}

func (h *nodeHistory) Sites(body *declarationv1.Body) (changes.Sites, error) {
	return places.Read(body, func(sum [sha256.Size]byte) ([]byte, error) {
		get, err := h.node.Attachments(h.ctx)
		if err != nil {
			return nil, err
		}
		return get(sum)
	})
}
