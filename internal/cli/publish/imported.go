package publish

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// imported summarises an import over all organisations.
type imported struct {
	tableAccount
	Nameless int            `json:"rows_without_organisation,omitempty"`
	Drafts   int            `json:"drafts"`
	Kinds    map[string]int `json:"kinds"`
	Files    []string       `json:"files"`
	// Unsaid lists the values that fit no field, and Confirm those that a person should
	// look at, both by column, field and reason.
	Unsaid  []unsaid `json:"unsaid"`
	Confirm []unsaid `json:"to_confirm"`
	// Missing lists the fields that a complete record needs and the drafts lack.
	Missing      []missing             `json:"missing"`
	Unread       []importer.ValueCount `json:"unread_columns"`
	Problems     []importer.RowProblem `json:"problems"`
	MoreProblems int                   `json:"more_problems,omitempty"`
	Mapping      string                `json:"mapping,omitempty"` // its file
	Private      []*difference         `json:"private,omitempty"`

	private        []update.Row
	isMappingSaved bool
}

type unsaid struct {
	Column string                `json:"column"`
	Field  string                `json:"field"`
	Why    string                `json:"why"`
	Rows   int                   `json:"rows"`
	Values []importer.ValueCount `json:"values,omitempty"`
}

type missing struct {
	Field  string `json:"field"`
	Rule   string `json:"rule"`
	Drafts int    `json:"drafts"`
}

func newImported(s *tables.Sheet) *imported {
	return &imported{tableAccount: newTableAccount(s), Kinds: map[string]int{}, Files: []string{}, Unsaid: []unsaid{}, Confirm: []unsaid{}, Missing: []missing{},
		Unread: []importer.ValueCount{}, Problems: []importer.RowProblem{}}
}

// add counts one organisation's drafts and report.
func (m *imported) add(drafts []*draft.Draft, rep *importer.Report, city string, now time.Time) {
	m.tableAccount.add(rep)
	m.Drafts += len(drafts)
	m.Unread = append(m.Unread[:0], rep.Unread...) // They are of the whole file every time.
	for _, d := range drafts {
		m.Kinds[string(d.Kind())]++
		m.addMissing(d, city, now)
	}
	for _, u := range rep.Unknown {
		if why, ok := strings.CutPrefix(u.Why, importer.Confirm); ok {
			m.Confirm = addUnsaid(m.Confirm, unsaid{u.Column, u.Field, why, u.Rows, u.Values})
		} else {
			m.Unsaid = addUnsaid(m.Unsaid, unsaid{u.Column, u.Field, u.Why, u.Rows, u.Values})
		}
	}
	m.Problems = append(m.Problems, rep.Problems...)
	m.MoreProblems += rep.MoreProblems
}

// addMissing counts the fields that the rules ask for and the draft does not have.
func (m *imported) addMissing(d *draft.Draft, city string, now time.Time) {
	seen := map[missing]bool{}
	rec := draft.Preview(d, city, now)
	rec.Statement.Subject = declaration.Subject{Kind: d.Kind(), Number: 1} // whichever number it gets
	for _, r := range publication.CheckRecord(rec, now) {
		at := missing{Field: itemNumber.ReplaceAllString(r.Field, "[]"), Rule: r.Rule}
		if !r.Incomplete || seen[at] {
			continue
		}
		seen[at] = true
		i := slices.IndexFunc(m.Missing, func(x missing) bool { return x.Field == at.Field && x.Rule == at.Rule })
		if i < 0 {
			i = len(m.Missing)
			m.Missing = append(m.Missing, at)
		}
		m.Missing[i].Drafts++
	}
}

var itemNumber = regexp.MustCompile(`\[\d+\]`)

