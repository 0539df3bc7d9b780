package filing

import (
	"cmp"
	"embed"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// MaxFile is the size of the largest file of a kind, and of the largest file of names, in bytes.
const MaxFile = 256 << 10

// Kind is one kind of filing. docs/reference/filing-format.md explains its fields.
type Kind struct {
	Name      string              `yaml:"kind"`
	Title     Text                `yaml:"title"`
	Source    Text                `yaml:"source"`
	URL       string              `yaml:"url"`
	ReadOn    string              `yaml:"read_on"`
	Note      Text                `yaml:"note"`
	Countries []string            `yaml:"countries"`
	Language  string              `yaml:"language"`
	Outputs   []string            `yaml:"outputs"`
	Encoding  string              `yaml:"encoding"`
	Markup    string              `yaml:"markup"`
	Sheets    bool                `yaml:"sheets"`
	Rows      string              `yaml:"rows"`
	When      []string            `yaml:"when"`
	Year      string              `yaml:"year"`
	Sets      map[string][]string `yaml:"sets"`
	Head      []*Item             `yaml:"head"`
	Items     []*Item             `yaml:"items"`

	record  string // the kind of record that Rows begins with
	entries *path  // the rest of Rows, or nil
	when    []condition
	year    *path // nil unless the kind is for one year
}

// Item is one thing that a filing asks for.
type Item struct {
	Key      string   `yaml:"key"`
	Label    Text     `yaml:"label"`
	Optional bool     `yaml:"optional"`
	OwedIn   []string `yaml:"owed_in"`
	Unless   []string `yaml:"unless"`
	None     []string `yaml:"none"`
	Whole    []string `yaml:"whole"`
	Needs    []string `yaml:"needs"`
	Ask      []string `yaml:"ask"`
	Max      int      `yaml:"max"`
	List     bool     `yaml:"list"`
	Join     string   `yaml:"join"`
	One      bool     `yaml:"one"`
	Breaks   bool     `yaml:"breaks"`
	Replaces []string `yaml:"replaces"`
	Items    []*Item  `yaml:"items"`
	Source   Source   `yaml:",inline"`

	unless, none, whole []condition
	needs, ask          []*path
	name                string // the first answer in the folder that it reads, or ""
}

// LabelIn returns what people call the item.
func (it *Item) LabelIn(language string) string { return cmp.Or(it.Label.In(language), it.Key) }

// isByHand reports whether the item is a line that no field fills, and that is left to the officer.
func (it *Item) isByHand() bool { return it.Source.Value != nil && it.Source.Value.In("") == "" }

// isOfRecord reports whether the item's answer belongs into the row's record, whose table may have had it.
func (it *Item) isOfRecord() bool {
	if len(it.ask) == 0 {
		return !it.isByHand()
	}
	root := it.ask[0].root.name
	return root != fromFolder && root != fromCity
}

// Source says where an item's values come from, and how they are written.
type Source struct {
	From  Sources         `yaml:"from"`
	All   Sources         `yaml:"all"`
	Value Text            `yaml:"value"`
	When  []string        `yaml:"when"`
	Show  Sources         `yaml:"show"`
	Named Sources         `yaml:"named"`
	After string          `yaml:"after"`
	Map   map[string]Text `yaml:"map"`
	As    string          `yaml:"as"`
	// Beside says that in a From, a completed record gives this source beside the cells before it.
	Beside bool `yaml:"beside"`

	written string // a bare path, in place of all the above
	path    *path
	when    []condition
	fixed   bool // it gives the same for all rows of a record
}

// Sources is a list of sources. A file may give one without the list.
type Sources []*Source

type pathOrSource struct{ Source }

func (p *pathOrSource) UnmarshalYAML(decode func(any) error) error {
	if decode(&p.written) == nil {
		return nil
	}
	return decode(&p.Source)
}

// UnmarshalYAML implements yaml.InterfaceUnmarshaler.
func (s *Sources) UnmarshalYAML(decode func(any) error) error {
	var shape any
	if err := decode(&shape); err != nil {
		return err
	}
	list := make([]pathOrSource, 1)
	var into any = &list[0]
	if _, isList := shape.([]any); isList {
		into = &list
	}
	err := decode(into)
	for i := range list {
		*s = append(*s, &list[i].Source)
	}
	return err
}

// Text is a text by language. The language "" stands for all.
type Text map[string]string

// UnmarshalYAML implements yaml.InterfaceUnmarshaler.
func (t *Text) UnmarshalYAML(decode func(any) error) error {
	var shape any
	if err := decode(&shape); err != nil {
		return err
	}
	switch text := shape.(type) {
	case string:
		*t = Text{"": text}
		return nil
	case map[string]any:
		return decode((*map[string]string)(t))
	}
	// The number 1.0 would come out as "1".
	return fmt.Errorf("%v is no text: put it in quotes", shape)
}

// In returns the text in a language, else in English, else in any.
func (t Text) In(language string) string {
	for _, tag := range []string{language, "en"} {
		if text, ok := t[tag]; ok {
			return text
		}
	}
	if len(t) == 0 {
		return ""
	}
	return t[slices.Min(slices.Collect(maps.Keys(t)))]
}

//go:embed kinds/*.yaml
var shipped embed.FS

// ErrUnknownKind means that no kind of that name ships with the program.
var ErrUnknownKind = errors.New("no such kind of filing")

// Shipped returns a kind that ships with the program.
func Shipped(name string) (*Kind, error) {
	data, err := shipped.ReadFile("kinds/" + name + ".yaml")
	if err != nil {
		return nil, fmt.Errorf("%w: %q", ErrUnknownKind, name)
	}
	return Parse(name+".yaml", data)
}

// All returns the kinds that ship, by name, but those that apply in a country first.
func All(country string) ([]*Kind, error) {
	entries, err := shipped.ReadDir("kinds")
	if err != nil {
		return nil, err
	}
	var here, others []*Kind
	for _, e := range entries {
		k, err := Shipped(strings.TrimSuffix(e.Name(), ".yaml"))
		switch {
		case err != nil:
			return nil, err
		case slices.Contains(k.Countries, country):
			here = append(here, k)
		default:
			others = append(others, k)
		}
	}
	return append(here, others...), nil
}

// Parse reads the file of a kind, and checks each of its paths against the schema. file is its name
// in errors.
func Parse(file string, data []byte) (*Kind, error) {
	k := new(Kind)
	if err := yaml.UnmarshalWithOptions(data, k, yaml.Strict()); err != nil {
		return nil, fmt.Errorf("%s: %s", file, yaml.FormatError(err, false, false))
	}
	if err := cmp.Or(k.checkHead(), k.compile()); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return k, nil
}

var plainName = lazy.Regexp(`^[a-z0-9]+([-_][a-z0-9]+)*$`)

var countryCode = lazy.Regexp(`^[A-Z]{2}$`)

func (k *Kind) checkHead() error {
	_, badDay := time.Parse(time.DateOnly, k.ReadOn)
	isUnknown := func(output string) bool {
		return !slices.Contains([]string{XLSX, HTML, PDF, CSV, JSON}, output)
	}
	switch {
	case !plainName.MatchString(k.Name):
		return errors.New("kind must be a name in small letters, such as camera-list")
	case len(k.Title) == 0 || len(k.Source) == 0 || badDay != nil:
		return errors.New("a filing needs a title, its legal source, and a day such as 2026-12-30 in read_on")
	case len(k.Outputs) == 0 || slices.ContainsFunc(k.Outputs, isUnknown):
		return errors.New("outputs must list some of xlsx, html, pdf, csv and json")
	case !slices.Contains([]string{"", "utf-8", cp949}, k.Encoding):
		return fmt.Errorf("the encoding %q is neither utf-8 nor cp949", k.Encoding)
	case k.Markup != "" && k.Markup != HTML:
		return fmt.Errorf("the markup %q is not html", k.Markup)
	case len(k.Items) == 0:
		return errors.New("a filing needs items")
	case k.Head != nil && (slices.Contains(k.Outputs, CSV) || slices.Contains(k.Outputs, JSON)):
		return errors.New("csv and json have no place for a head: move its items to the others")
	}
	return nil
}
