package importer

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Table is the format that takes any table.
const Table = "table"

// Options supply the facts that the file lacks. The zero value imports a register whose
// rows name their organisation.
type Options struct {
	City     string // member id of the city, for the parties that are the city itself; may be empty
	Language string // BCP 47, for files that are of no known register
	Country  string // ISO 3166-1 alpha-2: its code page is offered first, and coordinates are expected there
	// Encoding names that of a text file, whatever Mapping says. Open puts it into the mapping.
	Encoding string
	// Accountable is the workspace's accountable body. It answers for the rows that name no owner,
	// and tells which of the others are the city's own.
	Accountable string
	Contact     string // mailbox of the accountable body; goes only to rows that are the city's own
	// As is the nickname of the system whose places the rows are. Without it, rows are systems.
	As   string
	Only string // exact name of an organisation: rows of others are left out
	// Mapping is what a person has said about the file. Open completes it. It may be nil.
	Mapping *mapping.Mapping
	// Provenance of the drafts; IMPORTED_BY_CITY when empty.
	Provenance declaration.Provenance
	// Retrieved is the day on which the register was read, and becomes the drafts'
	// EffectiveOn. The default is the file's own date, or else the day of signing.
	Retrieved declaration.Date
	// Now is the time at which the publication rules judge the drafts. If it is zero, no date is
	// too far ahead.
	Now time.Time
	// IsAsGiven says that the user chose As. It then names the table too.
	IsAsGiven bool
	// IsAsked says that a person is there to answer questions.
	IsAsked bool
	// ByOrganisation says that each organisation gets drafts of its own, so none is asked about.
	ByOrganisation bool
	// Declared returns the city's published places, with which a guessed grid is compared. It may be nil.
	Declared func() []mapping.Position
	// ReadGeoPackage is geopackage.Read, which this pure package can't call itself. Without it, such a file is refused.
	ReadGeoPackage table.LayerReader
	// Taken reports whether a nickname is in use outside the file. It may be nil.
	Taken func(nickname string) bool
	// Held has the rows that are read as if the file lacked them. It may be nil.
	Held map[Line]bool
	// Quote makes one deployment of each row, and puts what the row said into its Body.source
	// instead of a data use or an assessment. The caller adds the register, the file and the time.
	Quote bool

	rows  []int  // from 0; nil unless Organisation.Choose has set them
	trace *Trace // nil unless Input.Trace asks
}

// Line is where a row stands in a file.
type Line struct {
	Sheet  string
	Number int
}

// Format is one kind of file that Open reads.
type Format struct {
	Name  string
	Title string // what it is, for a list of formats
	Files string // what the file looks like

	registers []*register // the shapes in which a known register serves it
	isList    bool        // any list of cameras has this format too
}

// Formats lists the formats in alphabetical order of their names.
func Formats() []Format {
	const list = "with coordinates or addresses; the same as table, for cameras"
	return []Format{
		{"camera-csv", "List of cameras as CSV (one deployment, many sites)", "any table " + list, nil, true},
		{"camera-geojson", "List of cameras or sensors as GeoJSON or JSON", "any table " + list + "; or Amsterdam's sensor register",
			amsterdam(), true},
		{"flock-portal", "Flock Safety transparency portals (licence plate readers)",
			"a table with the columns agency, url, data_retention_in_days", flock(), false},
		{"nl-algorithm-register", "Dutch Algorithm Register (algoritmes.overheid.nl)",
			`the register's CSV, Excel or JSON download, records of publication standard 1.0, or {"algoritmes": [...]}`, netherlands(), false},
		{"nyc-local-law-35", "New York City's report of algorithmic tools (Local Law 35)",
			"a table with the columns year, agency, tool_name", newYork(), false},
		{Table, "Any table of systems, or with --as of one system's places", table.Kinds, nil, false},
		{"uk-atrs", "UK Algorithmic Transparency Recording Standard (gov.uk)",
			"GOV.UK's search.json, or a table with the columns tool_name and url", britain(), false},
	}
}

func formatByName(name string) (Format, error) {
	var names []string
	for _, f := range Formats() {
		if f.Name == name {
			return f, nil
		}
		names = append(names, f.Name)
	}
	return Format{}, fmt.Errorf("unknown format %q: want one of %s", canonical.Clip(name, maxShown), strings.Join(names, ", "))
}

// check says what is wrong with the options, whatever the file holds.
func (o *Options) check(f Format) error {
	switch o.Provenance {
	case "":
		o.Provenance = declaration.ImportedByCity
	case declaration.CityOwn, declaration.ImportedByCity, declaration.ImportedByOthers:
	default:
		return fmt.Errorf("unknown provenance %q", o.Provenance)
	}
	switch {
	case o.As != "" && !f.isList && f.Name != Table:
		return errors.New("a nickname for the whole file is for camera lists: rows of this register have names of their own")
	case o.As != "" && !isNickname(o.As):
		return fmt.Errorf("%q is not a nickname: want lower-case letters, digits and hyphens, at most %d", canonical.Clip(o.As, maxShown), maxNickname)
	}
	return nil
}

// IsOwnID reports whether an import has made a source id, and no person or program.
func IsOwnID(sourceID string) bool {
	prefix, _, hasPrefix := strings.Cut(sourceID, ":")
	return hasPrefix && slices.ContainsFunc(Formats(), func(f Format) bool {
		return f.Name == prefix || slices.ContainsFunc(f.registers, func(r *register) bool { return r.source == prefix })
	})
}
