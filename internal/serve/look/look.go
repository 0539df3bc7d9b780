package look

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/goccy/go-yaml"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// Limits of the settings.
const (
	maxNameChars = 100
	maxOrigins   = 20
	maxNodeFile  = 1 << 20 // bytes
)

// Settings are the keys below "look" in a node's configuration. Each may be empty.
type Settings struct {
	// Name stands in the masthead and in the title of a page.
	Name string `yaml:"name"`
	// Logo is the path of a PNG, JPEG, WebP or SVG file.
	Logo string `yaml:"logo"`
	// Colour is written like "#0b4f57".
	Colour string `yaml:"colour"`
	// Site, Privacy and Accessibility are the addresses of the city's website and its statements.
	Site          string `yaml:"site"`
	Privacy       string `yaml:"privacy"`
	Accessibility string `yaml:"accessibility"`
	// Contact is the mail address or web address at which the public reaches whoever runs the site.
	Contact string `yaml:"contact"`
	// Terms is the address of the terms on which the operator runs a city's log.
	Terms string `yaml:"terms"`
	// Licence is the address of the licence of the records that this node's own cities publish.
	Licence string `yaml:"licence"`
	// Program is the address at which readers get the command cityproof.
	Program string `yaml:"program"`
	// EmbedIn lists the sites that may frame lists and records, like https://www.city.example.
	EmbedIn []string `yaml:"embed_in"`
}

// UnmarshalYAML implements yaml.InterfaceUnmarshaler. It refuses a colour without quotes, which
// YAML would take for a comment and drop without a word. It also refuses a mistyped key, even for a
// reader that ignores those in the rest of the file.
func (s *Settings) UnmarshalYAML(unmarshal func(any) error) error {
	type plain Settings
	if err := unmarshal((*plain)(s)); err != nil {
		return err
	}
	var keys map[string]any
	if err := unmarshal(&keys); err != nil {
		return err
	}
	known := []string{"name", "logo", "colour", "site", "privacy", "accessibility", "contact", "terms", "licence", "program", "embed_in"}
	for key := range keys {
		if !slices.Contains(known, key) {
			return fmt.Errorf("look.%s: there is no such key. Its keys are %s", key, strings.Join(known, ", "))
		}
	}
	if colour, ok := keys["colour"]; ok && colour == nil {
		return errors.New(`look.colour: it has no value, because # begins a comment. Put it in quotes: "#0b4f57"`)
	}
	return nil
}

// IsSet reports whether any setting has a value.
func (s Settings) IsSet() bool {
	return s.Name+s.Logo+s.Colour+s.Program != "" || s.links() != Links{} || len(s.EmbedIn) > 0
}

// Check checks everything but the logo's file. An error begins with the key that is wrong.
func (s Settings) Check() error {
	_, err := s.parse()
	return err
}

// Look is a city's checked settings. The zero value changes nothing.
type Look struct {
	// City is the id of the member whose look it is.
	City string
	Name string
	Logo *Logo // nil: none
	// Stylesheet applies the colour, and follows the site's own. It is nil without a colour.
	Stylesheet []byte

	// Links are those that hold for the city: its own, and else its host's.
	Links
	// Inherited has those of the Links that are the host's, and Host is that member's id.
	Inherited Links
	Host      string
	Program   string
	// Origins may frame lists and records. Each is fit to stand in a Content-Security-Policy.
	Origins []string
}

// Open returns a city's look. If only the logo is at fault, it returns the rest with the error.
func Open(city string, s Settings) (Look, error) {
	l, err := s.parse()
	if err != nil {
		return Look{}, fmt.Errorf("look.%w", err)
	}
	l.City = city
	if s.Logo == "" {
		return l, nil
	}
	file, err := userfile.Read(s.Logo, maxLogoBytes)
	if err != nil {
		return l, fmt.Errorf("look.logo: %w", err)
	}
	if l.Logo, err = ParseLogo(file); err != nil {
		return l, fmt.Errorf("look.logo: %s: %w", s.Logo, err)
	}
	return l, nil
}

// FromNodeFile returns the looks of the members in a node's configuration file, in its order. It
// reads only their keys city and look, and returns an error if none has a look.
func FromNodeFile(path string) ([]Look, error) {
	b, err := userfile.ReadText(path, maxNodeFile)
	if err != nil {
		return nil, err
	}
	if b, err = textfile.YAML(b); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	var file struct {
		Members []struct {
			City string   `yaml:"city"`
			Look Settings `yaml:"look"`
		} `yaml:"members"`
	}
	if err := yaml.Unmarshal(b, &file); err != nil {
		return nil, fmt.Errorf("%s: %s", path, strings.TrimSpace(yaml.FormatError(err, false, true)))
	}
	var looks []Look
	for _, m := range file.Members {
		if !m.Look.IsSet() {
			continue
		}
		if m.Look.Logo != "" && !filepath.IsAbs(m.Look.Logo) {
			m.Look.Logo = filepath.Join(filepath.Dir(path), m.Look.Logo)
		}
		l, err := Open(m.City, m.Look)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		looks = append(looks, l)
	}
	if looks == nil {
		return nil, fmt.Errorf("%s: no member has the setting look", path)
	}
	return looks, nil
}

func (s Settings) parse() (Look, error) {
	l := Look{Name: strings.TrimSpace(s.Name), Program: s.Program}
	if n := utf8.RuneCountInString(l.Name); n > maxNameChars {
		return l, fmt.Errorf("name: it has %d characters, and the masthead has room for %d", n, maxNameChars)
	}
	if strings.ContainsFunc(l.Name, unicode.IsControl) {
		return l, fmt.Errorf("name: %q must be one line of text", l.Name)
	}
	if strings.Contains(s.Logo, "://") {
		return l, fmt.Errorf("logo: %q is on another server, and the node serves the logo itself. "+
			"Save the picture beside this file, and give its name", s.Logo)
	}
	var err error
	if l.Links, err = s.Links(); err != nil {
		return l, err
	}
	if s.Program != "" && !isWebAddress(s.Program) {
		return l, fmt.Errorf("program: %w", noWebAddress(s.Program))
	}
	if s.Colour != "" {
		c, err := parseColour(s.Colour)
		if err != nil {
			return l, fmt.Errorf("colour: %w", err)
		}
		l.Stylesheet = c.stylesheet()
	}
	if len(s.EmbedIn) > maxOrigins {
		return l, fmt.Errorf("embed_in: it names %d sites, and may name %d", len(s.EmbedIn), maxOrigins)
	}
	for i, site := range s.EmbedIn {
		origin, err := parseOrigin(site)
		if err != nil {
			return l, fmt.Errorf("embed_in[%d]: %w", i, err)
		}
		if !slices.Contains(l.Origins, origin) {
			l.Origins = append(l.Origins, origin)
		}
	}
	return l, nil
}

// originPattern is strict, because pages write an origin into their Content-Security-Policy.
var originPattern = lazy.Regexp(`^(https?://[a-z0-9-]+(?:\.[a-z0-9-]+)*(?::[0-9]{1,5})?)(/.*)?$`)

func parseOrigin(site string) (string, error) {
	parts := originPattern.FindStringSubmatch(strings.ToLower(site))
	switch {
	case parts == nil:
		return "", fmt.Errorf("%q is not the address of one site: want one like https://www.city.example, "+
			"without * and with other letters than a to z in their xn-- form", site)
	case len(parts[2]) > len("/"):
		return "", fmt.Errorf("%q has a path, and browsers can allow only a whole site. Write %s", site, parts[1])
	}
	return parts[1], nil
}
