package observatory

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// Config is the file observe.yaml.
type Config struct {
	Observer Observer          `yaml:"observer"`
	Sources  map[string]Source `yaml:"sources"` // by name
	Alarm    Alarm             `yaml:"alarm"`
}

// Observer says who copies. Registers see it in the User-Agent, and readers on the pages.
type Observer struct {
	Name    string `yaml:"name"`
	Contact string `yaml:"contact"`
}

// Source is a register to follow.
type Source struct {
	Name   string `yaml:"-"`
	Format string `yaml:"format,omitempty"` // of package importer; the default is Name
	// From is a file, a folder of dated files, a URL, or git+URL#PATH.
	From  string `yaml:"from"`
	Daily string `yaml:"daily,omitempty"` // HH:MM; it overrides the time of run --daily
	// Licence allows copying the register's texts. Without one, only facts are published.
	Licence string   `yaml:"licence,omitempty"`
	Only    []string `yaml:"only,omitempty"` // organisations; empty means all
	Paused  bool     `yaml:"paused,omitempty"`
	// OwnList says that the organisations in it publish this list themselves. The places in other
	// lists are then compared with its places.
	OwnList bool `yaml:"own_list,omitempty"`

	// MappingFile says what the columns mean. Its path starts from the folder of observe.yaml, and
	// the caller reads it into Mapping. Without one, each file gets the shipped mapping or a guess.
	MappingFile string           `yaml:"mapping,omitempty"`
	Mapping     *mapping.Mapping `yaml:"-"`
	// As is the nickname of the system whose places the rows are. The default is Name.
	As string `yaml:"as,omitempty"`

	// Region is the head of a column with the meaning text that tells organisations of one name apart.
	Region string `yaml:"region,omitempty"`

	// These are for files that don't say them. The mapping's encoding counts first.
	Encoding     string `yaml:"encoding,omitempty"`
	Language     string `yaml:"language,omitempty"`
	Country      string `yaml:"country,omitempty"`
	Organisation string `yaml:"organisation,omitempty"`
}

// Alarm holds the limits of rules 3, 4 and 6. A zero field has its default.
type Alarm struct {
	Missing       Percent `yaml:"missing"`
	Column        Percent `yaml:"column"`
	Organisations int     `yaml:"organisations"`
}

func (a Alarm) withDefaults() Alarm {
	return Alarm{cmp.Or(a.Missing, "1%"), cmp.Or(a.Column, "5%"), cmp.Or(a.Organisations, 3)}
}

// Percent is a share such as "5%".
type Percent string

// share returns p as a number up to 1, or 0 if p is malformed.
func (p Percent) share() float64 {
	number, ok := strings.CutSuffix(string(p), "%")
	if f, err := strconv.ParseFloat(number, 64); ok && err == nil && f > 0 && f <= 100 {
		return f / 100
	}
	return 0
}

// exceeded reports whether n rows of total are more than p, and more than a handful.
func (p Percent) exceeded(n, total int) bool {
	const handful = 5
	return n > handful && float64(n) > p.share()*float64(total)
}

// ParseConfig reads observe.yaml. An unknown key is an error.
func ParseConfig(data []byte) (*Config, error) {
	var c Config
	if err := yaml.UnmarshalWithOptions(data, &c, yaml.Strict()); err != nil {
		return nil, errors.New(yaml.FormatError(err, false, false))
	}
	return &c, c.complete()
}

// Format checks c and returns it as YAML.
func (c *Config) Format() ([]byte, error) {
	if err := c.complete(); err != nil {
		return nil, err
	}
	return yaml.Marshal(c)
}

// complete fills in the defaults and checks c.
func (c *Config) complete() error {
	c.Alarm = c.Alarm.withDefaults()
	if c.Alarm.Missing.share() == 0 || c.Alarm.Column.share() == 0 || c.Alarm.Organisations < 1 {
		return errors.New("alarm: want limits like {missing: 1%, column: 5%, organisations: 3}")
	}
	if c.Observer.Name == "" || c.Observer.Contact == "" {
		return errors.New("the observer needs a name and a contact")
	}
	registers := map[string]bool{}
	for _, name := range slices.Sorted(maps.Keys(c.Sources)) {
		s := c.Sources[name]
		s.Name, s.Format = name, cmp.Or(s.Format, name)
		if err := s.Check(); err != nil {
			return fmt.Errorf("source %q: %w", name, err)
		}
		if registers[s.Register()] {
			return fmt.Errorf("two sources would publish as %s", s.Register())
		}
		c.Sources[name], registers[s.Register()] = s, true
	}
	return nil
}

// Check says what is wrong with a source whose Name and Format are set.
func (s Source) Check() error {
	var formats []string
	for _, f := range importer.Formats() {
		formats = append(formats, f.Name)
	}
	_, badTime := time.Parse("15:04", cmp.Or(s.Daily, "00:00"))
	switch {
	case !slices.Contains(formats, s.Format):
		return fmt.Errorf("unknown format: want one of %s", strings.Join(formats, ", "))
	case !regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,62}$`).MatchString(s.Name):
		return errors.New("a name has only lower-case letters, digits and hyphens")
	case s.From == "":
		return errors.New("from is missing")
	case badTime != nil:
		return errors.New("daily: want a time like 07:30")
	}
	return nil
}

// dutch is the format of the Dutch Algorithm Register.
const dutch = "nl-algorithm-register"

// Register returns the name under which the source's records are published.
func (s Source) Register() string {
	if s.Name == dutch {
		return "nl-algoritmeregister" // its own name, which its source ids have too
	}
	return s.Name
}
