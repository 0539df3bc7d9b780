package index

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"

	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Limits of the operator's file.
const (
	maxDirectory = 1 << 20 // bytes
	maxPatterns  = 200     // of kinds, and of regions
	maxGroups    = 1000    // kinds, and regions
	maxGroupName = 100     // characters
)

// ReadDirectory is ParseDirectory for the file at a path.
func ReadDirectory(path string) (Directory, error) {
	file, err := userfile.ReadText(path, maxDirectory)
	if err != nil {
		return Directory{}, fmt.Errorf("reading the file of organisations: %w", err)
	}
	d, err := ParseDirectory(file)
	if err != nil {
		return Directory{}, fmt.Errorf("the file of organisations %s: %w", path, err)
	}
	return d, nil
}

// ParseDirectory reads an operator's file of organisations. Its errors name the line.
//
//	names:
//	  Gemeente 's-Gravenhage: Gemeente Den Haag
//	kinds:
//	  safety region:
//	    - Veiligheidsregio *
//	regions:
//	  Overijssel:
//	    - Gemeente Dalfsen
//
// A line under names makes the left name another name of the right one. Kinds and regions list
// names, and patterns in which a star stands for any text. A text like nl-kanaalstad is the id of
// a member.
func ParseDirectory(file []byte) (Directory, error) {
	sections, err := readSections(file)
	if err != nil {
		return Directory{}, err
	}
	d := Directory{same: map[string]string{}, names: map[string]string{}}
	if err := d.readNames(sections["names"]); err != nil {
		return Directory{}, err
	}
	if d.kinds, err = d.readGroups(sections["kinds"]); err != nil {
		return Directory{}, err
	}
	if d.regions, err = d.readGroups(sections["regions"]); err != nil {
		return Directory{}, err
	}
	return d, nil
}

// keyed is one key of a YAML mapping with its value.
type keyed struct {
	key   listed
	value ast.Node
}

func readSections(file []byte) (map[string][]keyed, error) {
	file, err := textfile.YAML(file)
	if err != nil {
		return nil, err
	}
	if !utf8.Valid(file) {
		return nil, errors.New("the file is not in UTF-8: save it in that encoding")
	}
	parsed, err := parser.ParseBytes(file, 0)
	if err != nil {
		return nil, fmt.Errorf("%s\nPut a name in double quotes if it has a colon or begins with a sign",
			strings.TrimSpace(yaml.FormatError(err, false, true)))
	}
	sections := map[string][]keyed{}
	for _, doc := range parsed.Docs {
		top, err := keysOf(doc.Body, "names:, kinds: or regions:")
		if err != nil {
			return nil, err
		}
		for _, section := range top {
			if !slices.Contains([]string{"names", "kinds", "regions"}, section.key.text) {
				return nil, section.key.errorf("is no section: write names, kinds or regions, and indent the lines under it")
			}
			lines, err := keysOf(section.value, "a name, a colon and its value")
			if err != nil {
				return nil, err
			}
			sections[section.key.text] = append(sections[section.key.text], lines...)
		}
	}
	return sections, nil
}

// keysOf returns the keys of a mapping. want says what should stand in place of anything else.
func keysOf(n ast.Node, want string) ([]keyed, error) {
	if n == nil || n.Type() == ast.NullType {
		return nil, nil
	}
	m, ok := n.(ast.MapNode)
	if !ok {
		return nil, fmt.Errorf("line %d: want %s", n.GetToken().Position.Line, want)
	}
	var out []keyed
	for pairs := m.MapRange(); pairs.Next(); {
		key, err := textIn(pairs.Key())
		if err != nil {
			return nil, err
		}
		out = append(out, keyed{key, pairs.Value()})
	}
	return out, nil
}

