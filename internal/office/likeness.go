package office

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// Likeness says how a draft compares with an entry of the log. A greater one is further from it.
type Likeness int

const (
	// Same means that the entry says what the draft says.
	Same Likeness = iota
	// Untold means that a text is erased, or that the file with a withheld value is gone.
	Untold
	// Edited means that the draft declares the entry's record, but in other words.
	Edited
	// overtaken is a change that differs from the entry, whose record has changed again since.
	overtaken
	// unpublished is a draft about something else, or another change of the entry's record.
	unpublished
)

// compareEntry compares a draft with an entry. It does not change the draft.
func (o *Office) compareEntry(ctx context.Context, d *draft.Draft, rec *client.Record, in Folder) (Likeness, error) {
	st := rec.Statement
	if d.Operation != st.Operation || d.Kind() != "" && d.Kind() != st.Subject.Kind {
		return unpublished, nil
	}
	again := *d
	again.Body, again.Lines = proto.CloneOf(d.Body), maps.Clone(d.Lines)
	if d.Operation != declaration.Publish {
		return o.compareChange(ctx, &again, rec, in)
	}
	switch {
	case rec.Body == nil:
		return Untold, nil
	case d.Nickname() != rec.Body.GetNickname():
		return unpublished, nil
	case !sameTerms(d, st):
		return Edited, nil
	}
	return o.compareBody(ctx, &again, rec, in)
}

// compareChange applies an amendment, withdrawal or reinstatement to the revision before an entry,
// and compares the result with the entry.
func (o *Office) compareChange(ctx context.Context, d *draft.Draft, rec *client.Record, in Folder) (Likeness, error) {
	st := rec.Statement
	subject := st.Subject.String()
	before, err := o.Node.Link(ctx, subject, st.Revision-1)
	if err != nil {
		return 0, err
	}
	_, err = declaration.ParseSubject(d.Target)
	isNickname := err != nil
	switch {
	case !isNickname && d.Target != subject:
		return unpublished, nil
	case isNickname && before.Body != nil && d.Target != before.Body.GetNickname():
		return unpublished, nil
	case before.Body == nil || rec.Body == nil:
		return Untold, nil
	}
	d.Target = subject
	if sameTerms(d, st) && shorthand.Amend(d, before.Body, o.Workspace, in) == nil {
		if like, err := o.compareBody(ctx, d, rec, in); err != nil || like != Edited {
			return like, err
		}
	}
	last, err := o.Node.Link(ctx, subject, 0)
	if err != nil || last.Statement.Revision > st.Revision {
		return overtaken, err
	}
	return unpublished, nil
}

// sameTerms reports whether a draft gives a statement's day and provenance, with the defaults of
// the day on which that was signed.
func sameTerms(d *draft.Draft, st *declaration.Statement) bool {
	day := cmp.Or(d.EffectiveOn, declaration.DateOf(st.DeclaredAt))
	keepsDay := d.EffectiveOn == (declaration.Date{}) && onlyReveals(d)
	_, stated := d.Lines["provenance"]
	staysCopy := d.Operation == declaration.Amend && (st.Provenance == declaration.ImportedByOthers || st.Provenance.Imported() && !stated)
	return (day == st.EffectiveOn || keepsDay) && (cmp.Or(d.Provenance, declaration.CityOwn) == st.Provenance || staysCopy)
}

// compareBody numbers a draft and hides its values as was done for an entry, and compares the
// bodies. It returns Same, Untold or Edited.
func (o *Office) compareBody(ctx context.Context, d *draft.Draft, rec *client.Record, in Folder) (Likeness, error) {
	err := draft.Number([]*draft.Draft{d}, &linked{ctx, o.Node, rec})
	if errors.As(err, new(draft.Problems)) {
		return Edited, nil
	}
	if err != nil {
		return 0, err
	}
	ours, like := hideAs(d.Body, rec, in)
	theirs := proto.CloneOf(rec.Body)
	ours.Nonce, theirs.Nonce = nil, nil
	if pairing.IsMadeUp(ours.GetSourceId()) && pairing.IsMadeUp(theirs.GetSourceId()) { // See disguiseIDs.
		ours.SourceId = theirs.SourceId
	}
	a, badOurs := declaration.FormatBody(ours)
	b, badTheirs := declaration.FormatBody(theirs)
	if cmp.Or(badOurs, badTheirs) == nil && bytes.Equal(a, b) {
		return like, nil
	}
	return Edited, nil
}

// hideAs returns a copy of body whose withheld values are hidden with the salts of an entry. The
// salts are in the officer's files. If one is gone, it takes the entry's hashes and returns Untold.
func hideAs(body *declarationv1.Body, rec *client.Record, in Folder) (*declarationv1.Body, Likeness) {
	opened := proto.CloneOf(rec.Body)
	var salts bytes.Buffer
	for _, w := range body.GetWithheld() {
		if withholding.Pending(w) && withholding.Reveal(opened, w.GetFieldPath(), in.ReadFile) == nil {
			salts.Write(opened.GetRevealed()[len(opened.GetRevealed())-1].GetSalt())
		}
	}
	if hidden, _, err := withholding.Hide(body, rec.Statement.Subject, rec.Statement.Revision, &salts); err == nil {
		return hidden, Same
	}
	hidden, theirs := withholding.Preview(body), rec.Body.GetWithheld()
	for i, w := range hidden.GetWithheld()[:min(len(body.GetWithheld()), len(theirs))] {
		w.SaltedSha256 = theirs[i].GetSaltedSha256()
	}
	return hidden, Untold
}

// linked is a draft.Registry that knows only an entry's own number and the records that it links
// to. It finds those under any nickname that they have had.
type linked struct {
	ctx  context.Context //nolint:containedctx // draft.Registry's methods take none; it lives for one comparison
	node *client.Client
	from *client.Record
}

// Next implements draft.Registry.
func (l *linked) Next(declaration.Kind) (uint32, error) { return l.from.Statement.Subject.Number, nil }

// Lookup implements draft.Registry.
func (l *linked) Lookup(kind declaration.Kind, nickname string) (declaration.Subject, bool, error) {
	if kind == l.from.Statement.Subject.Kind && nickname == l.from.Body.GetNickname() {
		return declaration.Subject{}, false, nil // A record that it replaces may have had its nickname.
	}
	for _, link := range (&draft.Draft{Body: l.from.Body}).References() {
		subject, err := declaration.ParseSubject(link)
		if err != nil || subject.Kind != kind {
			continue
		}
		all, err := l.node.History(l.ctx, link, "")
		if err != nil {
			return subject, false, err
		}
		if slices.ContainsFunc(all, func(r *client.Record) bool { return r.Body.GetNickname() == nickname }) {
			return subject, true, nil
		}
	}
	return declaration.Subject{}, false, nil
}
