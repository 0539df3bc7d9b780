package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// nameAfter returns a source's name that is made of the end of its path or address.
func nameAfter(from string) string {
	from, _, _ = strings.Cut(from, "?")
	from = strings.TrimRight(from, `/\`)
	base := from[strings.LastIndexAny(from, `/\#`)+1:]
	base, _, _ = strings.Cut(base, ".")
	return cmp.Or(sourceName(base), importer.Table)
}

// sourceName returns a text as the name of a source, or "" if it has no Latin letter or digit.
func sourceName(text string) string {
	const longest = 63
	name := folderName(text, map[string]bool{})
	if name == folderName("", map[string]bool{}) {
		return ""
	}
	return strings.TrimRight(name[:min(len(name), longest)], "-")
}

// systemNames returns the name for readers and the nickname that --as gives. It may be either.
func systemNames(as, from string) (name, nickname string) {
	if strings.Trim(as, "abcdefghijklmnopqrstuvwxyz0123456789-") == "" {
		return words.Capital(strings.ReplaceAll(as, "-", " ")), as
	}
	return strings.TrimSpace(as), cmp.Or(sourceName(as), nameAfter(from))
}

// addTable reads the newest version of a new source, shows how, and saves its mapping for all later
// readings. A known register needs none: s then gets that register's format.
func (o *observer) addTable(ctx context.Context, s *observatory.Source, how *adding) error {
	s.MappingFile = s.Name + mapping.Suffix
	file := o.beside(s.MappingFile)
	given := how.mapping
	if given == "" && isFile(file) {
		given = file // Somebody has answered or corrected it.
	}
	var err error
	if s.Mapping, err = readMapping(given); err != nil {
		return err
	}
	if how.mapping == "" && s.Mapping != nil && len(s.Mapping.Columns) > 0 && !slices.ContainsFunc(s.Mapping.Columns, fillsField) {
		s.Mapping = nil // It is left from a file that had no known column, perhaps an error page.
	}
	isGiven := s.Mapping != nil
	if isGiven {
		s.Mapping.Encoding = cmp.Or(s.Encoding, s.Mapping.Encoding)
	}
	if s.As != "" && isGiven && s.Mapping.Rows.AreRecords() {
		return app.Usage(fmt.Errorf("--as says that the rows are places, and %s says that they are %s", given, s.Mapping.Rows),
			"leave out --as and name the source with --source, or remove that file")
	}
	if s.As != "" {
		s.Mapping = s.Mapping.Clone()
		s.Mapping.Rows, s.Mapping.Name = mapping.Places, cmp.Or(s.Mapping.Name, how.system)
	}
	data, in, err := o.openNewest(ctx, *s)
	if err != nil {
		return err
	}
	if err := o.chooseTexts(s, in, how.texts, isGiven); err != nil {
		return err
	}
	printMapping(o.a, tables.Viewing(in))
	o.printChoices(*s, in)
	if in.IsRegister() && (!isGiven || how.mapping == "" && o.config.Sources[in.Format].MappingFile == s.MappingFile) {
		s.Format, s.Name = in.Format, cmp.Or(how.source, how.as, in.Format)
	}
	if in.IsRegister() && !isGiven && !in.Mapping.Has(mapping.Text) {
		s.MappingFile = ""
		return o.printAccount(*s, data, &how.result)
	}
	refusal := in.Check()
	if _, ok := errors.AsType[*importer.MissingColumnsError](refusal); ok {
		return app.Usage(refusal, "take these columns out of "+term.Line(given)+", or give them the headers that the file has")
	}
	if err := app.WriteFile(file, in.Mapping.Format(in.Questions)); err != nil {
		return err
	}
	if refusal != nil {
		return app.Usage(refusal, "nothing was added; "+mappingHint(in, term.Line(file), how.mapping != ""))
	}
	s.Mapping = in.Mapping
	s.Encoding = "" // The mapping has it now.
	if err := o.printAccount(*s, data, &how.result); err != nil {
		return err
	}
	o.say("Every reading uses the mapping in %s. Correct it there before you publish.", file)
	o.say("The texts are taken to be in the language %q; --language says another.", cmp.Or(s.Language, "en"))
	return nil
}

// openNewest returns the newest version of a source, and how it reads. Its encoding is not in question.
func (o *observer) openNewest(ctx context.Context, s observatory.Source) ([]byte, *importer.Input, error) {
	const nothing = "nothing was added; "
	data, err := o.newest(ctx, s)
	if hint := encodingHint(err); hint != "" {
		return nil, nil, app.Usage(err, nothing+hint)
	}
	if err != nil {
		return nil, nil, app.Unknown(err, pagesHint(err, "check the address; nothing was added"))
	}

	in, err := s.Open(data)
	if err != nil {
		return nil, nil, app.Usage(err, pagesHint(err, nothing+formatsHint))
	}
	if in.Table == nil && encodingHint(in.Check()) != "" {
		return nil, nil, app.Usage(in.Check(), nothing+encodingHint(in.Check()))
	}
	return data, in, nil
}

// chooseTexts gives the meaning text to the chosen columns, and to the one that tells namesakes apart.
func (o *observer) chooseTexts(s *observatory.Source, in *importer.Input, heads []string, isGiven bool) error {
	if in.Table == nil { // A question comes first.
		return nil
	}
	if s.Region != "" && in.Mapping.Rows == mapping.Places {
		return app.Usage(errors.New("--region needs rows that are systems or data uses"), "leave it out: all places of one owner's name become one record")
	}
	c := cmp.Or(in.Mapping.Column(o.config.Sources[s.Name].Region), observatory.RegionColumn(in))
	if s.Region == "" && c != nil && (!isGiven || c.To == mapping.Text) {
		s.Region, *c = c.Head, mapping.Column{Head: c.Head, To: mapping.Text}
	}
	if s.Region != "" {
		heads = append(slices.Clone(heads), s.Region)
	}
	for _, head := range heads {
		i := in.Table.Column(head)
		if i < 0 || in.Columns()[i].Hidden {
			return app.Usage(fmt.Errorf("the table shows no column %q", head), "its unused columns are: "+unusedHeads(in))
		}
		use := in.Columns()[i]
		if use.Field.Path() != "" || use.Field == mapping.Filter || use.Field == mapping.Publish {
			return app.Usage(fmt.Errorf("the column %q has the meaning %s already", head, use.Field), "leave it out of the flags, or change its meaning in the mapping")
		}
		in.Mapping.Columns = slices.DeleteFunc(in.Mapping.Columns, func(c mapping.Column) bool { return in.Table.Column(c.Head) == i })
		in.Mapping.Columns = append(in.Mapping.Columns, mapping.Column{Head: use.Head, To: mapping.Text})
		if head == s.Region {
			s.Region = use.Head
		}
	}
	return nil
}

func unusedHeads(in *importer.Input) string {
	var heads []string
	for _, use := range in.Columns() {
		isQuoted := in.IsRegister() && changes.Column(use.Head).Meaning() != "other" // whatever its mapping says
		if use.Field == mapping.Unused && !use.Hidden && !isQuoted {
			heads = append(heads, quoted(use.Head, 200))
		}
	}
	return strings.Join(heads, ", ")
}

// printChoices says how to publish more columns, and how namesakes are told apart.
func (o *observer) printChoices(s observatory.Source, in *importer.Input) {
	if in.Table != nil && unusedHeads(in) != "" {
		if in.IsRegister() { // printMapping lists those of any other table.
			o.say("Unused columns: %s", unusedHeads(in))
		}
		o.say("To publish an unused column under its own header, run this command again with --text COLUMN, once for each.")
	}
	if s.Region != "" {
		o.say("Organisations of one name that differ under %q are different bodies. If they are not, make that column unused in the mapping.", s.Region)
	}
}

func fillsField(c mapping.Column) bool { return c.To.Path() != "" }

// mappingHint says what a person must write into the mapping in file.
func mappingHint(in *importer.Input, file string, hadFlag bool) string {
	again := ", and run the same command again"
	if hadFlag {
		again = ", and run the command again with --mapping " + file
	}
	switch {
	case len(in.Questions) > 0:
		return "answer at each question mark in " + file + again
	case in.Mapping.Rows == mapping.Places:
		return "if the rows are systems, leave out --as and name the source with --source; else give a column the meaning site.label in " + file + again
	}
	return "if the rows are places of one system, add --as NICKNAME; else give a column the meaning name in " + file + again
}

// pagesHint returns the advice for a source that can't be read to its end, and else the usual one.
func pagesHint(err error, usual string) string {
	const nothing = "nothing was read; "
	switch cut, isCut := errors.AsType[*importer.CutShortError](err); {
	case errors.Is(err, observatory.ErrRobots):
		return nothing + "the server asks programs to keep out, and many portals close their API so. Give the address of the " +
			`data set's file (in CKAN, the resource's download link), or ask the owner to allow the user agent "cityproof"`
	case errors.Is(err, observatory.ErrQueryLimit):
		return nothing + "end the query with a higher LIMIT, or use $select and $where in place of $query, and every page is fetched"
	case errors.Is(err, observatory.ErrRecordsLimit):
		return nothing + "give the address of the data set's export, which ends in /exports/csv, or filter the rows"
	case errors.Is(err, observatory.ErrOverpass), isCut && cut.More.Sign == "remark":
		return nothing + "Overpass has no pages: ask for a smaller area, or raise the query's [timeout:] or [maxsize:]"
	case isCut:
		return nothing + "give the register's address as the source, and every page is fetched"
	}
	return usual
}

// warnIfCut warns of a reading that may lack rows, although nothing in it says so.
func (o *observer) warnIfCut(s observatory.Source, reading *observatory.Reading) {
	if s.IsOverpassCSV() {
		o.a.Note("warning: %s: the CSV of Overpass has no errors, so a query that ran out of time looks like a whole list; begin the query with [out:json]", s.Name)
	} else if reading.Account.Rows == observatory.UsualLimit {
		o.a.Note("warning: %s has exactly 1,000 rows, where many portals cut a list without saying so; compare that with the portal's own count", s.Name)
	}
}

// newest returns the newest version of a source that has no folder yet.
func (o *observer) newest(ctx context.Context, s observatory.Source) ([]byte, error) {
	dir, err := os.MkdirTemp("", "cityproof-observe-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }() // It is temporary.
	store, err := observatory.Open(dir)
	if err != nil {
		return nil, err
	}
	defer store.Close()
	snapshots, err := store.Snapshots(ctx, s, o.config.Observer, time.Time{}, o.a.Now())
	if err != nil {
		return nil, err
	}
	return o.load(store, snapshots[len(snapshots)-1])
}

// printAccount says what a reading would make of a file, and notes it in result.
func (o *observer) printAccount(s observatory.Source, data []byte, result *added) error {
	reading, err := s.Read(data, o.a.Now(), o.a.Now())
	if err != nil {
		return app.Usage(err, "nothing was added")
	}
	o.say("%s read, which make %s.", term.Count(reading.Account.Rows, "row", "rows"), term.Count(reading.Rows, "record", "records"))
	o.warnIfCut(s, reading)
	result.Records, result.Account = reading.Rows, accountOf(reading)
	result.Account.print(o.a, false)
	o.say("")
	o.printUnnamed(s, reading)
	return nil
}

// printUnnamed says how to name a system and an owner that nothing names.
func (o *observer) printUnnamed(s observatory.Source, reading *observatory.Reading) {
	m := reading.Input.Mapping
	if s.Format == importer.Table && m.Rows == mapping.Places && m.Name == "" && !m.Has(mapping.Name) {
		o.say("Nothing names the system, so it is called after its nickname or its type. To name it, add a line \"name: NAME\" to %s.",
			o.beside(s.MappingFile))
	}
	if n := reading.Unowned(); n > 0 {
		o.say("Nothing names the owner of %s, so pages say \"The organisation\". To name it, run this command again with --organisation NAME.",
			term.Count(n, "record", "records"))
	}
}

func accountOf(r *observatory.Reading) *tableAccount {
	account := newTableAccount(tables.Viewing(r.Input))
	account.add(r.Account)
	return &account
}

// beside returns the path of a file that observe.yaml names.
func (o *observer) beside(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(filepath.Dir(o.file), name)
}
