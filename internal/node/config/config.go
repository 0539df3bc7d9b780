package config

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/hostname"
	"github.com/cityproof/cityproof/internal/serve/look"
)

// Config is a node's configuration. deploy/node.example.yaml shows every field
// with its meaning, default and what breaks if it is wrong.
type Config struct {
	Members []Member `yaml:"members"`
	HTTP    Listen   `yaml:"http"`
	GRPC    GRPC     `yaml:"grpc"`
	TLS     TLS      `yaml:"tls"`
	Debug   Listen   `yaml:"debug"`
	Log     Log      `yaml:"log"`
	Limits  Limits   `yaml:"limits"`
	Scrub   Scrub    `yaml:"scrub"`
	Mirror  Mirror   `yaml:"mirror"`
	Witness Witness  `yaml:"witness"`
	Anchor  Anchor   `yaml:"anchor"`
	Peers   Peers    `yaml:"peers"`
	Alerts  Alerts   `yaml:"alerts"`
	Backup  Backup   `yaml:"backup"`

	Witnesses Witnesses `yaml:"witnesses"`
	Store     Store     `yaml:"store"`

	// Organisations is the file that merges the names of organisations, and gives them a kind and
	// a region; empty: none.
	Organisations string `yaml:"organisations"`
	// Cities is the folder in which a pilot has a node's folder for each city; empty: this is no pilot.
	Cities string `yaml:"cities"`
	// Desks is the address at which cityproof desks serves this node's cities; empty: nowhere.
	Desks string `yaml:"desks"`
	// DesksFolder is the folder of the gate that the node itself runs at Desks; empty: it runs none.
	DesksFolder string `yaml:"desks_folder"`
	// Copies has the addresses of followers, whom officers then ask about their erased texts.
	Copies []string `yaml:"copies"`
	// Left has the own configuration of each city in that folder that has left the pilot.
	Left []*Config `yaml:"-"`
	// Unread says which of the folders in Cities could not be read, and so are not among the Members.
	Unread error `yaml:"-"`

	// StagedFork is set by StageFork.
	StagedFork string `yaml:"-"`

	file  string           // see File
	text  []byte           // of that file, for Snapshot
	clock func() time.Time // see SetClock
}

// Member is one log that this node keeps; usually there is one, its city's.
type Member struct {
	City string `yaml:"city"`
	URL  string `yaml:"url"`
	// Registry says that the log is the registry of the alliance, which City's node keeps beside the city's own log.
	Registry bool `yaml:"registry"`
	// LogName is the last part of the log's origin; empty: log. Another one is for a log that goes on elsewhere.
	LogName string `yaml:"log_name"`
	// FixedOrigin replaces the origin that follows from URL and LogName, after a restore or a change of address.
	FixedOrigin string `yaml:"origin"`
	// FirstNumber is the lowest number for new records. Lower ones may be those of lost records.
	FirstNumber uint32 `yaml:"first_number"`
	BasePath    string `yaml:"base_path"`
	Data        string `yaml:"data"`
	State       string `yaml:"state"`
	Mirror      string `yaml:"mirror"`
	Index       string `yaml:"index"`
	Tray        string `yaml:"tray"`
	Trust       string `yaml:"trust"`
	// Root is root.json of the alliance that the city is a member of; empty: of none.
	Root string `yaml:"root"`
	// Join is the address of the secretariat's node, for a city that asks to join. The node then waits until Root is there.
	Join string `yaml:"join"`
	// Follow says that the node copies every log, and need not be a member.
	Follow bool `yaml:"follow"`
	// HostedBy is the member that runs this node for the city; empty: the city runs it itself.
	HostedBy string `yaml:"hosted_by"`
	// Map is the path of a PMTiles file, or the address of a raster server; empty: no streets.
	Map string `yaml:"map"`
	// MapAttribution says whose map it is. A file's own attribution holds if it is empty.
	MapAttribution string `yaml:"map_attribution"`
	// Look is the city's name, logo, colour and links on its pages, and who may embed them.
	Look look.Settings `yaml:"look"`
	// Remind says who gets mails about what waits for the city.
	Remind Remind `yaml:"remind"`
	// TwoSignatures makes the node take a change, a withdrawal or an erasure only from two officers.
	TwoSignatures bool `yaml:"two_signatures"`
	Keys          Keys `yaml:"keys"`
	// KeepLogKeys lets the log go on with its keys after a lost disk. It is no setting, because it holds for one start.
	KeepLogKeys bool `yaml:"-"`
	// Folder is the member's folder in Config.Cities, or empty if the file itself lists the member.
	Folder string `yaml:"-"`
	// FormerRoot is what the file gives as root, if that is of the first release. Root is then empty.
	FormerRoot string `yaml:"-"`
	// Trillian has no effect. Older files have the key, which its tag keeps out of the example and the manual.
	Trillian Listen `yaml:"trillian" example:"-"`
}

