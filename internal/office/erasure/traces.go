package erasure

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"html"
	"io"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// Traces says by what a file is known to have an erased text.
type Traces struct {
	// Phrases may also stand inside longer words, or in a file's name.
	Phrases []string
	// Bodies are the hashes of erased bodies, which their receipts have.
	Bodies [][sha256.Size]byte
	// List finds its erased words for somebody who was not told them. It may be nil.
	List *stoplist.List
}

// tracesOf returns the words of an order. Without any, it returns what only the erased revisions say.
func tracesOf(found *Found, o Order) (t Traces) {
	const shortestOwn, most = 30, 50
	for _, r := range o.Erase {
		t.Bodies = append(t.Bodies, r.Statement.BodySHA256)
		if r.going == nil || isNoticeOfChange(r.Body) && !r.IsNamed {
			continue
		}
		t.Phrases = append(t.Phrases, r.going.names...)
		for _, text := range r.going.texts {
			if len(text) >= shortestOwn || !goesWhole(found, o, r) { // A whole record shares its short texts with others.
				t.Phrases = append(t.Phrases, text)
			}
		}
	}
	t.Phrases = append(t.Phrases, found.columnNames...)
	t.Phrases = t.Phrases[:min(len(t.Phrases), most)]
	if found.name.whole != nil {
		t.Phrases = []string{found.words}
	}
	return t
}

// Join adds the traces of a further order.
func (t *Traces) Join(other Traces) {
	t.Phrases = append(t.Phrases, other.Phrases...)
	t.Bodies = append(t.Bodies, other.Bodies...)
}

// Add adds the words of a search, and the revisions that an act has erased in any of its runs.
func (t *Traces) Add(found *Found, act *office.Begun) {
	if found.name.whole != nil {
		t.Phrases = []string{found.words}
	}
	for _, r := range found.Revisions {
		if r.Ordered != nil && act.HasNotice(r.Ordered.Subject) {
			t.Bodies = append(t.Bodies, r.Statement.BodySHA256)
		}
	}
}

// TracesOfBatch returns those of a colleague's order, whose words only the folder's stop list knows.
func TracesOfBatch(b *office.Batch, in workspace.Folder) (t Traces) {
	for _, r := range b.Records {
		if e := r.Statement.Erasure(r.Body); e != nil {
			t.Bodies = append(t.Bodies, e.Body)
			t.List, _ = in.StopList(r.Statement.City).Read() // The exchange has warned of damage.
		}
	}
	return t
}

// The bounds of a search. On the officer's own computer, the folder may be her whole home.
const (
	maxDepth     = 4
	maxFiles     = 50_000
	maxTextBytes = 512 << 20
)

// mustStay matches the paths of the stop list, of cards and of an alliance's roots. They have no text of a
// record, although a short phrase may stand in their fingerprints and keys by chance.
var mustStay = lazy.Regexp(`(^|/)(` + regexp.QuoteMeta(workspace.StopListPrefix) + `|` + regexp.QuoteMeta(workspace.CardsPrefix) +
	`|root(\.\d+)?\.json$)`)

// ofRun matches the file of a table's run. Only its second line, with the margins of unsigned rows, has texts.
var ofRun = lazy.Regexp(`(^|/)table-[0-9a-f]+\.card$`)

// Search returns the files in and below a folder that have a trace, with "/" in their paths. It reads
// texts, receipts and the parts of zipped documents such as workbooks, and passes over a node's own
// folder, keys and withheld values. isWhole is false if the folder is too large, or a file could not be read.
func (t Traces) Search(folder workspace.Folder) (files []string, isWhole bool) {
	s := t.newFileSearch()
	isWhole = true
	seen := 0
	_ = fs.WalkDir(os.DirFS(string(folder)), ".", func(name string, d fs.DirEntry, err error) error {
		seen++
		switch {
		case seen > maxFiles || s.read > maxTextBytes:
			isWhole = false
			return fs.SkipAll
		case err != nil:
			isWhole = false
		case d.IsDir() && name != "." && (d.Name() == ".git" || folder.Exists(path.Join(name, "node.yaml"))):
			return fs.SkipDir
		case d.IsDir() && strings.Count(name, "/") >= maxDepth:
			isWhole = false
			return fs.SkipDir
		case d.Type().IsRegular() && !mustStay.MatchString(name):
			content, err := folder.ReadFile(name)
			isWhole = isWhole && err == nil
			if ofRun.MatchString(name) {
				_, content, _ = bytes.Cut(content, []byte("\n"))
			}
			if (!ofRun.MatchString(name) && s.inText(name) || s.inFile(content)) && !withholding.IsSecretFile(content) {
				files = append(files, name)
			}
		}
		return nil
	})
	return withDrafts(folder, files), isWhole
}

