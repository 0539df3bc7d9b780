package watch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

// lookAhead is how many entries a link may point forward: the most that a node takes in one batch.
const lookAhead = 2000

// take queues an entry, and reports the oldest if its batch has been read whole. An entry may link
// to a record that its batch publishes after it, and is compared through that link.
func (c *city) take(ctx context.Context, src *client.LogReader, e audit.Entry) {
	c.queue = append(c.queue, e)
	if s := e.Statement; s != nil {
		c.past.leaves[s.BodySHA256], c.past.texts[e.Leaf] = e.Leaf, text{s.Subject, s.Revision, s.BodySHA256}
	}
	if s := e.Statement; s != nil && e.Void == "" && !e.Late && s.Operation == declaration.Publish {
		c.past.newest[s.Subject] = s
	}
	c.drain(ctx, src, lookAhead)
}

// retry goes through the saved statements again, at most once an hour, if some lacked a body. Such
// an entry may weaken a promise.
func (c *city) retry(ctx context.Context, src *client.LogReader) {
	if len(c.Unread) == 0 || c.w.opts.Now().Before(c.retryAt) {
		return
	}
	c.past, c.retryAt = newPast(), c.w.opts.Now().Add(time.Hour)
	if err := c.live.Replay(func(e audit.Entry) { c.take(ctx, src, e) }); err != nil {
		c.w.broken = fmt.Errorf("%w: %w", ErrDamaged, err)
	}
}

// drain reports the oldest entries of the queue, until at most keep are left.
func (c *city) drain(ctx context.Context, src *client.LogReader, keep int) {
	for len(c.queue) > keep {
		c.entry(ctx, src, c.queue[0])
		c.queue = c.queue[1:]
	}
	if keep > 0 {
		return
	}
	h := &history{city: c, ctx: ctx, src: src}
	c.foldUpdates(h)
	c.foldErasures(h)
	for _, e := range c.found {
		if c.Unread[*e.Index] {
			c.once(e)
		} else {
			c.report(e)
		}
	}
	c.queue, c.found = nil, nil
}

// entry reports a new entry. Of the earlier ones, it reports only those that are void.
func (c *city) entry(ctx context.Context, src *client.LogReader, e audit.Entry) {
	isNew := e.Index >= c.News || c.Refused[e.Index] || c.Unread[e.Index]
	refusedBefore := c.Refused[e.Index] && e.Index < c.News
	delete(c.Refused, e.Index)
	delete(c.Unread, e.Index)
	if e.Void != "" || e.Newer != "" && isNew {
		c.Refused[e.Index] = true
	}
	switch {
	case refusedBefore && c.Refused[e.Index]:
	case e.Void != "":
		c.found = append(c.found, Event{Kind: Alarm, Index: &e.Index, name: fmt.Sprintln("void", c.Origin, e.Index), Text: fmt.Sprintf("entry %d is void: %s", e.Index, c.w.advise(e.Void))})
	case e.Newer != "" && isNew:
		c.found = append(c.found, Event{Kind: Trouble, Index: &e.Index, Text: fmt.Sprintf("entry %d needs a newer program: %s", e.Index, e.Newer)})
	case e.Late && isNew:
		c.found = append(c.found, Event{Kind: Trouble, Index: &e.Index, Text: fmt.Sprintf("entry %d counts for nothing: it was signed with a key that had ended", e.Index)})
	case e.Statement != nil:
		var body *declarationv1.Body
		if isNew {
			body = c.declared(ctx, src, e)
		}
		c.past.note(e.Index, e.Statement, body)
	}
}

// declared reports a statement and, for a later revision, its changes. It returns the body, or nil.
func (c *city) declared(ctx context.Context, src *client.LogReader, e audit.Entry) *declarationv1.Body {
	s := e.Statement
	out := Event{Kind: Declared, Subject: s.Subject.String(), Revision: s.Revision, Index: &e.Index}
	out.name, c.lacks, c.texts = string(s.Format()), false, nil
	body, unexplained, err := c.bodyAt(ctx, src, s)
	switch {
	case err != nil:
		out.Text = fmt.Sprintf("%s revision %d (entry %d): its body can't be read: %v", s.Subject, s.Revision, e.Index, err)
	case c.past.repeats(s, body):
		return body
	default:
		out.Title = title(body)
		out.Text = fmt.Sprintf("%s %q (entry %d)", s.Subject, out.Title, e.Index)
	}
	out.bodies, out.entry = append(out.bodies, body), changes.Entry{Statement: s, Body: body}
	c.changed(ctx, src, e, body, &out)
	c.erased(s, body, &out)
	out.Texts = slices.Compact(slices.Sorted(slices.Values(c.texts)))
	if s.Operation == declaration.Publish && s.Provenance == declaration.ImportedByCity {
		out.Text += "; imported, so what it describes may be older"
	}
	if len(unexplained) > 0 {
		out.Text += "; " + unexplained.String()
	}
	if reason := words.English().Own(body.GetReason()); c.w.keeps() && reason != nil && e.Previous != nil && len(out.Changes) > 0 {
		out.Text += fmt.Sprintf("; the reason given: %q", words.Typed(reason.String()))
		c.past.reasons[out.Subject] = body.GetReason()
	}
	if c.w.wantsEvent(out) && !c.w.mentions(out) {
		out.bodies = (&history{city: c, ctx: ctx, src: src}).owner(s.Subject, body)
	}
	if out.Kind == Weakened || out.mayWeaken() {
		out.Check = fmt.Sprintf("cityproof dossier %s/%s", s.City, cmp.Or(out.Erases, out.Subject))
	}
	if c.lacks && c.w.keeps() && out.Kind != Weakened {
		c.Unread[e.Index], out.name = true, "unread "+out.name
	}
	c.found = append(c.found, out)
	return body
}

