package lint

// floors lists the subjects, highest first, as ARCHITECTURE.md does. A package may import its own subject and
// the subjects on lower floors. Code that must call upwards declares a small interface, and node fills it in.
var floors = [][]string{
	{"cmd", "verify", "api/client"},
	{"internal/demo"},
	{"internal/cli"},
	{"internal/node", "internal/desk"},
	{"internal/serve"},
	{"internal/office"},
	{"internal/answers", "internal/peers"},
	{"internal/drafting"},
	{"internal/audit", "internal/ledger"},
	{"internal/alliance"},
	{"internal/register"},
	{"internal/tlog"},
	{"internal/ground"},
}

// testkit holds the packages that only tests may import.
const testkit = "internal/testkit"

// pure lists the packages that only compute on bytes, each with the imports that it may use all the same.
// "sync" is for tables that are built once, on first use.
var pure = map[string][]string{
	"internal/tlog/checkpoint":      {"crypto/rand", "sync"}, // crypto.Signer asks for randomness, and memo.go has a lock
	"internal/tlog/tile":            nil,
	"internal/tlog/proof":           nil,
	"internal/tlog/policy":          nil,
	"internal/register/canonical":   nil,
	"internal/register/declaration": {"sync"},
	"internal/register/publication": {"sync"},
	"internal/register/address":     nil,
	"internal/register/hostname":    nil,
	"internal/register/draft":       {"sync"},
	"internal/ground/textfile":      nil,
	"internal/ground/textwidth":     nil,
	"internal/register/withholding": nil,
	"internal/register/cell":        {"sync"},
	"internal/register/coordinates": {"sync"},
	"internal/ground/lazy":          {"sync"},
	"internal/register/spelling":    {"sync"},
	"internal/register/sensitive":   nil,
	"internal/register/stoplist":    nil,
	"internal/register/card":        nil,
	"internal/register/sighting":    nil,
	"internal/drafting/spreadsheet": nil,
	"internal/register/table":       nil,
	"internal/register/places":      nil,
	"internal/drafting/mapping":     {"sync"},
	"internal/drafting/importer":    nil,
	"internal/drafting/filing":      nil,
	"internal/drafting/assumption":  nil,
	"internal/drafting/pairing":     nil,
	"internal/drafting/update":      nil,
	"internal/drafting/review":      nil,
	"internal/drafting/shorthand":   nil,
	"internal/drafting/oneline":     {"sync"},
	"internal/drafting/interview":   {"sync"},
	"internal/register/changes":     {"sync"},
	"internal/register/news":        nil,
	"internal/register/words":       {"sync"},
	"internal/register/vocabulary":  {"sync", "io/fs"}, // io/fs reads the embedded lists
	"internal/office/chunking":      nil,
	"internal/alliance/act":         {"sync"},
	"internal/alliance/entry":       nil,
	"internal/alliance/ticket":      nil,
	"internal/alliance/root":        nil,
	"internal/alliance/evidence":    nil,
	"internal/alliance/logtime":     nil,
	"internal/alliance/roster":      {"sync"},
	"internal/alliance/authority":   {"sync"},
	"internal/audit/receipt":        nil,
	"internal/audit/absence":        nil,
	"internal/audit/prooffile":      nil,
	"verify":                        nil,

	"internal/drafting/startingpoint":  nil,
	"internal/register/words/messages": nil,
}

// impureImports maps what a pure package may not import to the reason. A path ending in "/" stands for all below it.
var impureImports = map[string]string{
	"os":           "a pure package reads no files; take bytes or an io.Reader",
	"os/":          "a pure package starts no programs",
	"io/fs":        "a pure package reads no files; take bytes or an io.Reader",
	"io/ioutil":    "a pure package reads no files; take bytes or an io.Reader",
	"net":          "a pure package opens no sockets",
	"net/http":     "a pure package opens no sockets",
	"net/http/":    "a pure package opens no sockets",
	"log":          "a pure package does not log; return an error",
	"log/":         "a pure package does not log; return an error",
	"sync":         "a pure package shares no state between goroutines",
	"sync/":        "a pure package shares no state between goroutines",
	"math/rand":    "a pure package gives the same bytes every time; take the random value as an argument",
	"math/rand/":   "a pure package gives the same bytes every time; take the random value as an argument",
	"crypto/rand":  "a pure package gives the same bytes every time; take the random value as an argument",
	"runtime/":     "a pure package does not look at the machine it runs on",
	"syscall":      "a pure package does not look at the machine it runs on",
	"unsafe":       "a pure package is the trust root; every line of it can be checked by reading",
	"testing":      "product code does not import testing",
	"testing/":     "product code does not import testing",
	"database/sql": "a pure package opens no database",
}

// clockCalls are the functions of package time that read or wait for a clock.
var clockCalls = []string{"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "Tick", "NewTimer", "NewTicker"}

// heavyForCommand are what cmd/cityproof may not link, with all below them.
var heavyForCommand = []string{
	"github.com/cockroachdb/pebble", "github.com/google/trillian", "github.com/jackc/pgx", "github.com/go-sql-driver/mysql",
	module + "internal/ledger/pebbledb", module + "internal/ledger/logstore", module + "internal/ledger/bodystore", module + "internal/ledger", module + "internal/ledger/scrub",
	module + "internal/node", module + "internal/serve/grpcapi", module + "internal/serve/tileserver",
}
