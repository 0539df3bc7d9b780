package watch

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/words"
)

// entry reports a new entry. Of the earlier ones, it reports only those that are void.
func (c *city) entry(ctx context.Context, src *client.LogReader, e audit.Entry) {
	isNew := e.Index >= c.news
	switch {
	case e.Void != "":
		c.report(Event{Kind: Alarm, Index: &e.Index, Text: fmt.Sprintf("entry %d is void: %s", e.Index, e.Void)})
	case e.Newer != "" && isNew:
		c.report(Event{Kind: Trouble, Index: &e.Index, Text: fmt.Sprintf("entry %d needs a newer program: %s", e.Index, e.Newer)})
	case e.Late && isNew:
		c.report(Event{Kind: Trouble, Index: &e.Index, Text: fmt.Sprintf("entry %d counts for nothing: it was signed with a key that had ended", e.Index)})
	case e.Statement != nil:
		if isNew {
			c.declared(ctx, src, e)
		}
		c.bodies[e.Statement.Subject] = e.Statement
		if s := e.Statement; changes.Owns(s) {
			c.owned[s.Subject] = true
		}
	}
}

// declared reports a statement and, for a later revision, its changes.
func (c *city) declared(ctx context.Context, src *client.LogReader, e audit.Entry) {
	s := e.Statement
	out := Event{Kind: Declared, Subject: s.Subject.String(), Revision: s.Revision, Index: &e.Index}
	body, unexplained, err := c.bodyAt(ctx, src, s)
	switch {
	case err != nil:
		out.Text = fmt.Sprintf("%s revision %d (entry %d): its body can't be read: %v", s.Subject, s.Revision, e.Index, err)
	default:
		out.Title = title(body)
		out.Text = fmt.Sprintf("%s %q (entry %d)", s.Subject, out.Title, e.Index)
	}
	c.changed(ctx, src, e, body, &out)
	if s.Operation == declaration.Withdraw {
		c.withdrawn = append(c.withdrawn[max(0, len(c.withdrawn)-maxWithdrawn+1):], withdrawal{s.Subject, sha256.Sum256([]byte(out.Title))})
	}
	if len(unexplained) > 0 {
		out.Text += "; " + unexplained.String()
	}
	c.report(out)
}

// changed adds to out what a statement changes.
func (c *city) changed(ctx context.Context, src *client.LogReader, e audit.Entry, body *declarationv1.Body, out *Event) {
	s := e.Statement
	r := changes.Revision{Subject: s.Subject.String(), Operation: s.Operation, New: body, Days: changes.DaysOf(c.bodies[s.Subject], s),
		Copied: s.Provenance == declaration.ImportedByOthers, WasOwn: c.owned[s.Subject]}
	if e.Previous != nil {
		out.Kind = Changed
		does := map[declaration.Operation]string{declaration.Amend: "amended", declaration.Withdraw: "WITHDRAWN", declaration.Reinstate: "reinstated"}[s.Operation]
		out.Text = fmt.Sprintf("%s %q revision %d, %s (entry %d)", s.Subject, out.Title, s.Revision, does, e.Index)
		if r.Old, _, _ = c.bodyAt(ctx, src, c.bodies[s.Subject]); r.Old == nil || body == nil {
			out.Text += "; its changes are unknown: a body is gone, or can't be read now"
			return
		}
	}
	if s.Postdated(s.DeclaredAt) {
		out.Text += ", from " + s.EffectiveOn.String()
	}
	out.Changes = changes.Diff(r, c.view(ctx, src))
	var weak, other []string
	for _, line := range changes.Group(out.Changes) {
		text := words.Typed(line.Sentence(words.English(), words.Plain(c.id)).String())
		if line[0].Effect == changes.Weakens {
			weak = append(weak, text)
		} else {
			other = append(other, text)
		}
	}
	switch {
	case len(weak) > 0:
		out.Kind = Weakened
		out.Text += " WEAKENS: " + strings.Join(weak, "; ")
	case len(other) > 0:
		out.Text += ": " + some(other)
	}
}

// maxWithdrawn is how many withdrawn records of a city a new record is compared with.
const maxWithdrawn = 1000

// withdrawal is a withdrawn record and the hash of its title.
type withdrawal struct {
	subject declaration.Subject
	title   [sha256.Size]byte
}

// view returns the city's records before the entry that is being read.
func (c *city) view(ctx context.Context, src *client.LogReader) changes.View {
	return changes.View{
		Sites: places.Reader(func(sum [sha256.Size]byte) ([]byte, error) { return src.Attachment(ctx, sum) }),
		Record: func(name string) *declarationv1.Body {
			subject, err := declaration.ParseSubject(name)
			if err != nil {
				return nil
			}
			body, _, _ := c.bodyAt(ctx, src, c.bodies[subject]) // Diff allows for a missing body
			return body
		},
		Namesake: func(kind declaration.Kind, name string) string {
			title := sha256.Sum256([]byte(name))
			for _, w := range slices.Backward(c.withdrawn) {
				if w.subject.Kind == kind && w.title == title {
					return w.subject.String()
				}
			}
			return ""
		},
	}
}

// bodyAt fetches and verifies the body of s, which is nil for a revision that did not count.
func (c *city) bodyAt(ctx context.Context, src *client.LogReader, s *declaration.Statement) (*declarationv1.Body, declaration.Unexplained, error) {
	if s == nil {
		return nil, nil, errors.New("no such revision")
	}
	raw, err := c.rawBody(ctx, src, s)
	if err != nil {
		return nil, nil, err
	}
	return s.ReadBody(raw)
}

// title names a record: by its name in its first language, or its nickname.
func title(b *declarationv1.Body) string {
	m := b.ProtoReflect()
	if fd := m.WhichOneof(m.Descriptor().Oneofs().ByName("record")); fd != nil {
		if labels := draft.Labels(m.Get(fd).Message()); len(labels) > 0 {
			return labels[0]
		}
	}
	return b.GetNickname()
}

// some lists the first few items.
func some(texts []string) string {
	const shown = 5
	if len(texts) > shown {
		return fmt.Sprintf("%s and %d more", strings.Join(texts[:shown], ", "), len(texts)-shown)
	}
	return strings.Join(texts, ", ")
}
