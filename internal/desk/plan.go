package desk

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file hands a sheet and the city's records to package tables, and keeps what comes back.

// result is what a sheet gives with the choices that were made.
type result struct {
	plan    *tables.Plan
	drafts  *tables.Drafts
	account *account
	rows    interview.Table // the new systems
	files   []importer.File // that the rows name
	// drafted names the drafts that have a new row of an update already, by the row's line.
	drafted map[int]string
	// offered are the rows that wait and have a box, ticked the keys of those that the form ticks, and
	// unoffered counts those for which the page has no room.
	offered   []update.Row
	ticked    []string
	unoffered int
}

// errUncompared says that a table which was brought before can't be compared with the city's
// records. Going on would declare all of its rows a second time.
var errUncompared = errors.New("the city's records can't be read")

// errAwaitsAnswer says that the file can be read in two ways.
var errAwaitsAnswer = errors.New("the file does not settle how it is read")

// resultOf makes the drafts of a sheet, and saves nothing.
func resultOf(v *visit, s *sheet) (*result, error) {
	plan, err := planOf(v, s)
	if err != nil {
		return nil, err
	}
	r := &result{plan: plan}
	if plan.IsCompared && (plan.Known > 0 || plan.Doubtful != nil || plan.Private != nil) {
		r.drafted = draftedRows(v, s, plan)
		r.offered, r.unoffered = offeredRows(s, plan, r.drafted)
		r.ticked = tickedIn(v.R.PostForm, s, r)
	}
	drafts, err := draftsOf(plan, update.Choices{Confirm: r.ticked})
	if err != nil {
		return nil, err
	}
	r.drafts, r.account = drafts, newAccount(s, plan)
	if s.IsSites {
		return r, nil
	}

	r.take(v, drafts)
	if !r.isUpdate() {
		r.account.count(r.rows)
	}
	return r, nil
}

// take makes the result's new rows those of some drafts of its plan.
func (r *result) take(v *visit, drafts *tables.Drafts) {
	r.drafts, r.rows, r.files = drafts, nil, nil
	if len(drafts.New) > 0 {
		r.rows = interview.Of(v.city(whileWriting), v.Language, drafts.New).Table()
	}
	if r.isUpdate() {
		r.leaveDrafted()
	}
	if r.rows != nil {
		r.files = namedBy(r.rows.Batch().Drafts, drafts.Files)
	}
}

// planOf returns a sheet's plan. Without the node, all rows of a table that the desk has never seen
// are new, so that the officer can go on writing. If the node stops answering, the desk counts as offline.
func planOf(v *visit, s *sheet) (*tables.Plan, error) {
	const patience = 5 * time.Minute
	ctx, cancel := context.WithTimeout(v.R.Context(), patience)
	defer cancel()

	known := v.city(whileWriting)
	s.Options.City, s.Options.Now = known.Workspace.City, known.Now
	city := tables.City{}
	switch {
	case s.IsTrial:
	case v.Offline() != nil:
		city.Cards, _ = v.desk.folder().Tables(v.CityID()) // They only suggest. Signing reports damage.
	default:
		history := &cityHistory{ctx: ctx, visit: v, city: known}
		city.History, city.Records = history, known.Records
		if err := addDecisions(ctx, v, s, &city); err != nil {
			return nil, err
		}
	}

	plan, err := planIn(v, s, city)
	if v.Offline() != nil && !s.IsSites && (city.History != nil || s.WasBrought || s.HasHeadsOfCard()) && !errors.Is(err, errAwaitsAnswer) {
		return nil, errUncompared
	}
	return plan, err
}

func planIn(v *visit, s *sheet, city tables.City) (*tables.Plan, error) {
	if err := s.Recognise(city); err != nil {
		return nil, err
	}
	if s.AwaitsAnswer() {
		return nil, errAwaitsAnswer
	}

	if known := v.city(whileWriting); !s.IsSites {
		city.Name, city.Taken = v.CityName().String(), v.taken(known, true)
		city.ListName = v.freeName(known, s.WishedListName())
	}
	return s.Plan(city)
}

// anyReason stands for the officer's reason while the drafts are only looked at.
const anyReason = "The table has changed."

// draftsOf returns a plan's drafts. At the desk, new rows go into a draft of their own.
func draftsOf(plan *tables.Plan, c update.Choices) (*tables.Drafts, error) {
	c.Reason = cmp.Or(c.Reason, anyReason)
	return plan.Drafts(tables.Choices{Choices: c, CompletesNewRows: true})
}

// isUpdate reports whether the sheet continues published records or private drafts, or may do so.
func (r *result) isUpdate() bool {
	isFiled := func(row update.Row) bool { return row.State != update.New || len(r.drafts.New) == 0 }
	return r.plan.IsCompared && (r.plan.Known > 0 || r.plan.Doubtful != nil || slices.ContainsFunc(r.plan.Private, isFiled))
}

// draftedRows names the unfinished drafts that have a new row from an earlier bringing, by its line.
func draftedRows(v *visit, s *sheet, plan *tables.Plan) map[int]string {
	if !plan.HasNewRows() {
		return nil
	}
	city := v.city(whileWriting)
	keyOf := func(d *draft.Draft) string {
		name := city.Name(d.Body, v.Language).String()
		if s.IsList() { // The id of a list comes from the name of its draft.
			return name
		}
		return name + "\n" + d.Body.GetSourceId()
	}
	drafts := map[string]string{}
	for name, d := range v.desk.unpublished(city) {
		isRuledOut := strings.Contains(name, workspace.ByColumn) // Such a draft follows its row, which is asked about.
		if d.Operation == declaration.Publish && d.Kind() != declaration.Assessment && d.Body.GetSourceId() != "" && !isRuledOut {
			drafts[keyOf(d)] = name
		}
	}
	drafted := map[int]string{}
	for _, system := range plan.NewSystems() {
		name := drafts[keyOf(system.Drafts[0])]
		drafted[system.Line] = name
		for _, place := range system.Places {
			drafted[place.Line] = name
		}
	}
	return drafted
}

// leaveDrafted takes the new rows out of a result that an unfinished draft has.
func (r *result) leaveDrafted() {
	var rest interview.Table
	lines := r.drafts.Lines
	for _, row := range r.rows {
		if r.drafted[lines[0]] == "" {
			rest = append(rest, row)
		}
		lines = lines[len(row.Drafts):]
	}
	r.rows = rest
}

// cityHistory implements tables.History. Most files need no earlier revision.
type cityHistory struct {
	ctx   context.Context //nolint:containedctx // tables.History's methods take none; it lives for one plan
	visit *visit
	city  *interview.City
	log   client.Records // nil until it is needed
}

func (h *cityHistory) Revision(s declaration.Subject, n uint32) (*declaration.Statement, *declarationv1.Body, error) {
	statement, body, err := h.read(s, n)
	if err != nil {
		h.visit.desk.known.err = err
	}
	return statement, body, err
}

func (h *cityHistory) read(s declaration.Subject, n uint32) (*declaration.Statement, *declarationv1.Body, error) {
	var rec *client.Record
	err := h.visit.read(h.ctx, func(node *client.Client) (err error) {
		if h.log == nil {
			h.log = node.Records(h.ctx)
		}
		rec, err = h.log.Link(h.ctx, s.String(), n)
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	return rec.Statement, rec.Body, nil
}

func (h *cityHistory) Attachment(sum [sha256.Size]byte) ([]byte, error) {
	return h.city.Attachment(sum)
}

func (h *cityHistory) WasOwn(s declaration.Subject) bool { return h.city.WasOwn(s) }
