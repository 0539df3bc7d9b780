package office

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// outlook is the log as it will be once the parts that are prepared so far have been sent.
type outlook struct {
	log     *History
	overlay *changes.Overlay
	revised map[declaration.Subject]*Part // the last part that has a revision of each record
	// updates has those of the runs so far, by a run or its id. It has nil for a run that is none.
	updates map[any]*listUpdate
	told    []*news.Update
}

func newOutlook(log *History) *outlook {
	return &outlook{log: log, overlay: changes.NewOverlay(log), revised: map[declaration.Subject]*Part{}, updates: map[any]*listUpdate{}}
}

// pin notes which revision each of a part's numbered drafts follows, so that Send notices a
// colleague's change. It refuses a draft that could not be signed after an earlier one of this run:
// an amendment is made from the record in the log, and would undo that earlier change. A long form
// holds the whole record, so it may follow another file.
func (o *outlook) pin(p *Part, drafts []*draft.Draft) error {
	p.compared = map[*draft.Draft]proof.Hash{}
	for _, d := range drafts {
		earlier := o.revised[d.Subject]
		o.revised[d.Subject] = p
		switch {
		case d.Operation == declaration.Publish:
		case earlier == p:
			return refusal(fmt.Errorf("%s changes %s twice", p.File, d.Subject),
				"nothing was sent; write both changes as one")
		case earlier != nil && hasBase(d):
			return refusal(fmt.Errorf("%s and %s both change %s", earlier.File, p.File, d.Subject),
				"nothing was sent; write both changes as one, or publish one file after the other")
		case earlier == nil && !hasBase(d) && !p.Copies:
			if last := o.log.lastOf(d.Subject); last != nil {
				p.compared[d] = last.Hash
			}
		}
	}
	return o.log.Err()
}

// addSigned adds the records that an earlier run has signed for a part, and that the log lacks.
func (o *outlook) addSigned(p *Part, free *numbers) error {
	for _, e := range p.underway {
		o.revised[e.Statement.Subject] = p
		free.earlier.add([]*draft.Draft{{Operation: e.Statement.Operation, Subject: e.Statement.Subject, Body: e.Body}})
	}
	o.overlay.Append(p.underway)
	return o.log.Err()
}
