package cli_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// These tests are about which files need a review, and about what a script does with one.

const toolHeads = "year,agency,tool_name,tool_desc_brief,date_use,vendor_name,identifying_info"

func toolRow(name string) string {
	return "2025,Parks," + name + ",It plans the work of " + name + ".,2020,Tarvex,No"
}

// waysOfRegister publish list.csv by its format's name, and return the last command.
var waysOfRegister = map[string]func(f *folders, args ...string) ran{
	"update": func(f *folders, args ...string) ran {
		return f.sign(append([]string{"import", "nyc-local-law-35", "list.csv", "--update", "--reason", "The yearly review."}, args...)...)
	},
	"drafts": func(f *folders, args ...string) ran {
		run(f.t, append([]string{"import", "nyc-local-law-35", "list.csv", "--out", "drafts"}, args...)...).exit(f.t, 0)
		return f.sign("publish", "drafts")
	},
}

func TestASecondFileOfAPublicRegisterNeedsNoAnswer(t *testing.T) {
	f := startFolders(t)
	for way, publish := range waysOfRegister {
		write(t, f.away(), "list.csv", []byte(toolHeads+"\n"+toolRow("Planner of "+way)+"\n"))
		publish(f).exit(t, 0)
	}
	f.wantRecords(2)
}

func fillSheet(t *testing.T, book *excelize.File, sheet string, lines ...string) {
	t.Helper()
	for i, line := range lines {
		must(t, book.SetSheetRow(sheet, fmt.Sprint("A", i+1), new(strings.Split(line, ","))))
	}
}

func TestARegistersFileWithAFurtherColumnNeedsAReview(t *testing.T) {
	for way, publish := range waysOfRegister {
		t.Run(way, func(t *testing.T) {
			f := startFolders(t)
			write(t, f.away(), "list.csv", []byte(toolHeads+",For website\n"+toolRow("Mower")+",Y\n"+toolRow("Tracker")+",N\n"))
			publish(f).exit(t, 2, ".review.txt")
			f.wantRecords(0)

			write(t, f.away(), "list.csv", []byte(toolHeads+",For website\n"+toolRow("Mower")+",\n"))
			publish(f).exit(t, 0)
			f.wantRecords(1)
		})
	}
}

const notedColumns = "public: yes\ncolumns: {Name: name, Description: summary, Note: unused}\n"

// notedTable has twelve rows with the same note, and then some others.
func notedTable(more ...string) string {
	lines := []string{"Name,Description,Note"}
	for i := range 12 {
		lines = append(lines, fmt.Sprintf("Planner %d,It plans round %[1]d.,Checked by Quill", i))
	}
	return strings.Join(append(lines, more...), "\n") + "\n"
}

func TestAJobsLogHasNoCellOfAWorkingFile(t *testing.T) {
	f := startFolders(t)
	for _, flags := range [][]string{nil, {"--json"}} {
		r := f.job(notedTable(), append(mappingFlag(t, notedColumns), flags...)...)
		r.exit(t, 2, "list.review.txt", "12 new", "public: file")
		if said := r.out + r.err; strings.Contains(said, "Quill") || strings.Contains(strings.ToLower(said), "planner") {
			t.Errorf("with %v, the log has cells:\n%s", flags, said)
		}
		var got struct{ Review struct{ File, Code string } }
		if flags != nil && (json.Unmarshal([]byte(r.out), &got) != nil || got.Review.Code != codeIn(r) || got.Review.File != "list.review.txt") {
			t.Errorf("the JSON names the review %+v, want the one of the hint:\n%s", got.Review, r.err)
		}
	}

	review := string(read(t, "list.review.txt"))
	if strings.Count(review, "Checked by Quill") != 12 || !strings.Contains(review, "It plans round 11.") {
		t.Errorf("the review lacks cells:\n%s", review)
	}
	if info, err := os.Stat("list.review.txt"); err != nil || info.Mode().Perm() != 0o600 && runtime.GOOS != "windows" {
		t.Errorf("the review's file is %v, %v, want it private", info.Mode(), err)
	}
}

func TestAJobsLogQuotesNoCellWithTwoReadings(t *testing.T) {
	f, columns := startFolders(t), mappingFlag(t, "public: ask\ncolumns: {Name: name, Start: start}\n")
	r := f.job("Name,Start\nStakeout,03/04/2021\n", columns...)
	if r.exit(t, 2, "two ways", "Start"); strings.Contains(r.out+r.err, "2021") {
		t.Errorf("the log has the cell:\n%s%s", r.out, r.err)
	}
}

func TestACodeSignsOnlyItsReviewAndNoMarkedRow(t *testing.T) {
	f, columns := startFolders(t), mappingFlag(t, notedColumns)
	job := func(table string, confirm ...string) ran {
		return f.job(table, append([]string{"--confirm", strings.Join(append(confirm, "all"), ",")}, columns...)...)
	}
	const marked = "Tracker,It follows vans.,Ask first"
	code := codeIn(job(notedTable(marked)))

	for _, edit := range [][]string{{"round 3.", "the raid."}, {"Ask first", "Ask the police"}} {
		job(strings.Replace(notedTable(marked), edit[0], edit[1], 1), code).exit(t, 2, "not the code of today's review")
	}
	f.wantRecords(0)

	job(strings.Replace(notedTable(), "\n", "\n"+marked+"\n", 1), code).exit(t, 2, "something rare", "the rest is published")
	f.wantRecords(12)
	if _, err := os.Stat("list.review.txt"); err == nil {
		t.Error("the review is still there after the signing")
	}

	job(notedTable(marked), codeIn(job(notedTable(marked))), "new/tracker").exit(t, 0)
	f.wantRecords(13)
}

