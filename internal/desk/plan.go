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
	// wasAsked says that the table is new to the town, so that she has answered for all its rows at once.
	wasAsked bool
	rows     interview.Table // of a first table
	// drafted names the drafts that have a new row of an update already, by the row's line.
	drafted map[int]string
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
	r := &result{plan: plan, wasAsked: !s.HasCard() && !s.MayAdopt()}
	if plan.IsCompared && (r.continuesTable() || plan.Private != nil) {
		r.drafted = draftedRows(v, s, plan)
	}
	s.hasErasedWords = mayHaveErasedWords(plan)

	// These drafts are those of a first table, which she completes and reviews before she signs them.
	if r.drafts, err = plan.Drafts(tables.Choices{Choices: update.Choices{Reason: anyReason}, CompletesNewRows: true}); err != nil {
		return nil, err
	}
	r.account = newAccount(s, plan)
	if s.IsSites || r.isUpdate() {
		return r, nil
	}

	if len(r.drafts.New) > 0 {
		r.rows = interview.Of(v.city(whileWriting), v.Language, r.drafts.New).Table()
	}
	r.account.count(r.rows)
	return r, nil
}

// mayHaveErasedWords reports whether a row has words of the stop list, or is that of a record from which some were erased.
func mayHaveErasedWords(plan *tables.Plan) bool {
	hasWords := func(row update.Row) bool { return row.Erased != nil || row.Doubt == update.MayBePrivate }
	isOfErased := func(n update.Note) bool {
		return slices.Contains([]update.Why{update.Erased, update.Omitted, update.Lookalike}, n.Why)
	}
	return slices.ContainsFunc(slices.Concat(plan.Rows, plan.Doubtful), hasWords) || slices.ContainsFunc(plan.Notes, isOfErased)
}

// continuesTable reports whether the rows of a plan that IsCompared need the page of an update. That of a first table
// has no room for records, and for no warning but a mark.
func (r *result) continuesTable() bool {
	waits := slices.ContainsFunc(r.plan.Doubtful, func(row update.Row) bool { return row.Doubt != update.Marked })
	return r.plan.Known > 0 || r.plan.Count(update.Missing) > 0 || waits || !r.wasAsked && r.plan.HasNewRows()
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
	if v.Offline() != nil && !s.IsSites && (city.History != nil || s.state.Table != "" || s.WasBrought || s.HasHeadsOfCard()) && !errors.Is(err, errAwaitsAnswer) {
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

// draftsOf returns the drafts of an update. They are signed as they are.
func draftsOf(plan *tables.Plan, c update.Choices) (*tables.Drafts, error) {
	c.Reason = cmp.Or(c.Reason, anyReason)
	return plan.Drafts(tables.Choices{Choices: c})
}

// isUpdate reports whether the sheet continues published records or private drafts, or may do so.
func (r *result) isUpdate() bool {
	isFiled := func(row update.Row) bool { return row.State != update.New || len(r.drafts.New) == 0 }
	return r.plan.IsCompared && (r.continuesTable() || slices.ContainsFunc(r.plan.Private, isFiled))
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
