package invitees

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/lazy"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// MaxFile is the most bytes of a table of towns.
const MaxFile = 4 << 20

// Town is a row of the table, and what has become of it.
type Town struct {
	Line     int      `json:"line"`
	City     string   `json:"city"`
	Name     string   `json:"name"`
	Mail     []string `json:"mail"`
	Language string   `json:"language,omitempty"`
	// State is New, or that of a client.Invitee.
	State string `json:"state"`
	// Link is set if this run has invited the town.
	Link *client.Link `json:"link,omitempty"`
}

// New is the state of a town that the pilot does not know.
const New = "new"

// Defaults are for a table without ids or languages.
type Defaults struct{ Country, Language string }

// nameHeads are the heads of a column of names, as table.Key spells them.
var nameHeads = []string{"name", "city", "town", "municipality", "naam", "gemeente", "gemeentenaam", "nom", "commune", "nombre", "municipio", "gemeinde"}

// columns are -1 where the table has none.
type columns struct{ name, mail, id, language int }

// Read returns the towns of a table. Its error names each bad row.
func Read(file []byte, d Defaults) ([]Town, error) {
	t, err := table.Read(file, table.Options{Country: strings.ToUpper(d.Country), Language: d.Language})
	if err != nil {
		return nil, err
	}
	at, err := findColumns(t)
	if err != nil {
		return nil, err
	}
	if at.id < 0 && d.Country == "" {
		return nil, errors.New(`the table has no column "id", so give the country's code with which each id begins, such as nl`)
	}
	var towns []Town
	var bad []error
	lines := map[string]int{}
	for _, row := range t.Rows {
		town := at.town(row, d)
		if err := town.check(lines[town.City]); err != nil {
			bad = append(bad, fmt.Errorf("row %d, %.60q: %w", row.Line, town.Name, err))
		}
		lines[town.City] = row.Line
		towns = append(towns, town)
	}
	for _, left := range t.Left {
		if left.Line > t.HeaderRow && left.Text != "" || strings.Contains(left.Text, "@") {
			bad = append(bad, fmt.Errorf("row %d, %.60q: it would be left out (%s), so complete it or delete it", left.Line, left.Text, left.Why))
		}
	}
	return towns, errors.Join(bad...)
}

func findColumns(t *table.Table) (columns, error) {
	headed := func(heads ...string) int {
		return slices.IndexFunc(t.Columns, func(c table.Column) bool { return slices.Contains(heads, table.Key(c.Head)) })
	}
	at := columns{name: -1, id: headed("id"), language: headed("language", "lang")}
	var mails, names, others []int
	for i, c := range t.Columns {
		switch {
		case strings.Contains(c.Head, "@"):
			return at, errors.New(`the table begins with a town: put a row with the heads "name" and "mail" above it`)
		case slices.ContainsFunc(t.Rows, func(r table.Row) bool { return strings.Contains(r.Cell(i), "@") }):
			mails = append(mails, i)
		case slices.Contains(nameHeads, table.Key(c.Head)):
			names = append(names, i)
		case i != at.id && i != at.language:
			others = append(others, i)
		}
	}
	if len(mails) != 1 {
		return at, fmt.Errorf("the table has %d columns with mail addresses, and needs exactly one", len(mails))
	}
	if names == nil {
		names = others
	}
	if len(names) != 1 {
		return at, errors.New(`it is not clear which column has the towns' names: give that one the head "name", and delete the others that name something`)
	}
	at.name, at.mail = names[0], mails[0]
	return at, nil
}

// title matches what stands before the names of many towns, and is no part of their ids.
var title = lazy.Regexp(`^(gemeente|gemeinde|stadt|(city|town|municipality)-of|(ville|commune|ayuntamiento)-de|comune-di)-`)

// shortName is empty for a name with a letter that an id would lose.
func shortName(name string) string {
	if strings.ContainsFunc(name, func(r rune) bool { return unicode.IsLetter(r) && spelling.Slug(string(r)) == "" }) {
		return ""
	}
	return title.ReplaceAllString(spelling.Slug(name), "")
}

func (at columns) town(row table.Row, d Defaults) Town {
	cell := func(column int) string {
		if column < 0 {
			return ""
		}
		return strings.Join(strings.Fields(row.Cell(column)), " ")
	}
	t := Town{Line: row.Line, Name: cell(at.name), Language: cmp.Or(cell(at.language), d.Language), State: New}
	t.City = cmp.Or(cell(at.id), strings.ToLower(d.Country)+"-"+shortName(t.Name))
	t.Mail = mailboxes(cell(at.mail))
	return t
}

func mailboxes(cell string) []string {
	return strings.FieldsFunc(cell, func(r rune) bool { return unicode.IsSpace(r) || r == ',' || r == ';' })
}

// publicAddress is stricter than notify.CheckAddresses, which also takes the mailboxes of the server itself.
var publicAddress = lazy.Regexp(`^[^@]+@[^@.]+(\.[^@.]+)+$`)

// check takes the line of an earlier town with the same id, or 0.
func (t Town) check(earlier int) error {
	switch {
	case t.Name == "":
		return errors.New("it has no name")
	case declaration.CheckMemberID(t.City) != nil:
		return fmt.Errorf(`%.70q is no id: write one like nl-dorp into a column "id"`, t.City)
	case earlier != 0:
		return fmt.Errorf(`row %d has the id %s too: delete one, or write another into a column "id"`, earlier, t.City)
	case t.Language != "" && !slices.Contains(words.Tags(), t.Language):
		return fmt.Errorf("the language %.20q is none of %s", t.Language, strings.Join(words.Tags(), ", "))
	case len(t.Mail) == 0:
		return errors.New("it has no mail address")
	}
	for _, address := range t.Mail {
		if !publicAddress.MatchString(address) {
			return fmt.Errorf("%.100q is no mail address", address)
		}
	}
	return notify.CheckAddresses(t.Mail...)
}

// Format returns a small table from which Read gives the same towns. It is not for a spreadsheet.
func Format(towns []Town) []byte {
	var rows []map[string]string
	for _, t := range towns {
		rows = append(rows, map[string]string{"id": t.City, "name": t.Name, "mail": strings.Join(t.Mail, " "), "language": t.Language})
	}
	file, _ := json.Marshal(rows) // It has only texts.
	return file
}