// addUnsaid adds u to list, merging items with the same column, field and reason. The most frequent come first.
func addUnsaid(list []unsaid, u unsaid) []unsaid {
	i := slices.IndexFunc(list, func(v unsaid) bool { return v.Column == u.Column && v.Field == u.Field && v.Why == u.Why })
	if i < 0 {
		list = append(list, u)
	} else {
		list[i].Rows += u.Rows
		list[i].Values = addValues(list[i].Values, u.Values)
	}
	slices.SortStableFunc(list, func(x, y unsaid) int {
		return cmp.Or(cmp.Compare(y.Rows, x.Rows), cmp.Compare(x.Column, y.Column), cmp.Compare(x.Field, y.Field), cmp.Compare(x.Why, y.Why))
	})
	return list
}

func addValues(to, from []importer.ValueCount) []importer.ValueCount {
	for _, v := range from {
		if i := slices.IndexFunc(to, func(w importer.ValueCount) bool { return w.Value == v.Value }); i >= 0 {
			to[i].Rows += v.Rows
		} else {
			to = append(to, v)
		}
	}
	slices.SortStableFunc(to, func(x, y importer.ValueCount) int {
		return cmp.Or(cmp.Compare(y.Rows, x.Rows), cmp.Compare(x.Value, y.Value))
	})
	return to
}

// maxUnsaid bounds the rows of a printed table; --json has all.
const maxUnsaid = 40

// finish sorts the missing fields by frequency.
func (m *imported) finish() {
	slices.SortFunc(m.Missing, func(x, y missing) int {
		return cmp.Or(cmp.Compare(y.Drafts, x.Drafts), cmp.Compare(x.Field, y.Field), cmp.Compare(x.Rule, y.Rule))
	})
}

func printImported(a *app.App, im *importing, m *imported) {
	kinds := map[string]uint64{}
	for kind, n := range m.Kinds {
		kinds[kind] = uint64(n) //nolint:gosec // a count
	}
	printMapping(a, im.Sheet)
	a.Say("%s read, %s made: %s", term.Count(m.Rows, "row", "rows"), term.Count(m.Drafts, "draft", "drafts"), term.CountsOf(kinds))
	m.print(a, im.isTrial)
	// The account has listed what was not understood. Blank cells are news only in somebody else's register.
	listed := map[[2]string]bool{}
	for _, c := range m.NotUnderstood {
		listed[[2]string{c.Column, c.Why}] = true
	}
	printUnsaid(a, "Values that fill no field:", slices.DeleteFunc(slices.Clone(m.Unsaid), func(u unsaid) bool {
		isBlank := len(u.Values) == 1 && u.Values[0].Value == "" && u.Values[0].Rows == u.Rows
		return listed[[2]string{u.Column, u.Why}] || isBlank && !im.IsRegister()
	}))
	printUnsaid(a, "Values that the importer chose; please confirm them:", m.Confirm)
	printMissing(a, m)
	if len(m.Unread) > 0 && im.IsRegister() {
		a.Say("\nColumns that this format does not know, with the rows that filled them:")
		for i, c := range m.Unread {
			if i == term.MaxItems {
				a.Say("  … and %d more (--json)", len(m.Unread)-i)
				break
			}
			a.Say("  %s (%d)", term.Line(c.Value), c.Rows)
		}
	}
	printProblems(a, m)
	printPrivate(a, m.private)
	a.Say("")
	for i, file := range m.Files {
		if i == term.MaxItems {
			a.Say("… and %d more", len(m.Files)-i)
			break
		}
		a.Say("Drafts in %s", file)
	}
	force := " --force"
	if im.isTrial {
		force = ""
	}
	switch {
	case m.Mapping == "":
	case m.isMappingSaved:
		a.Say("%s", term.Hang("", "The mapping is in "+m.Mapping+". To correct it, edit that file and run the command again with --mapping "+m.Mapping+force+".", a.Width()))
	default:
		a.Say("%s", term.Hang("", m.Mapping+" was not used, and stays as it is. To use it, give --mapping "+m.Mapping+".", a.Width()))
	}
	if im.isTrial {
		return
	}
	if !im.byCity {
		a.Say("%s", term.Hang("", "Once they are published, run the command with --update to publish what has changed in the file.", a.Width()))
	}
	if im.byOthers {
		a.Say("%s", term.Hang("", "Published as they are, they are labelled as imported by others and never scored.", a.Width()))
		return
	}
	a.Say("%s", term.Hang("", "Published as they are, they are labelled as imported and not scored, for 180 days. Complete them by then: after that "+
		"an import with gaps shows as \"import completed: not met\" (O-30).", a.Width()))
}

