package desk

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/importer"
	"github.com/cityproof/cityproof/internal/register/interview"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// columnsFile remembers what the columns of the city's spreadsheets mean. It is JSON under a name that the command does not publish.
const columnsFile = ".cityproof-columns"

// bringPage is the data of templates/bring.html.
type bringPage struct {
	Formats      []importer.Format
	Format, Only string
}

// sheet is an uploaded spreadsheet whose columns are not yet explained.
type sheet struct {
	name string
	rows [][]string
}

// brought says what the last import has left out.
type brought struct {
	draft string
	Known int // rows that are published already
}

// bring takes a file: a colleague's draft, the city's own spreadsheet, or a register in a known format.
func (v *visit) bring() error {
	p, status := bringPage{importer.Formats(), v.r.PostFormValue("format"), v.r.PostFormValue("only")}, http.StatusOK
	if v.posted() {
		err := v.take(p)
		if err == nil {
			return nil
		}
		v.Trouble, status = v.troubleOf("desk.error.upload", err), http.StatusUnprocessableEntity
	}
	return v.show(status, "bring", v.Say("desk.bring"), p)
}

var errNamesFile = errors.New("a draft from somebody else must name no file, because that would publish one of yours: ask for the draft without it, and attach the file yourself")

// noFiles is the folder of a draft that somebody else wrote.
type noFiles struct{}

func (noFiles) ReadFile(string) ([]byte, error) { return nil, errNamesFile }

func (v *visit) take(p bringPage) error {
	name, content, err := v.upload("file", importer.MaxInput)
	if content == nil {
		return cmp.Or(err, errors.New("no file was chosen"))
	}
	ext, city := strings.ToLower(path.Ext(name)), v.city(whileWriting)
	base := strings.TrimSuffix(name, path.Ext(name))
	switch {
	case p.Format != "":
		return v.importRegister(city, p, v.freeName(city, base), content)
	case ext == ".yaml" || ext == ".yml":
		b, err := interview.Open(city, v.Language, name, content, noFiles{}, "")
		if err != nil {
			return err
		}
		if slices.ContainsFunc(b.Drafts, func(d *draft.Draft) bool { return len(d.Files) > 0 }) {
			return errNamesFile
		}
		if m := changeName.FindStringSubmatch(base); m != nil {
			name = interview.Nickname("change-"+m[1]+"-"+m[2], "", func(n string) bool { return v.desk.exists(n + extDraft) })
		} else {
			name = v.freeName(city, base)
		}
		if err := v.desk.writeFile(name+extDraft, content); err != nil {
			return err
		}
		return v.goTo(v.Link("/drafts/" + name))
	}
	rows, err := importer.ReadSheet(content)
	if err != nil {
		return fmt.Errorf("if it is no spreadsheet, open %q below\n%w", v.Text("desk.bring.register"), err)
	}
	v.desk.sheet = &sheet{base, rows}
	return v.askColumns(http.StatusOK)
}

func (v *visit) importRegister(city *interview.City, p bringPage, name string, content []byte) error {
	ws := city.Workspace
	opts := importer.Options{City: ws.City, Language: ws.Language, Country: ws.Country, Accountable: ws.Accountable, Contact: ws.Contact,
		Only: strings.TrimSpace(p.Only), Provenance: declaration.ImportedByCity}
	if strings.HasPrefix(p.Format, "camera-") {
		opts.As = name
	}
	in, err := importer.Open(p.Format, content, opts)
	if err != nil {
		return err
	}
	if all, err := in.Organisations(); err == nil && len(all) > 1 && opts.As == "" {
		var names []string
		for _, o := range all {
			if strings.Contains(strings.ToLower(o.Name), strings.ToLower(opts.Only)) {
				names = append(names, o.Name)
			}
		}
		if names == nil {
			return unknownOrganisation(opts.Only, all)
		}
		if len(names) == 1 {
			opts.Only = names[0]
		} else if !slices.Contains(names, opts.Only) || opts.Only == "" { // A city must not declare others' systems as its own.
			return fmt.Errorf("the file is about %d organisations, so name yours\n%s", len(all), strings.Join(names[:min(len(names), 12)], "\n"))
		}
	}
	drafts, report, err := importer.Import(p.Format, bytes.NewReader(content), opts)
	if len(drafts) == 0 {
		return cmp.Or(err, errors.New("no row gave a draft"))
	}
	for _, f := range report.Files {
		if !isDraftName(f.Name) || v.desk.exists(f.Name) {
			return fmt.Errorf("the import would overwrite %s", f.Name)
		}
		if err := v.desk.writeFile(f.Name, f.Content); err != nil {
			return err
		}
	}
	return v.saveImport(name, interview.Of(city, v.Language, drafts))
}

