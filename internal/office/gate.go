package office

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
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
	plan  *Plan
	stops *stoplist.List
	cards []*update.Card
	city  *City // nil until it is needed
	// memory is the content of the folder's update.MemoryFile, or nil.
	memory []byte
}

// group has the drafts of one run, or those of one source that name none.
type group struct {
	origin assumption.Origin
	part   *Part // the first that has one of them
	drafts []*draft.Draft
	partOf map[*draft.Draft]*Part
}

// passGate adds to the parts' problems what the town has decided against, and fills in the plan's cards.
func (o *Office) passGate(ctx context.Context, plan *Plan, stops *stoplist.List) error {
	groups, attached := groupsOf(plan), attachedTables(plan)
	if o.SkipsStopList || groups == nil && attached == nil {
		return nil
	}

	g := &gate{Office: o, plan: plan, stops: stops}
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
	switch {
	case some.part.signed != nil: // Its card was written before its first signature.
		return nil
	case !run.IsCurrent(g.cards):
		return Outage.With(Reread, ErrOutdated, bringAgain)
	}
	if err := cmp.Or(g.refuseWritten(run, run.Read), g.refuseEdited(some.part, run)); err != nil {
		return err
	}
	return g.follow(ctx, some, run, run.Read)
}

// passDrafts takes drafts that were saved with their run.
func (g *gate) passDrafts(ctx context.Context, some *group) error {
	run, err := some.part.Folder.ReadRun(some.origin.Run)
	if errors.Is(err, fs.ErrNotExist) && g.Home != "" {
		run, err = g.Home.ReadRun(some.origin.Run)
	}
	if err != nil {
		return misuse(fmt.Errorf("%s comes from a table, and its card %s can't be read: %w", some.part.File, workspace.RunFile(some.origin.Run), err),
			"nothing was published; put that file beside the drafts, or import the table again")
	}
	if err := g.readCity(ctx); err != nil {
		return err
	}

	old, err := g.cardOf(run, some.part.File)
	if err != nil {
		return err
	}
	if err := g.objectToOutdated(some, run); err != nil {
		return err
	}
	if err := g.object(some, old, run.Confirmed); err != nil || g.plan.Problems() != nil || some.part.signed != nil {
		return err
	}
	if err := cmp.Or(g.refuseGuessed(run, old), g.refuseNeverImported(some, run, old), g.refuseWritten(run, old), g.refuseCorrected(some.part, run, old)); err != nil {
		return err
	}
	return g.follow(ctx, some, run, old)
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

// refuseGuessed refuses a column that a guess publishes although another table keeps a column of that name private.
func (g *gate) refuseGuessed(run *update.Run, own *update.Card) error {
	header, c := g.keptPrivate(run.Guessed, run.Card.Sealed())
	if c == nil || run.IsOpenIn(own) {
		return nil
	}
	return misuse(fmt.Errorf("%w: the drafts publish the column %q, which the table %q keeps private", ErrOutdated, header, c.Name),
		"nothing was published; import the table again, which now suggests that column as private")
}

// refuseNeverImported refuses a column that a guess publishes in a new table, although an import without a card has none of
// its cells. The file may have only this year's additions to that import.
func (g *gate) refuseNeverImported(some *group, run *update.Run, own *update.Card) error {
	if own != nil || run.Guessed == nil {
		return nil
	}
	for _, header := range update.NewTown(g.log()).NeverImportedOf(some.drafts, run.Card.Sealed()) {
		if slices.Contains(run.Guessed, header) {
			return misuse(fmt.Errorf("%s publishes the column %q by a guess, and the town's earlier imports have left it out", some.part.File, header),
				bringAgain+", and throw these drafts away")
		}
	}
	return nil
}

// keptPrivate returns one of some headers with a card that keeps it private, or no card.
func (g *gate) keptPrivate(headers []string, read *mapping.Mapping) (string, *update.Card) {
	if headers == nil {
		return "", nil
	}
	for _, c := range g.cards {
		m := c.Sealed()
		if i := slices.IndexFunc(headers, func(header string) bool { return m.MayKeepPrivate(header, read) }); i >= 0 {
			return headers[i], c
		}
	}
	return "", nil
}

// refuseWritten refuses a new table that has the known format or all the used columns of another, and publishes one of its private
// ones or lacks its rule. It may well be that table, with only its new rows.
func (g *gate) refuseWritten(run *update.Run, own *update.Card) error {
	if own != nil {
		return nil
	}

	ours := run.Card.Sealed()
	for _, c := range g.cards {
		theirs, sharesFormat := c.Sealed(), c.SharesFormat(run.Card.Register)
		isLacking := func(column mapping.Column) bool { return column.IsUsed() && ours.ColumnLike(column.Head) == nil }
		if run.Written == nil || !sharesFormat && slices.ContainsFunc(theirs.Columns, isLacking) {
			continue
		}
		if i := slices.IndexFunc(run.Written, func(header string) bool { return importer.ColumnIn(theirs, c.Register, header).IsPrivate() }); i >= 0 {
			return misuse(fmt.Errorf("the mapping publishes the column %q, which the table %q with the same columns or format keeps private", run.Written[i], c.Name),
				"nothing was published; make that column unused in the mapping, and import again. If this is another table, in which it may be public, write table: NAME there")
		}

		if !ours.RowAnswers[mapping.Public].All || ours.AsksPublic {
			continue
		}
		if rule := theirs.RowAnswers[mapping.Public].Column; rule != "" && ours.ColumnLike(rule) != nil {
			return misuse(fmt.Errorf("the import publishes all rows, and the table %q with the same columns or format keeps some private by the column %q", c.Name, rule),
				"nothing was published; write such a rule under public in the mapping, and import again. If all rows of this table may be public, write table: NAME there")
		}
		if sharesFormat && c.Suggested().Sealed().LimitsRows() {
			return misuse(fmt.Errorf("the import publishes all rows, and each row of the table %q in the same format needs a yes", c.Name),
				"nothing was published; import the file with --update, and without public: yes. If all rows of this table may be public, write that and table: NAME into a mapping")
		}
	}
	return nil
}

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

// OutdatedRule is like LeftOutRule for a draft whose row has changed in its table since, or has left it.
const OutdatedRule = "outdated"

// objectToOutdated adds those to their parts' problems. What is partly signed is finished as it was begun.
func (g *gate) objectToOutdated(some *group, run *update.Run) error {
	all, err := run.OutdatedAmong(some.drafts, g.memory)
	for _, found := range all {
		if p := some.partOf[found.Draft]; p.signed == nil && !slices.Contains(g.Allowed, found.Name) {
			r := publication.Result{Rule: OutdatedRule, Level: publication.Reject, Value: found.Name}
			r.Message = fmt.Sprintf("%q has changed in its table, or has left it, since this draft was written.", found.Name)
			r.Hint = "Throw these drafts away, and import the table again unless you have done that."
			p.Problems = append(p.Problems, Result{r, found.Draft})
		}
	}
	return err
}

// object adds the objections to some drafts to their parts' problems. own is their table's card, or nil.
func (g *gate) object(some *group, own *update.Card, confirmed []string) error {
	log := g.log()
	log.Card = own
	all, err := update.Objections(log, g.memory, some.drafts, some.files(), g.Now())
	for _, found := range all {
		origin, _ := assumption.OriginOf(found.Draft)
		if slices.Contains(confirmed, origin.Row) || slices.Contains(g.Allowed, found.Name) || found.IsListed && g.AllowErased {
			continue
		}
		p := some.partOf[found.Draft]
		p.Problems = append(p.Problems, Result{resultOf(found), found.Draft})
	}
	return err
}

func resultOf(found update.Objection) publication.Result {
	r := publication.Result{Rule: LeftOutRule, Level: publication.Reject, Value: found.Name}
	r.Hint = "Take it out, or bring the table with --update, where it waits for a tick or --confirm KEY."
	if found.Draft.HasFileOfPlaces && found.Doubt == update.HeldBefore {
		r.Hint = "Take it out of the file, or open this draft at the desk and tick it there."
	}
	switch found.Doubt {
	case update.Namesake:
		r.Message = fmt.Sprintf("%q is already published as %s, or has its name or one of its places.", found.Name, found.Record)
	case update.MayBeWithheld:
		r.Message = fmt.Sprintf("%q has new places, and may have the places that %s withholds.", found.Name, found.Record)
	case update.NewColumn:
		r.Message = fmt.Sprintf("The file of places has the column %q, which %s does not publish of its places.", found.Name, found.Record)
		r.Hint = "Make it unused in the NAME.mapping.yaml beside that file."
	case update.NotAdopted:
		r.Message = fmt.Sprintf("%q has places that the list %s lacks, and an earlier release may have kept them private.", found.Name, found.Record)
		r.Hint = "First bring that list's whole table with --update."
	case update.Shifted:
		r.Message = fmt.Sprintf("%q renames published places by a file with private columns, whose cells may have slipped.", found.Name)
		r.Hint = "Check the file's columns."
	case update.MayBeErased:
		r.Message = fmt.Sprintf("%q has new places, and may have those that were erased from %s.", found.Name, found.Record)
	case update.MayBePrivate:
		r.Message = fmt.Sprintf("%s had the name %q, and was erased.", found.Record, found.Name)
	default:
		r.Message = fmt.Sprintf("%q was left out of a table, or hidden there.", found.Name)
	}
	if found.IsListed {
		r.Hint += " If it may be public, add --allow-erased."
	}
	return r
}