// withDrafts adds the drafts of the receipts and marks among some files. Without its receipt a draft
// would look unpublished, and without its mark public.
func withDrafts(folder workspace.Folder, files []string) []string {
	for _, file := range files {
		if slices.Contains([]string{workspace.ExtReceipt, workspace.ExtPending, workspace.ExtFilingsOnly}, path.Ext(file)) {
			if draft := folder.File(workspace.NameOf(file)); folder.Exists(draft) {
				files = append(files, draft)
			}
		}
	}
	slices.Sort(files)
	return slices.Compact(files)
}

// fileSearch is one call of Search.
type fileSearch struct {
	Traces
	finder  *spelling.Finder  // nil without phrases
	scanner *stoplist.Scanner // nil without erased words
	read    int               // bytes of text
}

func (t Traces) newFileSearch() *fileSearch {
	s := &fileSearch{Traces: t, scanner: t.List.Scanner()}
	var patterns []string
	for _, phrase := range t.Phrases {
		patterns = append(patterns, "*"+phrase+"*")
	}
	if patterns != nil {
		s.finder, _ = spelling.NewFinder(patterns...) // It finds a phrase that is too long for the word lists, too.
	}
	return s
}

func (s *fileSearch) inFile(content []byte) bool {
	if r, err := receipt.Parse(content); err == nil {
		return s.inBody(r.Body)
	}
	var pending struct{ Records []struct{ Body []byte } }
	if json.Unmarshal(content, &pending) == nil && slices.ContainsFunc(pending.Records, func(r struct{ Body []byte }) bool { return s.inBody(r.Body) }) {
		return true
	}

	has := false
	isRead := table.Texts(content, func(text string) { has = has || s.inText(text) })
	if has || isRead {
		return has
	}
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	return err == nil && slices.ContainsFunc(archive.File, s.inZipped)
}

func (s *fileSearch) inBody(body []byte) bool {
	return slices.Contains(s.Bodies, sha256.Sum256(body)) || s.inText(string(body))
}

var (
	// textEnd matches the tags that end a paragraph of a document. Other tags may stand inside a word.
	textEnd = lazy.Regexp(`</(?:w:p|text:p)>|<text:s/>`)
	tag     = lazy.Regexp(`<[^>]*>`)
)

func (s *fileSearch) inZipped(f *zip.File) bool {
	r, err := f.Open()
	if err != nil || s.read > maxTextBytes {
		return false
	}
	defer func() { _ = r.Close() }()                            // only read
	content, _ := io.ReadAll(io.LimitReader(r, table.MaxBytes)) // What can be read is searched.
	s.read += len(content)

	has := false
	table.Texts(content, func(text string) {
		if strings.HasPrefix(text, "<") {
			text = html.UnescapeString(tag.ReplaceAllString(textEnd.ReplaceAllString(text, " "), ""))
		}
		has = has || s.inText(text)
	})
	return has
}

// unescaped undoes the escapes of JSON that may stand between words.
var unescaped = strings.NewReplacer(`\n`, " ", `\"`, `"`)

func (s *fileSearch) inText(text string) bool {
	s.read += len(text)
	text = unescaped.Replace(text)
	return s.finder != nil && s.finder.In(text) || s.scanner != nil && s.scanner.Find(text) != nil
}
