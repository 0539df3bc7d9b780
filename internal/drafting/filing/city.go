package filing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// City is all that a filing is made from.
type City struct {
	// Records are the city's own standing records, its member record among them, in the order of
	// the rows. Add and AddDrafts decide which belong here.
	Records []*Record
	// Names are the answers that stay in the officer's folder.
	Names Names
	// Attachment returns an attached list of sites. It may be nil if no record has one.
	Attachment declaration.Getter
	// Today is the day of the filing, as YYYY-MM-DD.
	Today string
	// Country is the city's country, for a city that has no member record.
	Country string
	// Year chooses among the years of a kind that is for one. 0 stands for the newest.
	Year int

	withdrawn map[string]*Record // by their subjects; a report may tell of a system that is gone
	published map[string]bool    // the kinds and nicknames of the records that Add has seen
}

// Record is a published record or a draft.
type Record struct {
	// ID is its subject, such as "use/3". A draft has its nickname here.
	ID   string
	Body *declarationv1.Body
	// Date is the day on which its revision took effect, if it is known.
	Date string
	// File is the name of a draft's file, and Place counts the drafts before it in that file. File is
	// empty for a published record.
	File  string
	Place int

	withdrawn  bool
	provenance declaration.Provenance
}

// IsDraft reports whether the record was never published.
func (r *Record) IsDraft() bool { return r.File != "" }

func (r *Record) kind() string {
	if _, field := declaration.Record(r.Body); field != nil {
		return string(field.Name())
	}
	return ""
}

// Add adds the newest revision of a published record, unless it is erased, or a copy of what another
// body has said. A withdrawn one gets no row, and is found only through a yearly report.
func (c *City) Add(s *declaration.Statement, body *declarationv1.Body) {
	if body == nil || s.Provenance == declaration.ImportedByOthers {
		return
	}
	r := &Record{ID: s.Subject.String(), Body: body, Date: s.EffectiveOn.String(), provenance: s.Provenance}
	if c.published == nil {
		c.published, c.withdrawn = map[string]bool{}, map[string]*Record{}
	}
	if r.withdrawn = s.Operation == declaration.Withdraw; r.withdrawn {
		c.withdrawn[r.ID] = r
		return
	}
	c.published[r.kind()+" "+body.GetNickname()] = true
	// An amendment must not move a row, so the order is that of the numbers and not of the log.
	at, _ := slices.BinarySearchFunc(c.Records, r, func(a, b *Record) int {
		if len(a.ID) != len(b.ID) {
			return len(a.ID) - len(b.ID)
		}
		return strings.Compare(a.ID, b.ID)
	})
	c.Records = slices.Insert(c.Records, at, r)
}

// AddDrafts adds the new records of a file, after all calls of Add. It leaves out changes, copies,
// and drafts with the nickname of a published record. What a draft is to withhold is withheld.
func (c *City) AddDrafts(file string, drafts []*draft.Draft) {
	for i, d := range drafts {
		isPublished := d.Nickname() != "" && c.published[string(d.Kind())+" "+d.Nickname()]
		if d.Operation == declaration.Publish && d.Provenance != declaration.ImportedByOthers && !isPublished {
			c.Records = append(c.Records, &Record{ID: d.Nickname(), Body: withholding.Preview(d.Body), File: file, Place: i, provenance: d.Provenance})
		}
	}
}

// Member returns the record in which the city describes itself, or nil.
func (c *City) Member() *Record {
	for _, r := range c.Records {
		if r.Body.GetMember() != nil {
			return r
		}
	}
	return nil
}

// InCountry returns the code of the city's country, or "" if it is not known.
func (c *City) InCountry() string {
	if member := c.Member(); member != nil {
		return cmp.Or(member.Body.GetMember().GetCountry(), c.Country)
	}
	return c.Country
}

// NamesFile is the file in the officer's folder that holds the Names. It has an ending of its own,
// so that nothing takes it for a declaration.
const NamesFile = "filing.names"

// Names holds answers that must never reach a log, such as the names of persons, by their keys.
type Names map[string]string

// ParseNames reads a NamesFile: one line "key: value" for each answer, in YAML.
func ParseNames(data []byte) (Names, error) {
	var texts map[string]Text // It refuses a telephone number that YAML would read as a number.
	if err := yaml.Unmarshal(data, &texts); err != nil {
		return nil, fmt.Errorf("%s: %s", NamesFile, yaml.FormatError(err, false, false))
	}
	names := Names{}
	for key, text := range texts {
		names[key] = text.In("")
	}
	return names, nil
}

// Format returns the text of a NamesFile.
func (n Names) Format() []byte {
	lines := []string{"# For filings only. Nothing in this file is ever published.\n"}
	for key, value := range n {
		if value != "" {
			lines = append(lines, fmt.Sprintf("%q: %q\n", key, value))
		}
	}
	slices.Sort(lines[1:])
	return []byte(strings.Join(lines, ""))
}