// textIn returns a scalar as it was typed, so that a region called 01 does not become 1.
func textIn(n ast.Node) (listed, error) {
	l := listed{n.GetToken().Value, n.GetToken().Position.Line}
	switch n.Type() {
	case ast.StringType, ast.IntegerType, ast.FloatType, ast.BoolType:
	case ast.NullType:
		l.text = ""
	default:
		return l, fmt.Errorf("line %d: want one name; put it in double quotes if it has a colon or begins with a sign", l.line)
	}
	switch l.text = short(l.text); {
	case l.text == "":
		return l, fmt.Errorf("line %d: a name is missing", l.line)
	case strings.ContainsFunc(l.text, unicode.IsControl):
		return l, l.errorf("has a control character: type it again")
	}
	return l, nil
}

func (l listed) errorf(format string, args ...any) error {
	return fmt.Errorf("line %d: %q %s", l.line, l.text, fmt.Sprintf(format, args...))
}

func (l listed) isMember() bool { return declaration.CheckMemberID(l.text) == nil }

func (l listed) id() string {
	if l.isMember() {
		return l.text
	}
	return OrganisationID(l.text)
}

// readNames reads the merges. It follows a chain of them, so that a second renaming is one line too.
func (d *Directory) readNames(lines []keyed) error {
	next, targets := map[string]listed{}, map[string]bool{}
	for _, line := range lines {
		from := line.key
		to, err := textIn(line.value)
		if err != nil {
			return err
		}
		switch other, twice := next[from.id()]; {
		case from.isMember():
			return from.errorf("is the id of a member, which names itself: if you mean a name, write it with a capital")
		case strings.Contains(from.text+to.text, "*"):
			return fmt.Errorf("line %d: a star works only under kinds and regions: give each name a line", from.line)
		case from.id() == to.id():
			d.names[to.id()] = to.text // It only chooses the spelling.
		case twice && other.id() != to.id():
			return from.errorf("is already a name of %q in line %d: remove one of the two lines", other.text, other.line)
		default:
			next[from.id()], targets[to.id()] = to, true
		}
	}
	for _, line := range lines {
		if !targets[line.key.id()] { // No record needs to have a name in the middle of a chain.
			d.entries = append(d.entries, line.key)
		}
		to, ok := next[line.key.id()]
		if !ok {
			continue
		}
		const longestChain = 50
		for steps := 0; next[to.id()].text != ""; steps++ {
			if to = next[to.id()]; steps == longestChain {
				return line.key.errorf("leads to names that go round in a circle: remove the line that has today's name on the left")
			}
		}
		d.same[line.key.id()] = to.id()
		if d.names[to.id()] == "" && !to.isMember() {
			d.names[to.id()] = to.text
		}
	}
	return nil
}

// readGroups reads the kinds or the regions.
func (d *Directory) readGroups(lines []keyed) (grouping, error) {
	g := grouping{byID: map[string]string{}}
	for _, line := range lines {
		if utf8.RuneCountInString(line.key.text) > maxGroupName || len(g.values) == maxGroups {
			return g, line.key.errorf("is too much: at most %d kinds or regions, of %d characters each", maxGroups, maxGroupName)
		}
		value := g.spell(line.key.text)
		if !slices.Contains(g.values, value) {
			g.values = append(g.values, value)
		}
		items := []ast.Node{line.value}
		if sequence, ok := line.value.(*ast.SequenceNode); ok {
			items = sequence.Values
		}
		for _, item := range items {
			name, err := textIn(item)
			if err == nil {
				err = d.addTo(&g, name, value)
			}
			if err != nil {
				return g, err
			}
		}
	}
	return g, nil
}

func (d *Directory) addTo(g *grouping, name listed, value string) error {
	if strings.Contains(name.text, "*") {
		if len(g.patterns) == maxPatterns {
			return name.errorf("is one pattern too many: at most %d, and any number of whole names", maxPatterns)
		}
		g.patterns = append(g.patterns, namePattern{strings.Split(foldName(name.text), "*"), value})
		return nil
	}
	id := d.merged(name.id())
	if other := g.byID[id]; other != "" && other != value {
		return name.errorf("stands under both %q and %q: remove it from one", other, value)
	}
	g.byID[id] = value
	d.entries = append(d.entries, name)
	return nil
}
