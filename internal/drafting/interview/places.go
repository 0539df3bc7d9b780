package interview

import (
	"errors"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/words"
)

// System returns the batch's first deployment, or nil.
func (b *Batch) System() *draft.Draft { return b.draftAt(string(declaration.Deployment)) }

// sites asks where a system is. A list in an attachment is counted, and not asked for again.
func (b *Batch) sites() *Question {
	q := b.ask("sites", "deployment.sites").optional()
	if listed := b.attachedPlaces(); listed != nil {
		q.Hint, q.Explains = b.l.Say("desk.q.sites.attached", "places", listed), false
	}
	return q
}

// attachedPlaces says how many sites the system has in attachments. It returns nil if it has none.
func (b *Batch) attachedPlaces() words.Phrase {
	n := 0
	for _, list := range declaration.SiteLists(b.System().Body) {
		n += list.Count
	}
	if n == 0 {
		return nil
	}
	return b.l.Say("change.places.entries", "n", n)
}

// devices returns how many devices some sites have. A site that does not say it has one.
func devices(sites []*declarationv1.Site) (n int) {
	for _, s := range sites {
		if s.Units == nil {
			n++
		}
		n += int(s.GetUnits())
	}
	return n
}

// PutPlaces gives the system more sites, or with replace other ones, and counts their devices anew.
// count is the number of devices that come with the sites, or 0 if that is not known. A list that is too long for the record
// becomes attachments, which the caller must save beside the batch's file. Their names begin with stem.
func (b *Batch) PutPlaces(stem string, sites []*declarationv1.Site, details *importer.Details, count int, replace bool) ([]places.File, error) {
	d := b.System()
	if d == nil {
		return nil, errors.New("only a system has places")
	}
	before, system := b.derive(), d.Body.GetDeployment()
	if replace {
		declaration.DropWords(d.Body, declaration.Cell.IsDetail)
		for _, list := range declaration.SiteLists(d.Body) {
			d.Body.Attachments = slices.DeleteFunc(d.Body.Attachments, func(a *declarationv1.Attachment) bool { return a == list.Attachment })
		}
		dropLooseParts(d)
		system.Sites = nil
	}
	isCounted := count > 0 && (system.Units != nil || len(system.GetSites()) == 0)
	count += devices(system.GetSites())
	earlier, err := importer.ReadDetails(d.Body, b.attachment, system.GetSites())
	if err != nil {
		return nil, err
	}
	files, err := details.Adding(earlier).Put(d, stem)
	if err != nil {
		return nil, err
	}
	lists, err := places.Put(d, stem, slices.Concat(system.GetSites(), sites))
	if err != nil {
		return nil, err
	}
	b.settle(before)
	system.Units = proto.Uint32(uint32(min(count, math.MaxInt32))) //nolint:gosec // It is not negative.
	if !isCounted {
		system.Units = nil
	}
	return append(files, lists...), nil
}