// Keys are paths of key files.
type Keys struct {
	LogEd25519 string `yaml:"log_ed25519"`
	LogMLDSA44 string `yaml:"log_mldsa44"`
	// NextLogEd25519 and NextLogMLDSA44 take over when the alliance's registry says so; empty: none will.
	NextLogEd25519 string `yaml:"next_log_ed25519"`
	NextLogMLDSA44 string `yaml:"next_log_mldsa44"`
	Witness        string `yaml:"witness"`
	Mirror         string `yaml:"mirror"`
	Node           string `yaml:"node"`
	TLS            string `yaml:"tls"`
	PassphraseFile string `yaml:"passphrase_file"`
	// NextWitness and NextMirror have no effect. Older files have the keys.
	NextWitness string `yaml:"next_witness" example:"-"`
	NextMirror  string `yaml:"next_mirror" example:"-"`
}

// Listen is an address to listen on; empty: not at all.
type Listen struct {
	Listen string `yaml:"listen"`
}

// GRPC is the gRPC surface.
type GRPC struct {
	Listen string `yaml:"listen"`
	// Public is the host and port under which others reach it.
	Public string `yaml:"public"`
	// Gossip is the host and port that the city's entry names for other members' nodes; empty:
	// Public. They differ where Public is a proxy, which would hide the node's TLS key.
	Gossip string `yaml:"gossip"`
}

// Log is how the node logs.
type Log struct {
	Level  string `yaml:"level"`
	Format string `yaml:"format"`
}

// Limits bound what one publisher and all readers may ask for.
type Limits struct {
	StatementsPerHour int      `yaml:"statements_per_hour"`
	BytesPerDay       int64    `yaml:"bytes_per_day"`
	Connections       int      `yaml:"connections"`
	RequestTimeout    Duration `yaml:"request_timeout"`
}

// Scrub configures the background check of all stored data.
type Scrub struct {
	// Period is the time for one full pass, or Off.
	Period            Period `yaml:"period"`
	MaxBytesPerSecond int64  `yaml:"max_bytes_per_second"`
}

// Mirror selects and limits the copies of other members' logs. 0 means the default.
type Mirror struct {
	// Logs lists extra origins to mirror. It matters only for a node that is no witness, in an alliance of more than
	// 100 members. All other nodes mirror everything.
	Logs []string `yaml:"logs"`
	// DailyBytesPerLog is how much the copy of one log may grow in a day (UTC).
	DailyBytesPerLog int64 `yaml:"daily_bytes_per_log"`
	// MaxDiskBytes limits all copies together. Each log gets a daily share of the free space.
	MaxDiskBytes int64 `yaml:"max_disk_bytes"`
	// MaxBytesPerSecond is how fast they are fetched, all together.
	MaxBytesPerSecond int64 `yaml:"max_bytes_per_second"`
}

// Witness configures which other logs this node cosigns.
type Witness struct {
	// ExtraLogs are verifier keys of logs outside the alliance. All keys of one origin must sign.
	ExtraLogs []string `yaml:"extra_logs"`
	// DemoSharesKey has ExtraLogs signed by the key that root.json names, as demo.json promises. That is safe only while none
	// of them ever becomes a member's log.
	DemoSharesKey bool `yaml:"demo_shares_key"`
	// LogLists are the addresses of public lists whose logs it cosigns too.
	LogLists []string `yaml:"log_lists"`
	// Operator says on /witness/about who runs the witness; empty: the member's id and address.
	Operator string `yaml:"operator"`
}

// Peers is how this node reaches the other members of the alliance.
type Peers struct {
	// AllowPrivate lets it connect to addresses of this machine and of private networks.
	AllowPrivate bool `yaml:"allow_private"`
	// Poll is how often it asks for the registry's news.
	Poll Duration `yaml:"poll"`
	// Gossip is how often it exchanges with three others what it knows of all logs.
	Gossip Duration `yaml:"gossip"`
}

