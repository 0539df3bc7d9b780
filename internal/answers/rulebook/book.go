package rulebook

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

//go:embed book book2 book3
var shippedFiles embed.FS

// SharedFile is the file of a book that holds the views which its rules share.
const SharedFile = "shared.sql"

// Limits of a book.
const (
	maxRules = 99
	// MaxChanges is the most bytes by which a book may differ from the shipped one. Every reader of root.json downloads them.
	MaxChanges = 64 << 10
	// NoticeDays is how long a book stands in the registry before it may start.
	NoticeDays = 30
)

// Book is one version of the rules. It must not be modified.
type Book struct {
	// Hash is in lower-case hex. In a folder with the book's files, `LC_ALL=C sha256sum *.sql | sha256sum` prints it.
	Hash  string
	Rules []*Rule // by id
	Files map[string]string

	scoring scoring
	overall overall
}

// Shipped returns book 1, which is in force wherever root.json brings no other.
func Shipped() *Book { return shipped() }

var shipped = sync.OnceValue(func() *Book {
	folder, _ := fs.Sub(shippedFiles, "book") // The name is valid.
	b, err := Read(folder)
	if err != nil {
		panic(err)
	}
	return b
})

// Second returns book 2.
func Second() *Book { return second() }

// Third returns book 3, with which a new alliance is founded.
func Third() *Book { return third() }

var (
	second = after(shipped, "book2")
	third  = after(second, "book3")
	// numbered are the books that come with the program.
	numbered = [...]func() *Book{shipped, second, third}
)

// Newest returns the last book that comes with the program. Every founding has it.
func Newest() *Book { return numbered[len(numbered)-1]() }

// after returns the book whose folder has only the files that differ from an earlier one.
func after(earlier func() *Book, name string) func() *Book {
	return sync.OnceValue(func() *Book {
		folder, _ := fs.Sub(shippedFiles, name) // The name is valid.
		changed, err := readFiles(folder)
		if err != nil {
			panic(err)
		}
		b, err := earlier().with(changed)
		if err != nil {
			panic(err)
		}
		return b
	})
}

// Numbered returns the book with a number among those that come with the program.
func Numbered(n int) (*Book, error) {
	if n < 1 || n > len(numbered) {
		return nil, fmt.Errorf("this program has no rule book %d", n)
	}
	return numbered[n-1](), nil
}

// Number returns the book's number if it comes with the program, or else 0.
func (b *Book) Number() int {
	return 1 + slices.IndexFunc(numbered[:], func(book func() *Book) bool { return book().Hash == b.Hash })
}

// with returns the book with some files replaced. An empty one is removed.
func (b *Book) with(changed map[string]string) (*Book, error) {
	files := maps.Clone(b.Files)
	maps.Copy(files, changed)
	maps.DeleteFunc(files, func(_, text string) bool { return text == "" })
	return parse(files)
}

// Read parses the files of a folder whose names end in ".sql". It does not run them; see Check.
// A book is in UTF-8 with Unix line ends, however its files were saved, so its hash is the same on
// every system.
func Read(folder fs.FS) (*Book, error) {
	files, err := readFiles(folder)
	if err != nil {
		return nil, err
	}
	return parse(files)
}

func readFiles(folder fs.FS) (map[string]string, error) {
	names, err := fs.Glob(folder, "*.sql")
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for _, name := range names {
		text, err := readFile(folder, name)
		if err != nil {
			return nil, err
		}
		files[name] = string(textfile.Decode(text))
	}
	return files, nil
}

// maxFile bounds one file of a book, in bytes.
const maxFile = 1 << 20

func readFile(folder fs.FS, name string) ([]byte, error) {
	f, err := folder.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read
	return userfile.ReadFrom(f, name, userfile.Text(maxFile))
}