func (v *visit) saveImport(name string, b *interview.Batch) error {
	rows := b.Table()
	fresh := rows.WithoutPublished()
	known := len(rows) - len(fresh)
	if known > 0 && len(fresh) == 0 {
		v.Trouble = &trouble{Text: v.Say("desk.table.known", "count", strconv.Itoa(known))}
		return v.show(http.StatusConflict, "bring", v.Say("desk.bring"), bringPage{Formats: importer.Formats()})
	} else if known > 0 {
		b = fresh.Batch()
	}
	if err := (&file{visit: v, name: name, whole: b}).save(); err != nil {
		return err
	}
	v.desk.brought = brought{name, known}
	return v.goTo(v.Link("/drafts/" + name + "/table"))
}

// columnsPage is the data of templates/columns.html.
type columnsPage struct {
	Cases   []choice
	Columns []column
}

type column struct {
	Head, Example words.Phrase
	Choices       []choice
}

// remembered returns the fields that columns were given before, by their heads.
func (d *Desk) remembered() map[string]string {
	fields := map[string]string{}
	if content, err := d.ReadFile(columnsFile); err != nil || json.Unmarshal(content, &fields) != nil || fields == nil {
		return map[string]string{} // The officer is asked again.
	}
	return fields
}

func (v *visit) askColumns(status int) error {
	var p columnsPage
	rows, known := v.desk.sheet.rows, v.desk.remembered()
	for _, name := range sheetCases {
		p.Cases = append(p.Cases, choice{Value: name, Label: v.Say("desk.case." + name), Chosen: name == v.r.PostFormValue("case")})
	}
	for i, head := range rows[0] {
		c := column{Head: words.Own(head, "")}
		if at := slices.IndexFunc(rows[1:], func(row []string) bool { return i < len(row) && row[i] != "" }); at >= 0 {
			example := []rune(rows[1+at][i])
			c.Example = words.Own(string(example[:min(len(example), 80)]), "")
		}
		field, ok := known[head]
		if !ok { // A column may have the name of its field.
			field = strings.ToLower(strings.TrimSpace(head))
		}
		for _, f := range interview.Fields() {
			c.Choices = append(c.Choices, choice{Value: f.Name, Label: v.Say("desk.column." + f.Name), Chosen: field == f.Name})
		}
		p.Columns = append(p.Columns, c)
	}
	return v.show(status, "columns", v.Say("desk.columns", "n", len(rows)-1), p)
}

var sheetCases = []string{"algorithm", "camera", "sensor", "platform", "app"}

// columns turns the uploaded spreadsheet into drafts.
func (v *visit) columns() error {
	s, fields, name := v.desk.sheet, v.r.PostForm["column"], v.r.PostFormValue("case")
	if s == nil || len(fields) != len(s.rows[0]) {
		return v.goTo(v.Link("/bring"))
	}
	known := v.desk.remembered()
	for i, head := range s.rows[0] {
		known[head] = fields[i]
	}
	content, _ := json.Marshal(known) // strings only
	if err := v.desk.writeFile(columnsFile, content); err != nil {
		return err
	}
	city := v.city(whileWriting)
	table, err := interview.FromRows(city, v.Language, name, fields, s.rows[1:])
	if err != nil || len(table) == 0 || !slices.Contains(sheetCases, name) {
		v.Trouble = &trouble{Text: v.Say("desk.columns.missing")}
		return v.askColumns(http.StatusUnprocessableEntity)
	}
	v.desk.sheet = nil
	return v.saveImport(v.freeName(city, s.name), table.Batch())
}

// unknownOrganisation returns the error for a name that a register lacks. It lists the names that differ by a letter or two.
func unknownOrganisation(name string, all []importer.Organisation) error {
	const most = 2
	text := fmt.Sprintf("the file has no organisation %q", name)
	for _, o := range all {
		if vocabulary.Distance(strings.ToLower(name), strings.ToLower(o.Name), most) <= most {
			text += "\nDid you mean " + o.Name + "?"
		}
	}
	return errors.New(text)
}
