package shorthand

import (
	"strings"

	"golang.org/x/text/language"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/oneline"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/table"
)

// WorkspaceFile is the name of the file with a folder's defaults.
const WorkspaceFile = "cityproof.yaml"

// Workspace holds the defaults for every file beside it. All of them may be empty
// but Language. The comment behind a field describes its key in the manual.
type Workspace struct {
	City        string // The city's member id, such as nl-kanaalstad.
	Node        string // The address of the city's node.
	Language    string // The language of every text written as a plain string (BCP 47). Required.
	Country     string // The country of the accountable body and of legal bases (ISO 3166-1).
	Accountable string // The name of the body that answers for systems and services.
	Contact     string // A role's mailbox or telephone number, for that body and for every right.
	Map         string // The address of the tiles of the desk's map, with {z}, {x} and {y}.

	Stored *declarationv1.Storage // Where the data are kept, for every data use that does not say.

	// ReadGeoPackage reads a file of sites that needs a database, which this pure package can't open. It is
	// no key of the file. Package api/client leaves it nil, so that it links no SQLite, and refuses such a file.
	ReadGeoPackage table.LayerReader
}

// Files gives the files that a declaration names, such as a list of sites or a
// report; names are relative to the declaring file, with forward slashes, and
// never lead out of its folder.
type Files interface {
	ReadFile(name string) ([]byte, error)
}

// SizedFiles can tell a file's size, so that one that is too large is refused before it is read. Files
// on a disk should implement it.
type SizedFiles interface {
	Files
	Size(name string) (int64, error)
}

// ParseWorkspace reads cityproof.yaml. Unknown keys are errors. Errors are
// draft.Problems.
func ParseWorkspace(data []byte) (Workspace, error) {
	docs, err := draft.Read(WorkspaceFile, data)
	if err != nil {
		return Workspace{}, err
	}
	var ws Workspace
	var problems draft.Problems
	fail := func(line int, key, value, problem, do string, suggestions ...string) {
		problems = append(problems, &draft.SourceError{File: WorkspaceFile, Line: line, Path: key, Value: value,
			Problem: problem, Do: do, Suggestions: suggestions})
	}
	if len(docs) != 1 || docs[0].Shape != draft.Map {
		fail(docs[0].Line, "", "", "want one map", "write keys such as city: and language:")
		return Workspace{}, problems
	}
	targets := map[string]*string{"city": &ws.City, "node": &ws.Node, "language": &ws.Language, "country": &ws.Country,
		"accountable": &ws.Accountable, "contact": &ws.Contact, "map": &ws.Map}
	for _, e := range docs[0].Entries {
		to, ok := targets[e.Key]
		switch {
		case e.Key == "stored": // read below, with the language and the country
		case !ok:
			fail(e.Line, "", e.Key, "unknown key", "the keys are "+strings.Join(workspaceKeys, ", "), draft.Nearest(e.Key, workspaceKeys)...)
		case e.Value.Shape != draft.Scalar || e.Value.Absent || e.Value.Text == "":
			fail(e.Line, e.Key, "", "want a text", "write a value, or leave the key out")
		case e.Value.Hash && e.Key != "city" && e.Key != "language" && e.Key != "country":
			fail(e.Line, e.Key, e.Value.Text, hashProblem, hashAdvice)
		default:
			*to = e.Value.Text
			if problem := checkWorkspaceValue(e.Key, e.Value.Text); problem != "" {
				fail(e.Value.Line, e.Key, e.Value.Text, problem, "")
			}
		}
	}
	if docs[0].Get("stored") != nil {
		r := newReader(WorkspaceFile, ws, nil)
		at := value{rec: r.newRecord(&draft.Node{})}.at(docs[0].Get("stored"), "", "stored")
		ws.Stored = &declarationv1.Storage{}
		at.message(ws.Stored.ProtoReflect(), nil)
		oneline.PointToFmt(r.problems, docs...)
		problems = tidy(append(problems, r.problems...))
	}
	if len(problems) == 0 && ws.Language == "" {
		fail(docs[0].Line, "language", "", "the language of the texts is missing", "write for example language: nl")
	}
	if len(problems) > 0 {
		return Workspace{}, problems
	}
	return ws, nil
}

var workspaceKeys = []string{"city", "node", "language", "country", "accountable", "contact", "stored", "map"}

// tileAddress is strict, because the desk writes the host into its Content-Security-Policy.
var tileAddress = lazy.Regexp(`^https?://[a-z0-9.-]+(:[0-9]+)?/[\w./?&={}@:,+-]*$`)

func checkWorkspaceValue(key, value string) string {
	switch key {
	case "city":
		if err := declaration.CheckMemberID(value); err != nil {
			return err.Error()
		}
	case "map":
		if !tileAddress.MatchString(value) || !strings.Contains(value, "{z}") || !strings.Contains(value, "{x}") || !strings.Contains(value, "{y}") {
			return "this is not an address of tiles: want for example https://maps.city.example/{z}/{x}/{y}.png"
		}
	case "language":
		if !isLanguage(value) {
			return "this is not a language tag: want for example nl or pt-BR"
		}
	case "country":
		if !publication.IsCountry(value) {
			return "this is not a country: want two capital letters of ISO 3166-1, for example NL"
		}
	}
	return ""
}

// isLanguage reports whether s is a BCP 47 tag in its canonical form (V-03).
func isLanguage(s string) bool {
	tag, err := language.Raw.Parse(s)
	return err == nil && tag.String() == s && tag != language.Und
}
