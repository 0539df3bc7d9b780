package shorthand

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/table"
)

// siteEndings are the endings by which a word is the name of a file of sites, and not a label that
// has lost its key. The content decides how the file is read.
var siteEndings = table.Endings()

// maxSiteProblems bounds what is said of one file, because a wrong column fails in every row.
const maxSiteProblems = 10

// readSites reads a list of sites, or a file of them.
func readSites(v value, m protoreflect.Message) {
	switch {
	case v.n.Shape == draft.Map && v.n.Get("file") != nil:
		readSitesWithEncoding(v, m)
	case v.n.Shape == draft.Scalar && !v.n.Absent:
		readFileOfSites(v, m, "")
	default:
		v.assign(m, m.Descriptor().Fields().ByName("sites"))
	}
}

// readSitesWithEncoding reads "sites: {file: cameras.csv, encoding: cp1252}".
func readSitesWithEncoding(v value, m protoreflect.Message) {
	encoding := ""
	for _, e := range v.n.Entries {
		switch at := v.at(e.Value, v.path, joinPath(v.shown, e.Key)); {
		case e.Key == "file":
		case e.Key != "encoding":
			at.part(e.Key).fail("unknown key", "the keys here are: file, encoding")
			return
		case !at.scalar("the name of an encoding"):
			return
		default:
			encoding = at.text
		}
	}

	if file := v.at(v.n.Get("file"), v.path, v.shown); file.scalar("a file") {
		readFileOfSites(file, m, encoding)
	}
}

// readFileOfSites reads the table that v names. encoding may be "".
func readFileOfSites(v value, m protoreflect.Message, encoding string) {
	ending := path.Ext(v.text)
	if !slices.Contains(siteEndings, strings.ToLower(strings.TrimPrefix(ending, "."))) {
		v.fail("this is not a file of sites", "name a file that ends in one of "+strings.Join(siteEndings, ", ")+", or write each site with label: and point:")
		return
	}
	at, ok := v.into(m, "sites")
	if !ok || !at.words("a file") {
		return
	}
	stem := strings.TrimSuffix(at.text, ending)
	in, opt, ok := at.openSites(stem+mapping.Suffix, encoding)
	if !ok {
		return
	}
	sites, report, err := in.Sites(opt)
	if err == nil && len(sites) == 0 {
		err = errors.New("the file lists no place")
	}
	if report != nil && !at.hasPoints(report) {
		return
	}
	if err != nil {
		at.fail(err.Error(), mappingAdvice(stem+mapping.Suffix))
		return
	}
	d := at.rec.d
	if report.Details != nil {
		if _, err := report.Details.Put(d, stem); err != nil {
			at.fail(err.Error(), "")
			return
		}
	}
	if _, err := places.Put(d, stem, append(d.Body.GetDeployment().GetSites(), sites...)); err != nil {
		at.fail(err.Error(), "")
	}
	d.HasFileOfPlaces = true
	d.HasWorkingFile = d.HasWorkingFile || report.WhyReview != ""
	d.Margins = slices.Concat(d.Margins, report.Margins)
	d.Account = slices.Concat(d.Account, account(at.text, in, report))
}

func mappingAdvice(name string) string {
	return "say how to read it in " + name + "; cityproof import table FILE --as NICKNAME writes such a mapping"
}