// Period is a time.Duration of at least a second, written as in "24h", or Off,
// written "off". 0 is not set.
type Period time.Duration

// Off is the Period that disables a task.
const Off Period = -1

// UnmarshalYAML implements yaml.BytesUnmarshaler.
func (p *Period) UnmarshalYAML(b []byte) error {
	s := strings.Trim(strings.TrimSpace(string(b)), `"'`)
	if s == "off" {
		*p = Off
		return nil
	}
	v, err := time.ParseDuration(s)
	if err != nil || v < time.Second {
		return fmt.Errorf("%q is no period: want for example 24h, at least 1s, or off", b)
	}
	*p = Period(v)
	return nil
}

// Duration is a time.Duration written as in "30s".
type Duration time.Duration

// UnmarshalYAML implements yaml.BytesUnmarshaler.
func (d *Duration) UnmarshalYAML(b []byte) error {
	v, err := time.ParseDuration(strings.Trim(strings.TrimSpace(string(b)), `"'`))
	if err != nil {
		return fmt.Errorf("%q is no duration: want for example 30s", b)
	}
	*d = Duration(v)
	return nil
}

// maxFile bounds the configuration file, in bytes.
const maxFile = 1 << 20

// Load reads and checks a configuration file and makes its paths absolute. It adds a pilot's cities.
func Load(file string) (*Config, error) {
	if command := Unfinished(file); command != "" {
		return nil, fmt.Errorf("cityproof-node %s has not finished with %s: run it again", command, file)
	}
	c, err := LoadFile(file)
	if err != nil || c.Cities == "" {
		return c, err
	}
	return c.WithCities()
}

// LoadFile is Load without a pilot's cities, and takes an Unfinished file too.
func LoadFile(file string) (*Config, error) {
	b, err := userfile.ReadText(file, maxFile)
	if err != nil {
		return nil, fmt.Errorf("reading configuration: %w", err)
	}
	dir, err := filepath.Abs(filepath.Dir(file))
	if err != nil {
		return nil, fmt.Errorf("reading configuration: %w", err)
	}
	c, err := Parse(b, dir)
	if err != nil {
		return nil, fmt.Errorf("configuration %s: %w", file, err)
	}
	c.file, c.text = filepath.Join(dir, filepath.Base(file)), b
	c.leaveFormerAlliances()
	return c, nil
}

// File returns the absolute path from which the configuration was loaded, or "".
func (c *Config) File() string { return c.file }

// Parse reads a configuration whose relative paths start at dir.
func Parse(b []byte, dir string) (*Config, error) {
	b, err := textfile.YAML(b)
	if err != nil {
		return nil, err
	}
	c := &Config{}
	if err := yaml.UnmarshalWithOptions(withOneAnchor(b), c, yaml.Strict(), yaml.DisallowUnknownField()); err != nil {
		return nil, errors.New(strings.TrimSpace(yaml.FormatError(err, false, true)))
	}
	c.setDefaults()
	c.resolve(dir)
	if err := c.check(); err != nil {
		return nil, err
	}
	return c, nil
}

func (c *Config) setDefaults() {
	set(&c.HTTP.Listen, "127.0.0.1:8080")
	set(&c.GRPC.Listen, "127.0.0.1:9090")
	set(&c.GRPC.Public, c.GRPC.Listen)
	set(&c.Log.Level, "info")
	set(&c.Log.Format, "text")
	if c.Limits.Connections == 0 {
		c.Limits.Connections = 1024
	}
	if c.Limits.RequestTimeout == 0 {
		c.Limits.RequestTimeout = Duration(30 * time.Second)
	}
	if c.Scrub.Period == 0 {
		c.Scrub.Period = Period(24 * time.Hour)
	}
	if c.Scrub.MaxBytesPerSecond == 0 {
		c.Scrub.MaxBytesPerSecond = 32 << 20
	}
	if c.Mirror.DailyBytesPerLog == 0 {
		c.Mirror.DailyBytesPerLog = 4 << 30
	}
	if c.Mirror.MaxDiskBytes == 0 {
		c.Mirror.MaxDiskBytes = 100 << 30
	}
	if c.Mirror.MaxBytesPerSecond == 0 {
		c.Mirror.MaxBytesPerSecond = 32 << 20
	}
	if c.Anchor.Interval == 0 {
		c.Anchor.Interval = Duration(time.Hour)
	}
	if c.Peers.Gossip == 0 {
		c.Peers.Gossip = Duration(10 * time.Second)
	}
	if c.Peers.Poll == 0 {
		c.Peers.Poll = Duration(10 * time.Second)
	}
	c.Desks = hostname.InURL(c.Desks)
	c.setTLSDefaults()
	c.Backup.setDefaults()
	for i := range c.Members {
		m := &c.Members[i]
		if m.Registry {
			m.setRegistryDefaults()
			continue
		}
		set(&m.Data, "data")
		set(&m.State, "state")
		set(&m.Mirror, "mirror")
		set(&m.Index, filepath.Clean(m.Data)+"-index") // Members have different data, so older files with several stay valid.
		set(&m.Tray, filepath.Clean(m.Data)+"-tray")
		set(&m.Trust, "trust.json")
		set(&m.Keys.LogEd25519, "keys/log-ed25519.key")
		set(&m.Keys.LogMLDSA44, "keys/log-mldsa44.key")
		set(&m.Keys.Witness, "keys/witness.key")
		set(&m.Keys.Mirror, "keys/mirror.key")
		set(&m.Keys.Node, "keys/node.key")
		set(&m.Keys.TLS, "keys/tls.key")
	}
}

