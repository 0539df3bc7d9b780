package watch

import (
	"context"
	"errors"
	"fmt"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// entry reports a new entry. It skips the entries that the log held when it was first read.
func (c *city) entry(ctx context.Context, src *client.LogReader, e audit.Entry, first bool) {
	switch {
	case e.Void != "":
		c.report(Event{Kind: Alarm, Index: &e.Index, Text: fmt.Sprintf("entry %d is void: %s", e.Index, e.Void)})
	case e.Newer != "" && !first:
		c.report(Event{Kind: Trouble, Index: &e.Index, Text: fmt.Sprintf("entry %d needs a newer program: %s", e.Index, e.Newer)})
	case e.Statement != nil:
		if !first {
			c.declared(ctx, src, e)
		}
		c.bodies[e.Statement.Subject] = e.Statement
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
	if e.Previous != nil {
		c.changed(ctx, src, e, body, &out)
	}
	if len(unexplained) > 0 {
		out.Text += "; " + unexplained.String()
	}
	c.report(out)
}

// changed reports the changes in a later revision.
func (c *city) changed(ctx context.Context, src *client.LogReader, e audit.Entry, body *declarationv1.Body, out *Event) {
	s := e.Statement
	out.Kind = Changed
	does := map[declaration.Operation]string{declaration.Amend: "amended", declaration.Withdraw: "WITHDRAWN", declaration.Reinstate: "reinstated"}[s.Operation]
	out.Text = fmt.Sprintf("%s %q revision %d, %s (entry %d)", s.Subject, out.Title, s.Revision, does, e.Index)
	old, _, err := c.bodyAt(ctx, src, c.bodies[s.Subject])
	if err != nil || body == nil {
		out.Text += "; its changes are unknown: a body is gone, or can't be read now"
		return
	}
	out.Changes = draft.Compare(s.Operation, old, body)
	var weak, other []string
	for _, d := range out.Changes {
		text := fmt.Sprintf("%s: %s → %s", d.Path, d.Old, d.New)
		if d.Effect == draft.Weakens {
			weak = append(weak, text)
		} else {
			other = append(other, text)
		}
	}
	switch {
	case len(weak) > 0:
		out.Kind = Weakened
		out.Text += " WEAKENS " + strings.Join(weak, "; ")
	case len(other) > 0:
		out.Text += ": " + some(other)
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
