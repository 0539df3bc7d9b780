package index

import (
	"cmp"
	_ "embed"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

var (
	//go:embed tables.sql
	tablesSQL string
	//go:embed views.sql
	viewsSQL string
)

const (
	// perCity is the range of ids of one log.
	perCity = 1_000_000_000
	// pending is the day of an entry that no anchor covers yet. It is after every real day and before never.
	pending = "9999-12-30"
	never   = "9999-12-31"
)

// rowsVersion must go up when the same logs give other rows for a reason that formatNumber does not see.
const rowsVersion = 34

// formatNumber identifies what the rows depend on. A file with another number is rebuilt.
func formatNumber(d Directory) int64 {
	all := fmt.Append(nil, d, rowsVersion, declaration.Schema, vocabulary.Version(), createTables())
	for _, r := range changes.Table() {
		all = fmt.Append(all, r.Field, r.Topic, r.Weakens, r.Order)
	}
	return int64(crc32.ChecksumIEEE(all) >> 1)
}

// column is a field of a record that occurs at most once. Exemption.ground is the column exemption_ground.
type column struct {
	name string
	path []protoreflect.FieldDescriptor // from Body
	date bool
}

// kindTable is the table of one kind of record, derived from its proto.
type kindTable struct {
	columns []column
	texts   []column // not stored twice: the views read them from the body
	insert  string
}

var kindTables = sync.OnceValue(func() map[declaration.Kind]*kindTable {
	out := map[declaration.Kind]*kindTable{}
	fields := (&declarationv1.Body{}).ProtoReflect().Descriptor().Fields()
	for _, k := range declaration.Kinds() {
		t := &kindTable{}
		t.addColumns("", []protoreflect.FieldDescriptor{fields.ByName(protoreflect.Name(k))})
		t.insert = fmt.Sprintf("INSERT INTO %s_fields VALUES (?, ?%s)", k, strings.Repeat(", ?", len(t.columns)))
		out[k] = t
	}
	return out
})

func (t *kindTable) addColumns(prefix string, path []protoreflect.FieldDescriptor) {
	fields := path[len(path)-1].Message().Fields()
	for i := range fields.Len() {
		fd := fields.Get(i)
		c := column{prefix + string(fd.Name()), append(slices.Clip(path), fd), formatOf(fd) == declarationv1.Format_FORMAT_DATE}
		switch {
		case fd.IsList() || c.name == "name" || c.name == "id": // record_revision has the name, and a member's id as city
		case fd.Message() != nil && fd.Parent().Name() == "Template": // Its record is no fact.
		case fd.Message() == nil:
			t.columns = append(t.columns, c)
		case fd.Message().Name() == "Term":
			c.path = append(c.path, fd.Message().Fields().ByName("code"))
			t.columns = append(t.columns, c)
		case fd.Message().Name() == "LocalizedText":
			t.texts = append(t.texts, c)
		default:
			t.addColumns(c.name+"_", c.path)
		}
	}
}

func formatOf(fd protoreflect.FieldDescriptor) declarationv1.Format {
	return declaration.RulesOf(fd).GetFormat()
}

func (c *column) sqlType() string {
	if k := c.path[len(c.path)-1].Kind(); k == protoreflect.StringKind || k == protoreflect.BytesKind || k == protoreflect.EnumKind {
		return "TEXT"
	}
	return "INTEGER"
}

// value returns the column's value in a body, or nil if it is not said.
func (c *column) value(body *declarationv1.Body) any {
	v := protoreflect.ValueOfMessage(body.ProtoReflect())
	for _, fd := range c.path {
		if !v.Message().Has(fd) {
			return nil
		}
		v = v.Message().Get(fd)
	}
	switch x := v.Interface().(type) {
	case protoreflect.EnumNumber:
		return enumName(c.path[len(c.path)-1].Enum(), x)
	case []byte:
		return hex.EncodeToString(x)
	case string:
		if c.date {
			return null(firstDay(x))
		}
	}
	return v.Interface()
}

// firstDay returns the first day that a date may mean, or "". SQLite's date functions need whole days.
func firstDay(date string) string {
	d, err := declaration.ParseDate(date)
	if err != nil {
		return ""
	}
	return d.First().Format(time.DateOnly)
}

// enumName returns a value's name without its prefix, as in IN_USE, or "" for the zero value.
func enumName(ed protoreflect.EnumDescriptor, n protoreflect.EnumNumber) string {
	if n == 0 {
		return ""
	}
	return strings.ToUpper(draft.ShortEnum(ed, n))
}

func enum(e protoreflect.Enum) string { return enumName(e.Descriptor(), e.Number()) }

func createTables() string {
	var b strings.Builder
	b.WriteString(tablesSQL + createSearch())
	b.WriteString(createSegments)
	for _, k := range declaration.Kinds() {
		fmt.Fprintf(&b, "CREATE TABLE %s_fields (id INTEGER PRIMARY KEY, attachments INTEGER", k)
		for _, c := range kindTables()[k].columns {
			fmt.Fprintf(&b, ",\n  %s %s", c.name, c.sqlType())
		}
		b.WriteString(") STRICT;\n")
	}
	b.WriteString("CREATE INDEX finding_about ON finding_fields (about_city);\n")
	b.WriteString(createReportIndexes + createPolicyIndex)
	for _, w := range vocabulary.WatchTerms() {
		fmt.Fprintf(&b, "INSERT INTO watch_term VALUES ('%s');\n", w.Name)
	}
	return b.String()
}

// createViews returns the views that answer for one day. It creates the table as_of last, so that the day is in the last
// page of an exported file.
func createViews(day, today string) string {
	var b strings.Builder
	for _, k := range declaration.Kinds() {
		stored, onDay := "", ""
		for _, c := range kindTables()[k].inViews() {
			stored += c.stored()
			if c.name == "status" {
				onDay += ", " + statusOnDay + " AS status"
			} else {
				onDay += ", " + c.name
			}
		}
		fmt.Fprintf(&b, kindViews, k, stored, onDay)
	}
	fmt.Fprintf(&b, "%s%sCREATE VIEW watch AS %s;\n"+createAsOf, viewsSQL+createMentionView+createReportViews()+createPolicyView, memberStateSQL, watchSQL, today, day)
	return b.String()
}

// inViews returns the columns in the order of the views. What a schema adds comes last, so that no
// column of an earlier release moves. Schemas 1 to 3 were released together, with their texts last.
func (t *kindTable) inViews() []column {
	since := func(c column) uint32 {
		schema := uint32(3)
		for _, fd := range c.path {
			schema = max(schema, declaration.RulesOf(fd).GetSince())
		}
		return schema
	}
	all := slices.Concat(t.columns, t.texts)
	slices.SortStableFunc(all, func(a, b column) int { return cmp.Compare(since(a), since(b)) })
	return all
}

// stored returns the column's part of the view KIND_revision.
func (c *column) stored() string {
	if c.path[len(c.path)-1].Message() == nil {
		return ", f." + c.name
	}
	path := "$"
	for _, fd := range c.path {
		path += "." + string(fd.Name())
	}
	return fmt.Sprintf(",\n  (SELECT t.value ->> 'value' FROM body b, json_each(b.json, '%s.texts') t"+
		" WHERE b.id = f.id AND t.value ->> 'lang' = b.json ->> 'language') AS %s", path, c.name)
}

const kindViews = `CREATE VIEW %[1]s_revision AS
  SELECT f.id, r.city, r.subject, r.revision,
  (SELECT logged_on FROM record_revision WHERE subject = r.subject ORDER BY id LIMIT 1) AS first_on,
  r.logged_on, r.gone_on, r.effective_on, r.provenance, r.name, f.attachments%[2]s
  FROM %[1]s_fields f JOIN record_revision r USING (id) WHERE r.operation <> 'WITHDRAW'
    AND f.id BETWEEN (SELECT first_id FROM as_of) AND (SELECT last_id FROM as_of);
CREATE VIEW %[1]s_history AS SELECT h.* FROM as_of JOIN %[1]s_revision h ON h.logged_on <= upto;
CREATE VIEW %[1]s AS
  SELECT id, city, subject, revision, first_on, logged_on, gone_on, effective_on, provenance, name, attachments%[3]s
  FROM as_of JOIN %[1]s_revision ON logged_on <= upto AND gone_on > upto;
`

const createAsOf = `CREATE TABLE as_of ( -- UPDATE as_of SET day = '2025-06-30', and every view answers for that day
  made_on TEXT NOT NULL, day TEXT NOT NULL,
  city_number INTEGER, -- set it to a city's number, and the views of records show only that city
  first_id INTEGER AS (ifnull(city_number, 0) * 1000000000), last_id INTEGER AS (ifnull(city_number, 999999999) * 1000000000 + 999999999),
  upto TEXT AS (iif(day >= made_on, '` + pending + `', day)) -- entries without an anchor count today, and on no past day
) STRICT;
INSERT INTO as_of (made_on, day) VALUES ('%s', '%s');`