func parse(files map[string]string) (*Book, error) {
	if err := checkNeeds(files); err != nil {
		return nil, err
	}
	b, listing := &Book{Files: files}, sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(listing, "%x  %s\n", sha256.Sum256([]byte(files[name])), name)
		var err error
		switch {
		case name == SharedFile || needsFile.MatchString(name):
		case name == ScoringFile:
			b.scoring, err = parseScoring(files[name])
		case name == OverallFile:
			b.overall, err = parseOverall(files)
		default:
			var r *Rule
			r, err = parseRule(name, files[name])
			b.Rules = append(b.Rules, r)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	if files[SharedFile] == "" || len(b.Rules) == 0 || len(b.Rules) > maxRules {
		return nil, fmt.Errorf("a rule book has the file %s and 1 to %d rules", SharedFile, maxRules)
	}
	b.Hash = hex.EncodeToString(listing.Sum(nil))
	return b, nil
}

// Rule returns the rule with an id, or nil.
func (b *Book) Rule(id string) *Rule {
	if i := slices.IndexFunc(b.Rules, func(r *Rule) bool { return r.ID == id }); i >= 0 {
		return b.Rules[i]
	}
	return nil
}

// Differences returns the files of b that are not the same in old. A file that b lacks is empty.
func (b *Book) Differences(old *Book) map[string]string {
	out := map[string]string{}
	for _, files := range []map[string]string{b.Files, old.Files} {
		for name := range files {
			if b.Files[name] != old.Files[name] {
				out[name] = b.Files[name]
			}
		}
	}
	return out
}

// FormatChanges returns what root.json needs to carry the book: its differences from the shipped one, as JSON.
func (b *Book) FormatChanges() ([]byte, error) {
	changes, err := json.Marshal(b.Differences(Shipped()))
	if err == nil && len(changes) > MaxChanges {
		err = fmt.Errorf("the files that differ from the shipped book have %d bytes, more than %d", len(changes), MaxChanges)
	}
	return changes, err
}

// Terms returns what root.json says to bring the book from a day on.
func (b *Book) Terms(from string) (*root.Rules, error) {
	changes, err := b.FormatChanges()
	if err != nil {
		return nil, err
	}
	hash, err := hex.DecodeString(b.Hash)
	return &root.Rules{From: from + "T00:00:00Z", Book: hash, Changes: changes}, err
}

// ParseChanges returns the book that root.json carries. hash is in lower-case hex.
func ParseChanges(changes []byte, hash string) (*Book, error) {
	var changed map[string]string
	if len(changes) > MaxChanges || json.Unmarshal(changes, &changed) != nil {
		return nil, errors.New("the changes of the rule book are malformed")
	}
	b, err := Shipped().with(changed)
	if err == nil && b.Hash != hash {
		return nil, fmt.Errorf("the rule book has the hash %s, and root.json says %s", b.Hash, hash)
	}
	return b, err
}

// Edition is a book that the registry has logged.
type Edition struct {
	index.RuleBook
	// StartsOn is its first day.
	StartsOn string
}

// editions dates the books of the registry. One that no anchor covers yet can't start sooner than NoticeDays from today.
func editions(logged []index.RuleBook, today string) (out []Edition) {
	for _, b := range logged {
		startsOn := min(b.LoggedOn, today)
		if !isFounding(b) {
			startsOn = max(b.FromOn, AddDays(startsOn, NoticeDays))
		}
		out = append(out, Edition{b, startsOn})
	}
	return out
}

// isFounding reports whether a book is in force from the alliance's first day, when no member is
// owed notice yet. Programs that know no needsFile wait NoticeDays also for a book in version 1. So
// a book without that file, by which they may have judged, keeps their date.
func isFounding(b index.RuleBook) bool {
	return b.Version == 1 && strings.Contains(b.Changes, `"`+needsPrefix)
}

// parsedBook is a book with the text from which it was parsed.
type parsedBook struct {
	*Book
	changes string
}

// inForce returns the newest book that has started by a day. It is an error if that book can't be read: judging by an
// older one would show marks that nobody agreed to.
func (j *Judge) inForce(all []Edition, day string) (*Book, error) {
	for _, e := range slices.Backward(all) {
		if e.StartsOn <= day {
			if last := j.parsed.Load(); last != nil && last.changes == e.Changes && last.Hash == e.SHA256 {
				return last.Book, nil
			}
			b, err := ParseChanges([]byte(e.Changes), e.SHA256)
			if err != nil {
				return nil, fmt.Errorf("%w: version %d of root.json: %w", ErrBook, e.Version, err)
			}
			j.parsed.Store(&parsedBook{b, e.Changes})
			return b, nil
		}
	}
	return Shipped(), nil
}

// ErrBook means that the book in force is faulty. The root holders can replace it.
var ErrBook = errors.New("the rule book can't be used")

// AddDays returns the day n days after a day. Both are written as YYYY-MM-DD.
func AddDays(day string, n int) string { return dateOf(day).AddDate(0, 0, n).Format(time.DateOnly) }

// DaysBetween returns how many days to is after from.
func DaysBetween(from, to string) int {
	return int((dateOf(to).Unix() - dateOf(from).Unix()) / (24 * 60 * 60))
}

func dateOf(day string) time.Time {
	t, _ := time.Parse(time.DateOnly, day) // Callers pass only days.
	return t
}

// IsDay reports whether s is a day that exists, written as YYYY-MM-DD.
func IsDay(s string) bool {
	_, err := time.Parse(time.DateOnly, s)
	return err == nil
}
