package invitees

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/geopackage"
	"github.com/cityproof/cityproof/internal/register/publication"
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

// Defaults are for a table without ids or languages, and for a file that does not say its encoding.
type Defaults struct{ Country, Language, Encoding string }

// nameHeads are the heads of a column of names, as table.Key spells them.
var nameHeads = []string{"name", "city", "town", "municipality", "naam", "gemeente", "gemeentenaam", "nom", "commune", "nombre", "municipio", "gemeinde"}

// countryHeads are those of a column of countries.
var countryHeads = []string{"country", "country code", "country_code", "land", "landcode", "pays", "pais"}

// columns are -1 where the table has none.
type columns struct{ name, mail, id, language, country int }

// EncodingOffers returns the encodings among which a person must choose after an error of Read, or nil.
func EncodingOffers(err error) []table.Reading {
	if question, ok := errors.AsType[*table.AmbiguousError](err); ok && question.Setting == "encoding" {
		return question.Readings
	}
	return nil
}

// Read returns the towns of a table. Its error names each bad row.
func Read(file []byte, d Defaults) ([]Town, error) {
	t, err := table.Read(file, table.Options{Encoding: d.Encoding, Country: strings.ToUpper(d.Country), Language: d.Language, ReadGeoPackage: geopackage.Read})
	if err != nil {
		return nil, err
	}
	at, err := findColumns(t)
	if err != nil {
		return nil, err
	}
	if at.id < 0 && at.country < 0 && d.Country == "" {
		return nil, errors.New(`the table has no column "id" or "country", so give the country's code with which each id begins, such as nl`)
	}
	var towns []Town
	var bad []error
	lines := map[string]int{}
	for _, row := range t.Rows {
		town, unread := at.town(row, d)
		if err := cmp.Or(unread, town.check(lines[town.City])); err != nil {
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
	at := columns{name: -1, id: headed("id"), language: headed("language", "lang"), country: headed(countryHeads...)}
	var mails, names, others []int
	for i, c := range t.Columns {
		switch {
		case strings.Contains(c.Head, "@"):
			return at, errors.New(`the table begins with a town: put a row with the heads "name" and "mail" above it`)
		case slices.ContainsFunc(t.Rows, func(r table.Row) bool { return strings.Contains(r.Cell(i), "@") }):
			mails = append(mails, i)
		case slices.Contains(nameHeads, table.Key(c.Head)):
			names = append(names, i)
		case i != at.id && i != at.language && i != at.country:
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

// countryCode returns the code, in lower case, of a country that is given by its code or by its
// name in one of the pages' languages. It returns "" for any other text.
func countryCode(text string) string {
	key := table.Key(text)
	if len(key) == 2 && publication.HasCountry(key) {
		return key
	}
	return countryNames()[key]
}

var countryNames = sync.OnceValue(func() map[string]string {
	codes := map[string]string{}
	for _, tag := range words.Tags() {
		for _, code := range publication.Countries() {
			codes[table.Key(words.In(tag).Country(code))] = strings.ToLower(code)
		}
	}
	return codes
})

// town reads a row. Its error is about the row's country.
func (at columns) town(row table.Row, d Defaults) (Town, error) {
	cell := func(column int) string {
		if column < 0 {
			return ""
		}
		return strings.Join(strings.Fields(row.Cell(column)), " ")
	}
	t := Town{Line: row.Line, Name: cell(at.name), Language: cmp.Or(cell(at.language), d.Language), State: New}
	id, named := cell(at.id), cell(at.country)
	if id == "" {
		named = cmp.Or(named, d.Country)
	}
	country := countryCode(named)
	t.City, t.Mail = cmp.Or(id, country+"-"+shortName(t.Name)), mailboxes(cell(at.mail))
	switch {
	case named == "" && id == "":
		return t, errors.New("it has no country")
	case named != "" && country == "":
		return t, fmt.Errorf("%.60q is no country: %s", named, whichCountry)
	case named != "" && !strings.HasPrefix(t.City, country+"-") && !strings.HasPrefix(t.City, "xx-"):
		return t, fmt.Errorf("its id %.70q does not begin with %s, the code of its country", id, country)
	}
	return t, nil
}

const whichCountry = "write a code such as nl, or xx for a body that belongs to none"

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
	case !publication.HasCountry(t.City):
		return fmt.Errorf("%s begins with no country: %s", t.City, whichCountry)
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
