package cli_test

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// folders is a town whose officer works in one folder after another.
type folders struct {
	*town
	key  string
	tray string // the node's file of the stop list
}

const stopListCopy = ".cityproof-stop-list-" + towntest.City

func startFolders(t *testing.T, setup ...towntest.Setup) *folders {
	t.Helper()
	testenv.Variant(t)
	f := &folders{key: write(t, t.TempDir(), "officer.key", towntest.KeyFile(towntest.Officer()))}
	f.town = startTown(t, append(setup, func(cfg *config.Config, _ *node.Options) {
		f.tray = filepath.Join(cfg.Members[0].Tray, "stop-list-"+towntest.City)
	})...)
	f.away()
	return f
}

// away goes to a folder that has only the city's settings, and returns it.
func (f *folders) away() string {
	dir := f.t.TempDir()
	write(f.t, dir, "cityproof.yaml", []byte("city: "+towntest.City+"\nlanguage: en\ncountry: NL\naccountable: City of Kanaalstad\ncontact: open@kanaalstad.example\n"))
	f.t.Chdir(dir)
	return dir
}

func (f *folders) sign(args ...string) ran {
	f.t.Helper()
	return f.ask(append(args, "--key", f.key, "--yes")...)
}

// job runs a script whose mapping lets every row out, unless args name another.
func (f *folders) job(table string, args ...string) ran {
	f.t.Helper()
	return f.bareJob(table, append(mappingFlag(f.t, "public: yes\n"), args...)...)
}

// mappingFlag saves a mapping outside the officer's folder, and returns the flag that names it.
func mappingFlag(t testing.TB, text string) []string {
	t.Helper()
	return []string{"--mapping", write(t, t.TempDir(), "m.yaml", []byte(text))}
}

// bareJob runs a script that has no mapping, unless args name one.
func (f *folders) bareJob(table string, args ...string) ran {
	f.t.Helper()
	write(f.t, ".", "list.csv", []byte(table))
	return f.sign(append([]string{"import", "table", "list.csv", "--update", "--reason", "The yearly review."}, args...)...)
}

// reviewed runs a command that must ask for a review, and runs it again with the code.
func reviewed(t testing.TB, command func(args ...string) ran, args ...string) ran {
	t.Helper()
	r := command(args...)
	r.exit(t, 2, ".review.txt")
	return command(append(slices.Clip(args), "--confirm", codeIn(r))...)
}

func codeIn(r ran) string { return regexp.MustCompile(`\b[0-9a-f]{16}\b`).FindString(r.err) }

// reviewedJob is job for a working file.
func (f *folders) reviewedJob(table string, args ...string) ran {
	f.t.Helper()
	return reviewed(f.t, func(args ...string) ran { return f.job(table, args...) }, args...)
}

// wantWaiting fails unless a row of a table waits for its erased words.
func wantWaiting(t *testing.T, r ran) {
	t.Helper()
	r.exit(t, 2, "words that were erased", "--allow-erased")
}

func (f *folders) erase(subject string, args ...string) ran {
	f.t.Helper()
	return f.sign(append([]string{"erase", subject, "--ground", "personal_data", "--authority", "Privacy office", "--reason", "It named a resident."}, args...)...)
}

// wantStopped fails unless a run was refused for erased words.
func wantStopped(t *testing.T, r ran, words string) {
	t.Helper()
	if r.code != 1 || !strings.Contains(r.out+r.err, fmt.Sprintf("%q", words)) || !strings.Contains(r.out+r.err, "--allow-erased") {
		t.Fatalf("want %q stopped, but it exits %d:\n%s%s", words, r.code, r.out, r.err)
	}
}

const (
	namedSystems = "ID,Name,Description\nPK7,Permit check,Compares applications with addresses.\nSZ2,Claim ranking,Built after the case of Berta Quillfeather.\n"
	namedAgain   = namedSystems + "SZ3,Appeal sorter,Sorts appeals such as BÉRTA QUILLFEATHER's.\n"
)

func (f *folders) eraseName() {
	f.t.Helper()
	f.job(namedSystems).exit(f.t, 0)
	f.erase("dep/2", "--keep-without", "Berta Quillfeather", "--all-revisions").exit(f.t, 0, "could test a guess", "The erasure is in the log", "list.csv")
}