// printUnsaid prints a table: how many rows, which column, our field, why and the
// most frequent values.
func printUnsaid(a *app.App, title string, list []unsaid) {
	if len(list) == 0 {
		return
	}
	a.Say("\n%s", title)
	rows := [][]string{{"rows", "column", "field", "why"}}
	for i, u := range list {
		if i == maxUnsaid {
			break
		}
		rows = append(rows, []string{fmt.Sprint(u.Rows), term.Clip(term.Line(u.Column), 24), term.Clip(term.Line(u.Field), 30), term.Line(u.Why) + frequent(u.Values)})
	}
	term.Table(a.Out, rows, a.Width())
	if len(list) > maxUnsaid {
		a.Say("… and %d more (--json)", len(list)-maxUnsaid)
	}
}

// printMissing prints the fields that the drafts lack.
func printMissing(a *app.App, m *imported) {
	if len(m.Missing) == 0 {
		return
	}
	a.Say("\nFields that these drafts still lack:")
	rows := [][]string{{"drafts", "field"}}
	for i, x := range m.Missing {
		if i == maxUnsaid {
			break
		}
		rows = append(rows, []string{fmt.Sprint(x.Drafts), term.Line(x.Field) + " (" + x.Rule + ")"})
	}
	term.Table(a.Out, rows, a.Width())
	if len(m.Missing) > maxUnsaid {
		a.Say("… and %d more (--json)", len(m.Missing)-maxUnsaid)
	}
}

// frequent lists the most frequent values.
func frequent(values []importer.ValueCount) string {
	const few = 3
	var said []string
	for _, v := range values {
		if v.Value == "" {
			continue
		}
		if len(said) == few {
			said = append(said, "…")
			break
		}
		said = append(said, quoted(v.Value, 24))
	}
	if len(said) == 0 {
		return ""
	}
	return ": " + strings.Join(said, ", ")
}

func printProblems(a *app.App, m *imported) {
	printOmission(a, importer.Doubts(m.Problems))
	if m.MoreProblems > 0 {
		a.Say("  … and %d more that are only counted", m.MoreProblems)
	}
}

// quoted escapes s, cuts it to n characters and puts it in quotes.
func quoted(s string, n int) string { return `"` + term.Clip(term.Line(s), n) + `"` }

// reservedNames are file names that Windows reserves.
var reservedNames = []string{"con", "prn", "aux", "nul"}

// folderName derives a folder name that is not yet taken from an organisation's name. It uses only lower-case
// ASCII letters, digits and hyphens, so it cannot name another path or a device (threat T-43).
func folderName(organisation string, taken map[string]bool) string {
	const longest = 80
	var b strings.Builder
	for _, r := range norm.NFKD.String(strings.ToLower(organisation)) {
		switch {
		case r >= 'a' && r <= 'z' || r >= '0' && r <= '9':
			b.WriteRune(r)
		case unicode.Is(unicode.Mn, r): // the accent of the letter before
		case b.Len() > 0 && !strings.HasSuffix(b.String(), "-"):
			b.WriteByte('-')
		}
		if b.Len() == longest {
			break
		}
	}
	name := strings.Trim(b.String(), "-")
	if name == "" || slices.Contains(reservedNames, name) || len(name) == 4 && (strings.HasPrefix(name, "com") || strings.HasPrefix(name, "lpt")) {
		name = strings.TrimSuffix("organisation-"+name, "-")
	}
	base := name
	for n := 2; taken[name]; n++ {
		name = fmt.Sprintf("%s-%d", base, n)
	}
	taken[name] = true
	return name
}
