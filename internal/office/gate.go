package office

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file is the one gate through which a table's rows get to the signature. It holds drafts against
// the town's cards, and works out the cards that Send writes before it signs.

var (
	// ErrOutdated means that somebody has decided about a table after some drafts were made of it.
	ErrOutdated = errors.New("the town's decisions about this table have changed since it was read")
	// ErrTableWaits means that an earlier batch of a table waits for a second signature.
	ErrTableWaits = errors.New("an earlier update of this table waits for a second signature")
)

const bringAgain = "nothing was published; bring the table again at the desk, or with cityproof import --update"

// gate is one check of a plan.
type gate struct {
	*Office
	plan   *Plan
	stops  *stoplist.List
	cards  []*update.Card
	city   *City // nil until it is needed
	groups []*group
	// memory is the content of the folder's update.MemoryFile, or nil.
	memory []byte
}

// group has the drafts of one run, or those of one source that name none.
type group struct {
	origin assumption.Origin
	part   *Part // the first that has one of them
	drafts []*draft.Draft
	partOf map[*draft.Draft]*Part
	run    *update.Run // nil for drafts without one
}

// passGate adds to the parts' problems what the town has decided against, and fills in the plan's cards.
func (o *Office) passGate(ctx context.Context, plan *Plan, stops *stoplist.List) error {
	groups, attached := groupsOf(plan), attachedTables(plan)
	if o.SkipsStopList || groups == nil && attached == nil {
		return nil
	}

	g := &gate{Office: o, plan: plan, stops: stops, groups: groups}
	plan.gate = g
	var err error
	g.cards, err = o.Tables(ctx)
	isImport := func(some *group) bool {
		return some.origin.Run != "" || some.part.Run != nil || slices.ContainsFunc(some.drafts, isImported)
	}
	if err != nil && (!errors.Is(err, ErrNoCards) || slices.ContainsFunc(groups, isImport)) {
		return err
	}

	if o.Home != "" {
		if g.memory, err = o.Home.TableMemory(); err != nil {
			return err
		}
	}

	for _, a := range attached {
		g.objectToAttached(a)
	}
	for _, some := range groups {
		switch {
		case some.part.Run != nil:
			err = g.passUpdate(ctx, some)
		case some.origin.Run != "":
			err = g.passDrafts(ctx, some)
		default:
			err = g.passOthers(ctx, some)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func isImported(d *draft.Draft) bool {
	return d.Operation == declaration.Publish && importer.IsOwnID(d.Body.GetSourceId())
}

// groupsOf returns the drafts that may have a table's rows or places. Nothing holds up a withdrawal or an erasure by hand.
func groupsOf(plan *Plan) (groups []*group) {
	for _, p := range plan.ToSend() {
		isUrgent := urgentAmong(p.Unsigned)
		for _, d := range p.Unsigned {
			origin, hasOrigin := assumption.OriginOf(d)
			hasPlaces := len(d.Body.GetDeployment().GetSites())+len(declaration.SiteLists(d.Body)) > 0
			if p.Copies || p.Run == nil && (isUrgent(d) || !hasOrigin && !isImported(d) && !hasPlaces) {
				continue
			}
			if p.Run != nil {
				origin = assumption.Origin{}
			}

			at := slices.IndexFunc(groups, func(g *group) bool { return g.origin.Run == origin.Run && (origin.Run != "" || g.part == p) })
			if at < 0 {
				at = len(groups)
				groups = append(groups, &group{origin: origin, part: p, partOf: map[*draft.Draft]*Part{}})
			}
			groups[at].drafts = append(groups[at].drafts, d)
			groups[at].partOf[d] = p
		}
	}
	return groups
}

func (g *group) files() declaration.Getter {
	return func(sum [sha256.Size]byte) ([]byte, error) {
		for _, d := range g.drafts {
			if i := slices.IndexFunc(d.Files, func(f draft.File) bool { return f.SHA256 == sum }); i >= 0 {
				return g.partOf[d].Folder.Content(d.Files[i])
			}
		}
		return filesOf(g.part.Drafts, g.part.Folder)(sum)
	}
}

// passUpdate takes drafts whose run has just held them against all that the town has.
func (g *gate) passUpdate(ctx context.Context, some *group) error {
	run := some.part.Run
	some.run = run
	switch {
	case some.part.signed != nil: // Its card was written before its first signature.
		return nil
	case run.IsUnreviewed:
		return misuse(ErrUnreviewed, bringAgain)
	case !run.IsCurrent(g.cards):
		return Outage.With(Reread, ErrOutdated, bringAgain)
	}
	return g.follow(ctx, some, run, run.Read)
}

// passDrafts takes drafts that were saved with their run.
func (g *gate) passDrafts(ctx context.Context, some *group) error {
	run, _, err := readRun(some.origin.Run, some.part.Folder, g.Home)
	if err != nil {
		return err // Prepare has just read it for the review.
	}
	some.run = run
	if err := g.readCity(ctx); err != nil {
		return err
	}

	old, err := g.cardOf(run, some.part.File)
	if err != nil {
		return err
	}
	for _, p := range g.plan.Parts {
		run.Unticked = append(run.Unticked, p.unticked...)
	}
	if err := g.object(some, old, run.Confirmed); err != nil || g.plan.Problems() != nil || some.part.signed != nil {
		return err
	}
	return g.follow(ctx, some, run, old)
}

// passOthers takes drafts without a run: those of earlier releases, and typed ones with places.
func (g *gate) passOthers(ctx context.Context, some *group) error {
	needsCity := func(d *draft.Draft) bool { return isImported(d) || d.HasFileOfPlaces }
	if !slices.ContainsFunc(some.drafts, needsCity) { // Most have no declined place, which saves reading the city.
		all, err := update.Objections(update.Log{Cards: g.cards, Stops: g.stops}, g.memory, some.drafts, some.files(), g.Now())
		if err != nil || all == nil {
			return err
		}
	}
	if err := g.readCity(ctx); err != nil {
		return err
	}
	return g.object(some, nil, nil)
}

// cardOf returns the card of a saved run, or nil if the run begins a table. It may give that table another name.
func (g *gate) cardOf(run *update.Run, file string) (*update.Card, error) {
	at := slices.IndexFunc(g.cards, run.IsOpenIn)
	isOpen := at >= 0
	if !isOpen {
		at = slices.IndexFunc(g.cards, func(c *update.Card) bool { return c.Name == run.Table || run.IsNamed && c.As == run.Table })
	}
	var old *update.Card
	if at >= 0 {
		old = g.cards[at]
	}

	switch {
	case run.Fits(old):
		return old, nil
	case isOpen || run.BaseMapping != "":
		return nil, misuse(fmt.Errorf("%s: %w", file, ErrOutdated), bringAgain+", and throw these drafts away")
	case run.IsNamed:
		return nil, misuse(fmt.Errorf("%s: %w: %q", file, ErrTableExists, old.Name),
			"nothing was published; to publish what has changed in it, import it with --update. If this is another table, give it another name")
	}
	run.Table = update.FreeName(run.Table, g.cards)
	return nil, nil
}

// ErrTableExists means that drafts were made without the card that their table has.
var ErrTableExists = errors.New("the town has decided about this table already")

func (g *gate) readCity(ctx context.Context) (err error) {
	if g.city != nil {
		return nil
	}
	if g.city, err = ReadCity(ctx, g.Node, nil); err != nil {
		return err
	}
	return update.Link(g.log())
}

func (g *gate) log() update.Log {
	return update.Log{Records: g.city.Records, Revision: g.city.Revision, Attachment: g.city.Attachment, Cards: g.cards, Stops: g.stops}
}

// follow adds the card that follows old to the plan.
func (g *gate) follow(ctx context.Context, some *group, run *update.Run, old *update.Card) error {
	if err := g.refuseWhileWaiting(ctx, old); err != nil {
		return err
	}
	next, err := run.Apply(old, some.drafts, some.files(), g.Now())
	if err == nil {
		g.store(old, next)
	}
	return err
}

// store adds a card to the plan, unless it says what the old one does.
func (g *gate) store(old, next *update.Card) {
	if isSameCard(old, next) {
		return
	}

	// A later group of this plan goes on from it, and must not take its name.
	isOld := func(c *update.Card) bool { return c.Name == next.Name }
	g.cards = append(slices.DeleteFunc(g.cards, isOld), next)
	g.plan.cards = append(slices.DeleteFunc(g.plan.cards, isOld), next)
}

// LeftOutRule stands in a Result for a row or a place that needs a yes of its own: somebody has declined
// it, or it may be published, withheld or erased already. Its Value names it. No node has this rule.
const LeftOutRule = "left_out"

// object adds the objections to some drafts to their parts' problems. own is their table's card, or nil.
func (g *gate) object(some *group, own *update.Card, confirmed []string) error {
	log := g.log()
	log.Card = own
	all, err := update.Objections(log, g.memory, some.drafts, some.files(), g.Now())
	for _, found := range all {
		origin, _ := assumption.OriginOf(found.Draft)
		if slices.Contains(confirmed, origin.Row) || slices.Contains(g.Allowed, found.Name) || slices.Contains(g.Confirmed, found.Key) {
			continue
		}
		p := some.partOf[found.Draft]
		p.Problems = append(p.Problems, Result{resultOf(found), found.Draft})
	}
	return err
}

func resultOf(found update.Objection) publication.Result {
	r := publication.Result{Rule: LeftOutRule, Level: publication.Reject, Value: found.Name}
	r.Hint = "Take it out. If it may be public all the same, add --confirm " + found.Key + "."
	switch found.Doubt {
	case update.Namesake:
		r.Message = fmt.Sprintf("%q is already published as %s, or has its name or one of its places.", found.Name, found.Record)
		r.Hint = "Take it out, or bring the table with --update. If it is something else, add --confirm " + found.Key + "."
	case update.MayBeWithheld:
		r.Message = fmt.Sprintf("%q has new places, and may have the places that %s withholds.", found.Name, found.Record)
	case update.MayBeErased:
		r.Message = fmt.Sprintf("%q has new places, and may have those that were erased from %s.", found.Name, found.Record)
	case update.MayBePrivate:
		r.Message = fmt.Sprintf("%s had the name %q, and was erased.", found.Record, found.Name)
	default:
		r.Message = fmt.Sprintf("%q was left out of a table, or hidden there.", found.Name)
	}
	return r
}