// openSites reads the table that v names, with the mapping beside it if there is one.
func (v value) openSites(mappingFile, encoding string) (*importer.Input, importer.Options, bool) {
	ws := v.rec.ws
	opt := importer.Options{Language: ws.Language, Country: ws.Country, Encoding: encoding, Mapping: &mapping.Mapping{}, ReadGeoPackage: ws.ReadGeoPackage}
	data, ok := v.read(v.text)
	if !ok {
		return nil, opt, false
	}
	sizeOf := func(name string) int64 {
		_, size, _ := readWithin(v.rec.files, name, 0) // A file that is not there has no size.
		return size
	}
	if table.IsOpen(v.text, sizeOf) {
		v.fail(table.ErrOpen.Error(), table.KeepEdits)
		return nil, opt, false
	}
	if text, size, err := readWithin(v.rec.files, mappingFile, draft.MaxDocument); err == nil && size > 0 {
		if opt.Mapping, err = mapping.Parse(mappingFile, text); err != nil {
			v.fail("its mapping can't be read: "+err.Error(), "")
			return nil, opt, false
		}
	}
	v.rec.d.FilesOfPlaces = append(slices.Clip(v.rec.d.FilesOfPlaces), sha256.Sum256(data))
	opt.Mapping.Rows = mapping.Places
	in, err := importer.Open(importer.Table, data, opt)
	switch {
	case errors.Is(err, importer.ErrNoRows):
		v.fail("the file lists no place", "")
	case err != nil:
		v.fail(err.Error(), "")
	case in.Table == nil && in.Questions[0].Setting == mapping.Encoding:
		v.fail(in.Questions[0].String(), encodingAdvice(v.text, in.Questions[0].Readings))
	default:
		return in, opt, true
	}
	return nil, opt, false
}

func encodingAdvice(file string, offers []mapping.Reading) string {
	var others []string
	for _, offer := range offers[1:] {
		others = append(others, offer.Value)
	}
	advice := fmt.Sprintf("if %q is right, write sites: {file: %q, encoding: %s}", offers[0].Example, file, offers[0].Value)
	if others != nil {
		advice += "; else name one of " + strings.Join(others, ", ")
	}
	return advice
}

// hasPoints refuses each row whose coordinates can't be read. Zeros are not refused, because they
// are how registers say that they don't know the point.
func (v value) hasPoints(report *importer.Report) bool {
	failed := 0
	for _, c := range report.NotUnderstood {
		if c.Field == mapping.Point && !strings.HasSuffix(c.Why, coordinates.ErrZero.Error()) && failed < maxSiteProblems {
			at := v.part(c.Value)
			at.shown = fmt.Sprintf("%s, line %d", v.shown, c.Line)
			at.fail(c.Why, "correct the row, or empty its coordinates")
			failed++
		}
	}
	return failed == 0
}

// account says what of a file is not in its sites. It is empty if the file was read plainly and whole.
func account(file string, in *importer.Input, report *importer.Report) []string {
	var lines []string
	var used, unused []string
	for col, c := range report.Columns {
		if c.Field != mapping.Unused && c.Field != mapping.Number {
			used = append(used, fmt.Sprintf("%q (%q) is %s", c.Head, in.Example(col), c.Field))
		} else if c.Filled > 0 || c.Hidden {
			unused = append(unused, fmt.Sprintf("%q", c.Head))
		}
	}
	if unused != nil {
		lines = append(lines, "unused columns: "+strings.Join(unused, ", "))
	}
	for _, s := range in.Table.Sheets {
		if !s.Used {
			lines = append(lines, fmt.Sprintf("unused sheet: %q", s.Name))
		}
	}
	filled := func(all []importer.Left) []importer.Left {
		return slices.DeleteFunc(slices.Clone(all), func(l importer.Left) bool { return l.Reason == importer.Reason(table.Empty) })
	}
	parts := importer.Omissions(filled(report.Left), filled(report.NotRows), report.NotUnderstood)
	for _, o := range append(parts, importer.Doubts(report.Problems)) {
		if o.Count == 0 {
			continue
		}
		lines = append(lines, fmt.Sprintf("%s (%d):", o.Title, o.Count))
		lines = append(lines, o.Lines...)
		if more := o.Count - len(o.Lines); more > 0 {
			lines = append(lines, fmt.Sprintf("and %d more; cityproof import table --json lists all", more))
		}
	}
	if lines == nil && in.IsPlainList() && in.Mapping.Encoding == "" {
		return nil
	}
	how := fmt.Sprintf("%s: %d rows give %d places", file, report.Rows, report.Locations)
	if report.Devices > 0 {
		how += fmt.Sprintf(" with %d devices", report.Devices)
	}
	read := fmt.Sprintf("read as %s: %s", strings.TrimSpace(cmp.Or(in.Table.Encoding, in.Table.Container)+" "+in.Mapping.Coordinates), strings.Join(used, ", "))
	return append([]string{how, read}, lines...)
}