func TestSavedDraftsLoseTheirMarginsOnceTheyAreSigned(t *testing.T) {
	f := startFolders(t)
	run := f.draft(notedTable("Tracker,It follows vans.,Ask first"), mappingFlag(t, notedColumns)...)
	if !strings.Contains(string(read(t, run)), "Quill") {
		t.Fatal("the run has no margins for the review")
	}

	reviewed(t, f.sign, "publish", "drafts").exit(t, 2, "1 marked row is not published")
	f.wantRecords(12)
	if left := string(read(t, run)); strings.Contains(left, "Quill") || strings.Contains(left, "Ask first") {
		t.Errorf("the run still has private cells:\n%s", left)
	}

	f.away()
	f.bareJob(notedTable("Tracker,It follows vans.,Checked by Quill")).exit(t, 0, "has kept these rows private")
	f.wantRecords(12)
}

func TestSavedDraftsOfAMappingThatAsksGetAReview(t *testing.T) {
	f := startFolders(t)
	f.draft(suppliedSystems, mappingFlag(t, "public: ask\n")...)
	reviewed(t, f.sign, "publish", "drafts").exit(t, 0)
	f.wantRecords(2)
}

func TestAFileOfPlacesNeedsAReviewUnlessItIsPublic(t *testing.T) {
	f := startFolders(t)
	write(t, ".", "places.csv", []byte("Location,Latitude,Longitude,Note\nMarket,52.3731,4.8926,Ask Tarvex\n"))
	reviewed(t, f.sign, "publish", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: places.csv")))).exit(t, 0)

	write(t, ".", "places.csv", []byte("Location,Latitude,Longitude,Note\nAsk Tarvex,52.3731,4.8926,\n"))
	change := write(t, ".", "change.yaml", []byte("amend: dep/1\nreason: The yearly review.\nset: {sites: places.csv}\n"))
	f.sign("amend", change).exit(t, 2, "change.review.txt")
	f.wantSupplier("dep/1", "Tarvex", false)

	write(t, ".", "places.mapping.yaml", []byte("public: file\n"))
	f.sign("amend", change).exit(t, 0)
	f.wantSupplier("dep/1", "Tarvex", true)
}

func TestAReviewThatNobodyCanReadIsRefused(t *testing.T) {
	f := startFolders(t)
	var file strings.Builder
	file.WriteString("Location,Latitude,Longitude\n")
	for i := range update.MaxReviewed + 1 {
		fmt.Fprintf(&file, "Pole %d,52.%05d,4.9\n", i, i)
	}
	f.job(file.String(), append(mappingFlag(t, "public: ask"), "--as", "poles")...).exit(t, 2, "20,000", "public: file")
	f.wantRecords(0)
}

func TestARowWithoutATickStaysOutOfItsOwnDraftToo(t *testing.T) {
	f := startFolders(t)
	f.draft(notedTable("Tracker,It follows vans.,Ask first"), mappingFlag(t, notedColumns)...)
	runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
		a.In, a.Terminal = iotest.OneByteReader(strings.NewReader("y\ny\n3-13\ny\n")), true
		return cli.Main(ctx, a, args)
	}, "publish", "drafts", "--key", f.key, "--node", f.url, "--trust", f.trust).exit(t, 0)
	f.wantRecords(11)

	first, _, _ := strings.Cut(string(read(t, "drafts/list.drafts.jsonl")), "\n")
	rest := write(t, "drafts", "rest.jsonl", []byte(first+"\n"))
	code := codeIn(f.sign("publish", rest))
	wantLeftOut(t, f.sign("publish", rest, "--confirm", code), "Planner 0")
	f.sign("publish", rest, "--confirm", code, "--confirm", "new/planner-0").exit(t, 0)
}

func TestATotalThatCountsAFileFollowsItsTicks(t *testing.T) {
	f, lines := startFolders(t), []string{"Location,Latitude,Longitude,Note", "Refuge,52.3611,4.8811,Ask first"}
	for i := range 11 {
		lines = append(lines, fmt.Sprintf("Pole %d,52.4%02d,4.9,Checked", i, i))
	}
	write(t, ".", "places.csv", []byte(strings.Join(lines, "\n")))
	record := regexp.MustCompile(`(?m)^units:.*\n`).ReplaceAllString(towntest.Cameras(), "")
	record = strings.Replace(record, "\nparties:", "\nsites: places.csv\nunits: 12\nparties:", 1)
	reviewed(t, f.sign, "publish", write(t, ".", "cameras.yaml", []byte(record))).exit(t, 2, "1 marked row")
	f.ask("show", "dep/1", "--json").exit(t, 0, `"units": 11`)
}
