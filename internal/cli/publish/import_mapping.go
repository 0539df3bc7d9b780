package publish

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// readMapping reads the file of --mapping. It returns nil if none is named.
func readMapping(file string) (*mapping.Mapping, error) {
	if file == "" {
		return nil, nil
	}
	data, err := app.ReadLimited(file, draft.MaxDocument)
	if err != nil {
		return nil, err
	}
	m, err := mapping.Parse(file, data)
	if err != nil {
		return nil, app.Usage(err, "correct the mapping, and run the command again")
	}
	return m, nil
}

// mappingPath returns where the mapping is saved: beside the drafts.
func (im *importing) mappingPath() string {
	switch {
	case im.out == "":
		return baseName(im.file) + mapping.Suffix
	case isDraftsFile(im.out) && !im.byCity:
		return strings.TrimSuffix(strings.TrimSuffix(im.out, filepath.Ext(im.out)), ".drafts") + mapping.Suffix
	}
	return filepath.Join(im.out, baseName(im.file)+mapping.Suffix)
}

// saveMapping writes the mapping, and returns the file that holds it. Somebody may have worked on
// a file that is there already. It is replaced only if it was given with --mapping, so that the new
// one has all it says, or if answers replace a trial's guess. Otherwise it stays, and isSaved is false.
func (im *importing) saveMapping() (file string, isSaved bool, err error) {
	given, text := im.Options.Mapping, im.MappingText()
	file = im.mappingPath()
	isAsRead := len(im.Ambiguities()) == 0 && !im.IsAnswered
	if given != nil && len(given.Columns) > 0 && isAsRead {
		return im.mapping, true, nil
	}
	there, err := app.ReadLimited(file, draft.MaxDocument)
	replacesGuess := im.IsAnswered && tables.IsGuessed(there)
	if err == nil && !sameFile(file, im.mapping) && !replacesGuess {
		return file, bytes.Equal(tables.Unstamped(there), text), nil
	}
	if _, err := os.Lstat(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", false, err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil { //nolint:gosec // beside drafts, which are going to be public
		return "", false, err
	}
	if im.isTrial && given == nil && isAsRead {
		text = tables.Stamped(text)
	}
	return file, true, app.WriteFile(file, text)
}

func sameFile(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}

// stop ends an import whose mapping needs a person. It leaves that mapping to edit.
func (im *importing) stop(a *app.App, cause error) error {
	t, isAmbiguous := im.Table(), len(im.Ambiguities()) > 0
	if hint := encodingHint(cause); hint != "" {
		return im.stopForEncoding(a, cause, hint)
	}
	if isAmbiguous && im.isDiscreet() {
		return im.stopDiscreetly()
	}
	missing, isMissing := errors.AsType[*importer.MissingColumnsError](cause)
	if isMissing && im.HasCard() {
		edit := "take them out, or give them their new headers,"
		marksRows := func(c mapping.Column) bool { return c.To == mapping.Publish && slices.Contains(missing.Heads, c.Head) }
		if slices.ContainsFunc(im.Mapping().Columns, marksRows) {
			edit = "give them their new headers" // Only a person can drop the column that marks private rows.
		}
		return app.Usage(cause, "nothing was published; put these columns back, run this in a terminal without --yes, or bring the file to the desk"+
			im.offerMapping(edit))
	}
	if isMissing {
		return app.Usage(cause, "take these columns out of "+term.Line(im.mapping)+", or give them the headers that the file has")
	}
	if lost, ok := errors.AsType[*importer.LostAnswerError](cause); ok {
		return app.Usage(cause, fmt.Sprintf("put that column back, or answer again: in a terminal, at the desk, or under %s in the mapping", lost.Question))
	}
	if im.HasCard() && !im.update.dryRun {
		return app.Usage(cause, "nothing was published; run this in a terminal without --yes, or bring the file to the desk"+im.offerMapping("answer"))
	}

	file, isSaved := im.mapping, false
	if !im.update.dryRun {
		var err error
		if file, isSaved, err = im.saveMapping(); err != nil {
			return err
		}
	}
	if im.asJSON {
		if err := im.printStopped(a, file); err != nil {
			return err
		}
	} else {
		printMapping(a, im.Sheet)
	}
	file = term.Line(file)
	again := ", and run the command again with --mapping " + file
	if t != nil && t.HeaderRow > 0 && !isAmbiguous {
		again += fmt.Sprintf(". If the header is not in line %d, write its line there as header, and remove the columns", t.HeaderRow)
	}
	const addAs = "if the rows are places of one system, add --as NICKNAME; else "
	first := ""
	if !im.IsList() && !isAmbiguous {
		first = addAs
	}
	switch {
	case im.update.dryRun && file == "":
		return app.Usage(cause, first+"run the command without --update and its flags: it publishes nothing, and saves a mapping in which you can answer")
	case im.update.dryRun:
		return app.Usage(cause, first+"answer in "+file+again)
	case !isSaved:
		return app.Usage(cause, "no draft was made; "+file+" is there already: answer in it"+again+", or remove it")
	case isAmbiguous:
		return app.Usage(cause, "no draft was made; answer at each question mark in "+file+again)
	case errors.Is(cause, coordinates.ErrSystem):
		return app.Usage(cause, "if the file names the wrong one, write the right EPSG code as coordinates in "+file+", and give that with --mapping")
	case im.IsList():
		return app.Usage(cause, "in "+file+", give a column the meaning site.label, or two site.latitude and site.longitude"+again)
	}
	return app.Usage(cause, addAs+"give a column the meaning name in "+file+again)
}

