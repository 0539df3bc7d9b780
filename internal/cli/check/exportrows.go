package check

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// exportColumns lists the columns of an export in rows. Add new ones at the end, because users rely on the positions.
var exportColumns = []string{
	"subject", "nickname", "kind", "revision", "operation", "city", "effective_on", "declared_at", "provenance",
	"language", "name", "summary", "type", "status", "public_page", "source_id", "index", "body_sha256", "erased_by",
	"organisation", "assessed", "url", "words", "left_on", "description", "legal_basis",
}

// exportRows writes records as the rows of a CSV file or a workbook.
type exportRows struct {
	out       spreadsheet.Writer
	lang      string
	day       string                  // of --as-of; empty: now
	names     map[string]words.Phrase // of the members
	sites     map[string]*url.URL     // of the members that have one
	leftOn    map[string]string       // the day on which each former member left
	assessed  map[int64]string        // by the ids of standing systems
	registers []index.Register
	sources   map[string]bool // sentences that say whose words the rows so far are
}

// newRows begins a table in w. organisation is the name of the only one, or empty.
func (e *exporter) newRows(ctx context.Context, v *index.View, organisation string, w io.Writer) (*exportRows, error) {
	r := &exportRows{lang: e.lang, day: e.AsOf, leftOn: map[string]string{}, sites: map[string]*url.URL{}, assessed: map[int64]string{}, sources: map[string]bool{}}
	cities, err := v.Cities(ctx)
	if err != nil {
		return nil, err
	}
	for _, c := range cities {
		r.leftOn[c.ID] = c.LeftOn
		// A lone log may have been read from a folder. A password must not reach a file that is passed on.
		if u, err := url.Parse(c.URL); err == nil && (u.Scheme == "https" || u.Scheme == "http") {
			r.sites[c.ID] = &url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}
		}
	}
	if r.names, err = app.CityNames(ctx, v, words.English(), ""); err != nil {
		return nil, err
	}
	if r.registers, err = v.Registers(ctx); err != nil {
		return nil, err
	}
	for code, answer := range map[string]string{"YES": "yes", "NO": "no", index.NotSaid: "not said"} {
		ids, err := v.IDs(ctx, index.Query{Filter: map[string][]string{"assessed": {code}}})
		if err != nil {
			return nil, err
		}
		for _, id := range ids {
			r.assessed[id] = answer
		}
	}
	switch {
	case e.format == "xlsx":
		r.out = spreadsheet.NewWorkbook(w, exportColumns, spreadsheet.About{RowsName: "Data", Name: "Source", Lines: func() []string {
			return slices.Concat([]string{e.title(organisation), "As of " + v.Day + "."}, slices.Sorted(maps.Keys(r.sources)))
		}})
	case e.out != "":
		r.out = spreadsheet.NewCSV(w, exportColumns, spreadsheet.ForSpreadsheets)
	default:
		r.out = spreadsheet.NewCSV(w, exportColumns, spreadsheet.ForPrograms)
	}
	return r, nil
}

// title says which records are exported.
func (e *exporter) title(organisation string) string {
	parts := []string{"Records of the register"}
	for _, filter := range [][2]string{{"city", e.city}, {"organisation", organisation}, {"kind", e.kind}} {
		if filter[1] != "" {
			parts = append(parts, filter[0]+": "+term.Line(filter[1]))
		}
	}
	if e.withdrawn {
		parts = append(parts, "with those that are withdrawn")
	}
	return strings.Join(parts, " – ")
}

func (r *exportRows) write(ctx context.Context, v *index.View, rec *index.Record, envelope []byte) error {
	signed, err := declaration.ParseSigned(envelope)
	if err != nil {
		return err
	}
	uses, err := v.Linked(ctx, rec, "data_uses")
	if err != nil {
		return err
	}
	s, body := signed.Statement, rec.Body
	p := &term.BodyPrinter{Base: body.GetLanguage(), Lang: r.lang}
	var erasedBy any
	if rec.BodyState == index.Erased {
		erasedBy = rec.ErasedAt
	}
	name := cmp.Or(p.RecordField(body, "name", "names", "title", "text", "public_summary", "note"), words.In(r.lang).RecordName(body).String())
	row := []any{
		s.Subject.String(), body.GetNickname(), string(s.Subject.Kind), s.Revision, string(s.Operation),
		s.City, s.EffectiveOn.String(), s.DeclaredAt.Format(time.RFC3339), string(s.Provenance), body.GetLanguage(),
		name, p.RecordField(body, "summary"),
		p.RecordField(body, "type", "kind", "life_event"), p.RecordField(body, "status", "state", "verdict"),
		p.RecordField(body, "public_page", "website", "url"), body.GetSourceId(),
		rec.Index, fmt.Sprintf("%x", s.BodySHA256), erasedBy,
		rec.OrganisationName, r.assessed[rec.ID], r.page(rec), index.WordsText(body), r.leftOn[s.City],
		describe.WholeDescription(body), describe.LegalBasis(words.In(r.lang), rec, uses),
	}
	for i, cell := range row {
		if text, ok := cell.(string); ok {
			row[i] = term.Printable(text)
		}
	}
	r.sources[r.source(rec)] = true
	return r.out.Write(row)
}

func (r *exportRows) close() error { return r.out.Close() }

// page returns the address of a record's page on its member's site, or "" if that is not known.
func (r *exportRows) page(rec *index.Record) string {
	site := r.sites[rec.City]
	if site == nil {
		return ""
	}
	page := site.JoinPath("records", rec.Key()) //nolint:gosec // A member id and a subject have no dots.
	if r.day != "" {
		page.RawQuery = "as_of=" + r.day
	}
	return page.String()
}

// source says whose words a record is.
func (r *exportRows) source(rec *index.Record) string {
	l, member := words.English(), r.names[rec.City]
	if member.String() == "" {
		member = words.Plain(rec.City)
	}
	register := rec.Body.GetSource().GetRegister()
	if rec.Provenance != declaration.ImportedByOthers || register == "" {
		return term.Line(l.Text("chart.source", "site", member))
	}
	read := ""
	for _, known := range r.registers {
		if known.City == rec.City && known.Name == register {
			read = l.Text("chart.source.read", "days", known.LastRead)
		}
	}
	if l.Has("observed.register." + register) {
		register = l.Text("observed.register." + register)
	}
	copied := l.Say("chart.source.copy", "register", register, "observer", member)
	return term.Line(l.Text("chart.source.observed", "copies", copied) + " " + read)
}