// setRegistryDefaults puts all that belongs to the registry into a folder of its own. It has no keys but those of its log.
func (m *Member) setRegistryDefaults() {
	set(&m.BasePath, "/registry")
	set(&m.Data, "registry/data")
	set(&m.State, "registry/state")
	set(&m.Tray, filepath.Clean(m.Data)+"-tray")
	set(&m.Keys.LogEd25519, "registry/keys/log-ed25519.key")
	set(&m.Keys.LogMLDSA44, "registry/keys/log-mldsa44.key")
}

func set(field *string, value string) {
	if *field == "" {
		*field = value
	}
}

func (c *Config) resolve(dir string) {
	paths := []*string{&c.TLS.Certificate, &c.TLS.Key, &c.TLS.Autocert.Cache, &c.Witnesses.Policy, &c.Store.TrillianCA, &c.Organisations, &c.Alerts.Mail.LoginFile, &c.Cities, &c.DesksFolder}
	paths = append(paths, &c.Backup.Folder)
	for i := range c.Members {
		m := &c.Members[i]
		paths = append(paths, &m.Data, &m.State, &m.Mirror, &m.Index, &m.Tray, &m.Trust, &m.Root, &m.Keys.LogEd25519, &m.Keys.LogMLDSA44, &m.Keys.NextLogEd25519, &m.Keys.NextLogMLDSA44, &m.Keys.Witness, &m.Keys.Mirror, &m.Keys.Node, &m.Keys.TLS, &m.Keys.PassphraseFile)
		if !strings.Contains(m.Look.Logo, "://") { // check refuses an address.
			paths = append(paths, &m.Look.Logo)
		}
		if m.MapFile() != "" {
			paths = append(paths, &m.Map)
		}
	}
	for _, p := range paths {
		if *p != "" && !filepath.IsAbs(*p) {
			*p = filepath.Join(dir, *p)
		}
	}
}

// Origin is the log's name: the URL without scheme, and /log or what LogName says.
func (m *Member) Origin() (string, error) {
	u, err := url.Parse(m.URL)
	if err != nil || u.Host == "" || (u.Scheme != "https" && u.Scheme != "http") || u.RawQuery != "" || u.Fragment != "" || u.User != nil {
		return "", fmt.Errorf("url: %q: want the public address, for example https://tsukuba.example", m.URL)
	}
	if spelled := hostname.InURL(m.URL); m.FixedOrigin == "" && !hostname.IsSpelled(u.Host) && hostname.IsSpelled(spelled) {
		return "", fmt.Errorf("url: %q: the name of a log has its host as the DNS spells it, so write %s", m.URL, spelled)
	}
	origin := cmp.Or(m.FixedOrigin, strings.TrimSuffix(u.Host+u.EscapedPath(), "/")+"/"+cmp.Or(m.LogName, "log"))
	if err := declaration.CheckOrigin(origin); err != nil {
		return "", fmt.Errorf("url: %w", err)
	}
	if strings.Trim(m.LogName, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
		return "", fmt.Errorf("log_name: %q: want letters, digits and hyphens, like log-2", m.LogName)
	}
	return origin, nil
}