func TestErasedWordsStayOutOfEveryFolder(t *testing.T) {
	f := startFolders(t)
	f.eraseName()
	if list := strings.ToLower(string(read(t, f.tray))); strings.Contains(list, "quill") {
		t.Errorf("the tray has the name:\n%s", list)
	}
	f.away()
	wantWaiting(t, f.job(namedAgain))
	f.ask("import", "table", "list.csv", "--update", "--dry-run", "--key", f.key).exit(t, 0, "words that were erased")
	f.wantRecords(2)

	var cameras strings.Builder // They are too many for a body.
	cameras.WriteString("Location,Latitude,Longitude\n")
	for i := range 3000 {
		fmt.Fprintf(&cameras, "Pole %d,52.%04d,4.9\n", i, i)
	}
	write(t, ".", "places.csv", []byte(cameras.String()+"Home of berta quillfeather,52.5,4.9\n"))
	write(t, ".", "places.mapping.yaml", []byte("public: yes\n"))
	wantStopped(t, f.sign("publish", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: places.csv")))), "berta quillfeather")

	// A namesake is allowed once, and holds up no later change of that record.
	f.job(namedAgain, "--allow-erased").exit(t, 0, "will be public again")
	f.sign("amend", write(t, ".", "a.yaml", []byte("amend: dep/3\nreason: A shorter name.\nset: {name: Appeals}\n"))).exit(t, 0)
	wantStopped(t, f.sign("withdraw", "dep/1", "--reason", "Berta Quillfeather has asked."), "Berta Quillfeather")
	f.sign("withdraw", "dep/3", "--reason", "It has ended.").exit(t, 0)
}

func TestForgettingReachesEveryFolder(t *testing.T) {
	f := startFolders(t)
	first, _ := os.Getwd()
	f.eraseName()
	sum := regexp.MustCompile(`"kind":"words".*"sums":\["([^"]+)`).FindSubmatch(read(t, f.tray))[1]
	f.away()
	f.ask("erase", "--forget", "--key", f.key).exit(t, 0, "Erased words: dep/2")
	f.sign("erase", "--forget", "dep/1").exit(t, 1, "no entry")
	f.sign("erase", "--forget", "dep/2").exit(t, 0, "Deleted 1 entry")
	t.Chdir(first)
	f.job(namedAgain).exit(t, 0, "In the log")
	for _, file := range []string{f.tray, stopListCopy} {
		if bytes.Contains(read(t, file), sum) {
			t.Errorf("%s still has the fingerprint", file)
		}
	}
}

func TestAFolderRefillsTheNode(t *testing.T) {
	f := startFolders(t)
	first, _ := os.Getwd()
	f.eraseName()
	refill := func(want ...string) {
		t.Helper()
		t.Chdir(first)
		f.job(namedSystems).exit(t, 0, want...)
		f.away()
		wantWaiting(t, f.job(namedAgain))
	}
	must(t, os.Remove(f.tray)) // as after a restore
	refill()

	must(t, os.WriteFile(f.tray, []byte("cityproof-stop-li"), 0o600))
	f.away()
	for range 2 {
		f.job(namedAgain).exit(t, 3, "in the node's tray is damaged")
	}
	f.sign("withdraw", "dep/1", "--reason", "It has ended.").exit(t, 0)
	refill("is refilled from this folder")

	write(t, ".", stopListCopy, nil)
	r := f.job(namedAgain)
	wantWaiting(t, r)
	if _, err := os.Stat(stopListCopy + ".damaged"); err != nil || !strings.Contains(r.err, "is refilled from the node") {
		t.Errorf("the damaged copy: %v\n%s", err, r.err)
	}
}

func TestSecondSignatureStopsWhatWasErasedMeanwhile(t *testing.T) {
	f := startFolders(t, towntest.TwoSignatures(t))
	colleague := write(t, t.TempDir(), "colleague.key", towntest.KeyFile(towntest.Colleague()))
	approve := func(args ...string) ran {
		t.Helper()
		id := regexp.MustCompile(`Batch (\w+)`).FindStringSubmatch(f.ask("approve", "--key", colleague).out)[1]
		return f.ask(append([]string{"approve", id, "--key", colleague, "--yes"}, args...)...)
	}
	f.job(namedSystems).exit(t, 0)
	if r := f.erase("dep/2", "--keep-without", "Berta Quillfeather"); !strings.Contains(r.out, "Nothing is erased until") {
		t.Fatalf("erase = %+v", r)
	}
	approve().exit(t, 0, "list.csv")
	f.sign("amend", write(t, ".", "a.yaml", []byte("amend: dep/1\nreason: More exact.\nset: {summary: Checks Berta Quillfeather.}\n")), "--allow-erased")
	f.away()
	wantStopped(t, approve(), "Berta Quillfeather")
	approve("--allow-erased").exit(t, 0)
}

func TestErasedRowStaysOut(t *testing.T) {
	f := startFolders(t)
	f.job(namedSystems).exit(t, 0)
	f.erase("dep/2").exit(t, 0, "list.csv", ".receipt")
	f.away()
	table := strings.Replace(namedSystems, "Claim ranking", "Claims", 1) + "WG4,Pothole finder,Finds damage in roads.\n"
	f.job(table).exit(t, 0, "dep/3 pothole-finder", "Still in the file, and erased", `[dep/2] line 3: "Claims"`)
	f.job(table).exit(t, 0, "Nothing to publish")

	// In another table it waits for a yes to its own key.
	const other = "ID,Name,Description\nSZ2,Claims,Ranks claims.\n"
	named := mappingFlag(t, "table: claims\npublic: yes\n")
	f.job(other, named...).exit(t, 2, "[new/claims]", "Nothing to publish")
	f.job(other, append(named, "--confirm", "new/claims")...).exit(t, 0, "dep/4 claims")
}

func TestErasureLeavesNoHashAndTheRowKeepsItsRecord(t *testing.T) {
	for _, name := range []string{"Berta Quillfeather", "山田太郎"} {
		f := startFolders(t)
		table := "Name,Description\nNoise meter for " + name + ",Measures noise.\nBin forecast,Tells " + name + " of full bins.\n"
		f.job(table).exit(t, 0)
		ids := func(subject string) (made struct {
			Nickname string
			Source   string `json:"source_id"`
		},
		) {
			must(t, json.Unmarshal([]byte(f.ask("show", subject, "--raw").out), &made))
			return made
		}
		named, unnamed := ids("dep/1"), ids("dep/2")
		f.erase("dep/1", "--keep-without", name).exit(t, 2, "still public in dep/2")
		f.erase("dep/2", "--keep-without", name).exit(t, 0)
		if now := ids("dep/1"); pairing.MayBeDigest(now.Source) || now.Nickname == named.Nickname || ids("dep/2") != unnamed {
			t.Errorf("%v became %v, and %v became %v", named, now, unnamed, ids("dep/2"))
		}

		// What the row said last time is erased, so its change waits for its own key.
		f.away()
		table = strings.Replace(table, "Measures noise", "Measures sound", 1)
		f.job(table).exit(t, 2, "0 new, 1 changed, 0 missing", "Nothing to publish")
		f.job(table, "--confirm", "dep/1").exit(t, 0, "In the log")
		if now := f.ask("show", "dep/1", "--raw").out; !strings.Contains(now, "Measures sound") || strings.Contains(now, name) {
			t.Errorf("want the change without the name, got %s", now)
		}
	}
}

func TestErasureTakesTheDigestOfANameFromTheNicknamesOfItsParts(t *testing.T) {
	f := startFolders(t)
	f.job("Name,Description,Retention,DPIA\n山田太郎,Measures noise.,30 days,2024-03-15\n").exit(t, 0)
	digest := regexp.MustCompile(`system-[0-9a-f]{6}`).FindString(f.ask("show", "dep/1", "--raw").out)
	f.erase("dep/1", "--keep-without", "山田太郎").exit(t, 0)

	for _, subject := range []string{"dep/1", "use/1", "asm/1"} {
		shown := f.ask("show", subject, "--raw")
		shown.exit(t, 0)
		if strings.Contains(shown.out, digest) {
			t.Errorf("%s still has %q: %s", subject, digest, shown.out)
		}
	}
}

func TestErasureNamesWorkbooksAndOldEncodings(t *testing.T) {
	f := startFolders(t)
	f.job(namedSystems).exit(t, 0)
	var workbook bytes.Buffer
	archive := zip.NewWriter(&workbook)
	part, err := archive.Create("xl/sharedStrings.xml")
	must(t, err)
	_, err = part.Write([]byte("<sst><si><r><t>Berta Quill</t></r><r><t>feather</t></r></si></sst>"))
	must(t, err)
	must(t, archive.Close())
	write(t, ".", "book.xlsx", workbook.Bytes())
	must(t, os.Mkdir("old", 0o700))
	write(t, "old", "latin.csv", []byte("B\xe9rta Quillfeather"))
	write(t, ".", "other.txt", []byte("Odile Varnhagen"))
	r := f.erase("dep/2", "--keep-without", "Berta Quillfeather", "--json")
	var result struct {
		Files []string `json:"files_left"`
	}
	must(t, json.Unmarshal([]byte(r.out), &result))
	files := strings.Join(result.Files, " ")
	if !strings.Contains(files, "book.xlsx") || !strings.Contains(files, "latin.csv") || strings.Contains(files, "other.txt") {
		t.Errorf("files_left = %q", result.Files)
	}
}

func TestRowThatAnEarlierReleaseLeftOutStaysOutUntilItsEntryIsDeleted(t *testing.T) {
	const id = "0123456789abcdef"
	f := startFolders(t)
	row := &pb.Body{Record: &pb.Body_Deployment{Deployment: &pb.Deployment{Name: texts("en", "Claim ranking")}}}
	list := stoplist.New(towntest.City)
	list.Merge(stoplist.Entry{ID: id, Kind: stoplist.Row, Of: "list.csv, line 3", Day: "2026-05-01", Sums: stoplist.NameSums(towntest.City, row)})
	write(t, ".", stopListCopy, list.Format())
	f.ask("erase", "--forget", "--key", f.key).exit(t, 0, "A left-out row")

	f.away()
	f.draft(namedSystems, mappingFlag(t, "public: yes\n")...)
	wantLeftOut(t, f.sign("publish", "drafts"), "Claim ranking")
	f.job(namedSystems).exit(t, 0, "has kept these rows private", "dep/1 permit-check")
	f.wantRecords(1)

	f.sign("erase", "--forget", id).exit(t, 0)
	f.job(namedSystems).exit(t, 0, "dep/2 claim-ranking")
}