// erased words a notice of erasure as one. That of a promise may hide a weakening, so it has that kind.
func (c *city) erased(s *declaration.Statement, body *declarationv1.Body, out *Event) {
	e := s.Erasure(body)
	if e == nil || c.past.texts[e.Leaf].body != e.Body {
		return
	}
	gone := c.past.texts[e.Leaf]
	c.noteErased(e.Body)
	c.texts = []string{fmt.Sprintf("%x", s.BodySHA256)}                     // Its event quotes only the notice.
	out.Erases, out.bodies = gone.subject.String(), append(out.bodies, nil) // That text may have had any word.
	out.erased = news.Version{Subject: gone.subject, Revision: gone.revision}
	out.Text = fmt.Sprintf("the text of %s revision %d is erased, and can no longer be compared; the ground: %s; the notice: %s",
		gone.subject, gone.revision, words.English().Enum(body.GetNotice().GetErasure().GetGround()), out.Text)
	if gone.subject.Kind == declaration.Commitment {
		out.Kind = Weakened
	}
}

// changed adds to out what a statement changes.
func (c *city) changed(ctx context.Context, src *client.LogReader, e audit.Entry, body *declarationv1.Body, out *Event) {
	s := e.Statement
	h := &history{city: c, ctx: ctx, src: src}
	if e.Previous != nil {
		out.Kind = Changed
		does := map[declaration.Operation]string{declaration.Amend: "amended", declaration.Withdraw: "WITHDRAWN", declaration.Reinstate: "reinstated"}[s.Operation]
		out.Text = fmt.Sprintf("%s %q revision %d, %s (entry %d)", s.Subject, out.Title, s.Revision, does, e.Index)
		h.old = h.Record(s.Subject)
		out.bodies = append(out.bodies, h.old)
		if h.old == nil || body == nil {
			out.Text += "; its changes are unknown: a body is gone, or can't be read now"
			return
		}
	}
	if s.Postdated(s.DeclaredAt) {
		out.Text += ", from " + s.EffectiveOn.String()
	}
	if s.Provenance == declaration.ImportedByOthers && !h.WasOwn(s.Subject) && !s.Postdated(s.DeclaredAt) {
		out.Text += ", read on " + s.EffectiveOn.String() + " in the observer's word"
	}
	out.Changes = changes.Explain(s, body, h)
	if len(out.Changes) > 0 {
		out.Text += tell(out.Changes, c.name(h))
		if out.Changes[0].Effect == changes.Weakens { // Those come first.
			out.Kind = Weakened
		}
	}
	if h.unread {
		c.lacks = true
		out.Text += "; it may continue a withdrawn record that was not read"
	}
}

// bodyAt fetches and verifies the body of s, which is nil for a revision that did not count.
func (c *city) bodyAt(ctx context.Context, src *client.LogReader, s *declaration.Statement) (*declarationv1.Body, declaration.Unexplained, error) {
	if s == nil {
		return nil, nil, errors.New("no such revision")
	}
	raw, err := c.rawBody(ctx, src, s)
	if err != nil {
		c.missed(err)
		return nil, nil, err
	}
	c.texts = append(c.texts, fmt.Sprintf("%x", s.BodySHA256))
	return s.ReadBody(raw)
}

// missed notes a file that may be fetched another time.
func (c *city) missed(err error) {
	c.lacks = c.lacks || !errors.Is(err, errErased)
}

// title names a record: by its name in its first language, or its nickname.
func title(b *declarationv1.Body) string {
	if b.GetCommitment() != nil { // A denial has no text.
		return words.Typed(words.English().RecordName(b).String())
	}
	if record, _ := declaration.Record(b); record != nil {
		if labels := draft.Labels(record); len(labels) > 0 {
			return words.Typed(labels[0])
		}
	}
	return b.GetNickname()
}

// name returns what sentences call the member: its name in the registry, or else in its own record.
func (c *city) name(h *history) words.Phrase {
	if c.w.follower != nil {
		return words.Plain(cmp.Or(c.w.follower.Roster().Member(c.ID).Entry.GetName(), c.ID))
	}
	names := h.Record(declaration.Subject{Kind: declaration.Member, Number: 1}).GetMember().GetNames()
	if name := words.English().Own(names); name != nil {
		return name
	}
	return words.Plain(c.ID)
}

// tell words changes for one line of text, each effect before its sentences. Of a long list it
// gives all that weakens or is not compared, and counts the rest.
func tell(all []changes.Change, city words.Phrase) string {
	const shown = 20
	var b strings.Builder
	lines := changes.Group(all)
	for i, line := range lines {
		if i >= shown && line[0].Effect != changes.Weakens && line[0].Effect != changes.NotCompared {
			fmt.Fprintf(&b, "; and %d more", len(lines)-i)
			break
		}
		if i > 0 {
			b.WriteString(";")
		}
		if i == 0 || line[0].Effect != lines[i-1][0].Effect {
			fmt.Fprintf(&b, " %s:", line[0].Effect)
		}
		b.WriteString(" " + line.Sentence(words.English(), city).String())
		if edit := line[0].Edits.In(words.English()); edit != nil && (len(line) == 1 || line[0].InWords()) {
			b.WriteString(" (" + edit.Marked() + ")")
		}
	}
	return words.Typed(b.String())
}