// isDiscreet reports whether a job updates from a file that is known to be a working file. Its log may be public.
func (im *importing) isDiscreet() bool {
	isJob := im.update.isOn && !im.HasPerson && !im.update.dryRun
	return isJob && im.Table() != nil && im.IsDecided() && im.IsWorkingFile()
}

// stopDiscreetly ends such a job at cells with two readings, and quotes none of them.
func (im *importing) stopDiscreetly() error {
	var about []string
	for _, q := range im.Ambiguities() {
		about = append(about, cmp.Or(q.Column, string(q.Setting)))
	}
	return app.Usage(fmt.Errorf("some cells can be read in two ways, under %q", about),
		"nothing was published; --dry-run shows them. Run this in a terminal without --yes, or bring the file to the desk"+im.offerMapping("answer"))
}

// printStopped prints the JSON of an import that stops. file is its mapping, or "".
func (im *importing) printStopped(a *app.App, file string) error {
	return term.PrintJSON(a.Out, struct {
		tableAccount
		Mapping   string             `json:"mapping"`
		Questions []mapping.Question `json:"questions"`
	}{newTableAccount(im.Sheet), file, append([]mapping.Question{}, im.Ambiguities()...)})
}

// stopForEncoding leaves no mapping: it would have nothing else, and would keep the next run from saving its own.
func (im *importing) stopForEncoding(a *app.App, cause error, hint string) error {
	if im.asJSON {
		if err := im.printStopped(a, im.mapping); err != nil {
			return err
		}
	}
	return app.Usage(cause, hint)
}

// encodingHint returns the offers for a file whose encoding is in question, and "" for any other error.
func encodingHint(err error) string {
	if paged, ok := errors.AsType[*table.AmbiguousError](err); ok && paged.Setting == string(mapping.Encoding) {
		return app.EncodingHint(paged.Readings)
	}
	asked, ok := errors.AsType[*importer.QuestionsError](err)
	if !ok || asked.Questions[0].Setting != mapping.Encoding {
		return ""
	}

	var offers []table.Reading
	for _, r := range asked.Questions[0].Readings {
		offers = append(offers, table.Reading(r))
	}
	return app.EncodingHint(offers)
}

// unreadable returns the error for a file that gives no table.
func unreadable(err error) error {
	if _, isPage := errors.AsType[*importer.CutShortError](err); isPage {
		return app.Usage(err, "download all rows as one file, or follow the address with cityproof observe, which fetches every page")
	}
	return app.Usage(err, formatsHint)
}
