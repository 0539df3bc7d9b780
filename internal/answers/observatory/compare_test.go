package observatory

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// register is an invented register in the Dutch format, with an observer that follows it.
type register struct {
	State
	t         *testing.T
	source    Source
	rows      []map[string]string
	now       time.Time
	published Published
	drafts    []*draft.Draft // of the last reading
	events    []Event        // likewise
}

// newRegister has 200 rows, two for each organisation, and has been read once.
func newRegister(t *testing.T, licence string) *register {
	r := &register{t: t, source: Source{Name: dutch, Format: dutch, Licence: licence}, now: time.Date(2026, 7, 1, 0, 0, 0, 0, time.UTC), published: Published{}}
	for i := range 200 {
		r.rows = append(r.rows, map[string]string{"id": fmt.Sprint(i), "title": fmt.Sprint("Teller ", i), "organisatie": fmt.Sprint("Dorp ", i%100),
			"status": "ontwikkeling", "impactassessment": "Ja", "doel": "Telt fietsen & bussen. Vraag jan.smit@dorp.example", "geregistreerd": "2026-01-01", "contact": "Smit"})
	}
	r.want("200 new. 0 changed.", 200)
	return r
}

func (r *register) set(n int, column, value string) {
	for _, row := range r.rows[:n] {
		row[column] = value
	}
}

func (r *register) read(data []byte) string {
	r.t.Helper()
	r.now, r.drafts = r.now.AddDate(0, 0, 1), nil
	reading, err := r.source.Read(data, r.now, r.now)
	if err != nil {
		r.t.Fatal(err)
	}
	events, err := r.Compare(r.published, reading, Alarm{})
	if err != nil {
		return err.Error()
	}
	r.events = events
	for _, e := range events {
		if e.Problem != "" {
			r.t.Fatalf("%s: %s", e.Title, e.Problem)
		}
		if e.Draft != nil {
			r.drafts = append(r.drafts, e.Draft)
		}
	}
	r.Commit(r.published, reading, events)
	return Summary(events, r.Waiting())
}

// want reads the rows on the next day.
func (r *register) want(summary string, drafts int) {
	r.t.Helper()
	data, _ := json.Marshal(r.rows)
	if got := r.read(data); got != summary || len(r.drafts) != drafts {
		r.t.Fatalf("got %q and %d drafts, want %q and %d", got, len(r.drafts), summary, drafts)
	}
}

func (r *register) decide(d Decision) {
	r.t.Helper()
	if _, err := r.Decide(1, d, "checked", r.now); err != nil {
		r.t.Fatal(err)
	}
}

const quiet = "0 new. 0 changed."

func TestOrderSpacingAndAddressesMakeNoChange(t *testing.T) {
	r := newRegister(t, "CC0")
	if text := r.drafts[0].Body.String(); strings.Contains(strings.ToLower(text), "smit") {
		t.Errorf("a person's name would be published: %s", text)
	}
	slices.Reverse(r.rows)
	r.set(200, "url", "https://register.example/new")
	r.set(60, "doel", " Telt  fietsen &amp;\nbussen. Vraag jan.smit@dorp.example")
	delete(r.rows[0], "impactassessment")
	r.want(quiet, 0)
}

func TestAHeldChangeWaitsUntilItIsAccepted(t *testing.T) {
	testenv.Variant(t)
	const held = " Held: %d assessments from Ja to Nee at %[1]d organisations, while the register's dates stood still."
	r := newRegister(t, "CC0")
	r.set(3, "impactassessment", "Nee")
	r.want(quiet+fmt.Sprintf(held, 3), 0)
	r.set(4, "impactassessment", "Nee")
	r.set(2, "impactassessment", "Ja")
	r.rows[2]["status"] = "in_gebruik"
	r.want(quiet+" 1 changed but held."+fmt.Sprintf(held, 2), 0)
	r.decide(Accepted)
	r.want("0 new. 2 changed.", 2)
	if reason := r.drafts[0].Body.GetReason().String(); !strings.Contains(reason, "2 July 2026 and 4 July 2026") {
		t.Errorf("the reason is %s, want the time in which both changes came", reason)
	}
	r.want(quiet, 0)
}

func TestMovedDatesShowAnAct(t *testing.T) {
	r := newRegister(t, "CC0")
	r.set(3, "impactassessment", "Nee")
	r.set(4, "geregistreerd", "2026-07-02")
	r.want("0 new. 3 changed. 1 published anew.", 4)
}

func TestADismissedColumnIsNeverPublished(t *testing.T) {
	r := newRegister(t, "CC0")
	r.set(11, "status", "buiten_gebruik")
	r.want(quiet+" Held: the column status differs in 11 rows of 11 organisations.", 0)
	r.decide(Dismissed)
	r.set(1, "doel", "Telt mensen.")
	r.want("0 new. 1 changed.", 1)
	if text := r.drafts[0].Body.String(); strings.Contains(text, "buiten") || strings.Contains(text, "RETIRED") {
		t.Errorf("the dismissed status would be published: %s", text)
	}
	r.want(quiet, 0)
}

func TestMissingRows(t *testing.T) {
	testenv.Variant(t)
	r := newRegister(t, "CC0")
	all := r.rows
	r.rows = all[6:]
	for range 2 {
		r.want(quiet+" Held: 6 rows of 6 organisations missing at once.", 0)
	}
	r.rows = all[:199]
	r.want(quiet+" 1 missing for the first time.", 0)
	r.want(quiet+" 1 gone.", 1)
	r.want(quiet, 0)
	r.rows = all
	r.want(quiet+" 1 back.", 1)
	r.rows = all[:199]
	r.want(quiet+" 1 missing for the first time.", 0)
}

func TestNewNamesAndIDsContinueARecord(t *testing.T) {
	r := newRegister(t, "CC0")
	r.rows[0]["organisatie"], r.rows[100]["organisatie"], r.rows[1]["id"] = "Stad", "Stad", "x"
	r.want(quiet+" Dorp 0 is now called Stad.", 3)
	r.want(quiet, 0)
}

func TestWithoutALicenceNoTextIsCopied(t *testing.T) {
	r := newRegister(t, "")
	r.set(1, "doel", "Telt mensen.")
	r.want("0 new. 1 changed.", 1)
	if text := r.drafts[0].Body.String(); strings.Contains(text, "mensen") {
		t.Errorf("a text would be published: %s", text)
	}
}

func mustRead(t *testing.T, path ...string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(path...))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestEveryFormatCanBeObserved(t *testing.T) {
	testenv.Variant(t)
	files := map[string]string{dutch: "nl-extract.json nl-standard.json", "uk-atrs": "atrs.json atrs.csv", "nyc-local-law-35": "nyc.csv",
		"flock-portal": "flock.csv", "camera-csv": "camera.csv", "camera-geojson": "camera.geojson sensors.json", "table": "nyc.csv"}
	for _, f := range importer.Formats() {
		for file := range strings.SplitSeq(files[f.Name], " ") {
			r := &register{t: t, source: Source{Name: "x", Format: f.Name, Licence: "CC0", Organisation: "Dorp"}, now: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC), published: Published{}}
			data := mustRead(t, "../../drafting/importer/testdata", file)
			if got := r.read(data); len(r.drafts) == 0 || len(changes.Cells(r.drafts[0].Body)) < 2 {
				t.Fatalf("%s: %s", file, got)
			}
			for column := range changes.Cells(r.drafts[0].Body) {
				if column.Meaning() == "other" {
					t.Errorf("%s: package changes does not know the column %s", file, column)
				}
			}
			if got := r.read(data); got != quiet || len(r.drafts) > 0 {
				t.Errorf("%s, read again: %s", file, got)
			}
		}
	}
}

func TestTheDutchRegisterFromMayToJune(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	t.Parallel()
	dir := testenv.Shared(t, "nl-algoritmeregister")
	r := &register{t: t, source: Source{Name: dutch, Format: dutch, Licence: "CC0"}, now: time.Date(2026, 7, 1, 0, 0, 0, 0, time.UTC), published: Published{}}
	r.read(mustRead(t, dir, "algoritmes-2026-05-13.json"))
	const want = "32 new. 4 changed. 3 published anew. Held: 21 assessments from Ja to Nee at 14 organisations, while the register's dates stood still."
	if got := r.read(mustRead(t, dir, "algoritmes-2026-06-12.json")); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if got := r.read(mustRead(t, dir, "algoritmes-2026-05-13.json")); !strings.Contains(got, "is older than") {
		t.Errorf("May after June: %s", got)
	}
}

func TestRenumberingWithdrawsNothing(t *testing.T) {
	testenv.Variant(t)
	r := newRegister(t, "CC0")
	r.rows[100]["title"] = r.rows[0]["title"]
	r.want("0 new. 1 changed.", 1)
	r.rows[1]["organisatie"], r.rows[101]["organisatie"] = "Stad", "Stad"
	for _, row := range r.rows {
		row["id"] += "x"
	}
	r.want(quiet+" Dorp 1 is now called Stad.", 200)
	r.want(quiet, 0)
}

func TestRepeatedRowsAreNotNew(t *testing.T) {
	r := newRegister(t, "CC0")
	for i := range 20 {
		r.rows = append(r.rows, maps.Clone(r.rows[i]))
		r.rows[i]["id"] += "x"
	}
	r.want("20 new rows repeat known rows under other ids, which is more than alarm.column allows", 0)
}

func TestTextsThatAreCutShortAreHeld(t *testing.T) {
	r := newRegister(t, "CC0")
	r.rows[0]["doel"], r.rows[1]["doel"], r.rows[2]["doel"] = "Telt", "Telt fie…", "Telt fietsen"
	r.want(quiet+" Held: the column doel in 3 rows cut short at 3 organisations, while the register's dates stood still.", 0)
}

func TestALostColumnHoldsTheReading(t *testing.T) {
	testenv.Variant(t)
	const held = quiet + " Held: the whole reading, because the file has no column impactassessment any more."
	r := newRegister(t, "CC0")
	lose := func() {
		for _, row := range r.rows {
			delete(row, "impactassessment")
		}
	}
	lose()
	r.set(1, "doel", "Telt mensen.")
	r.rows = r.rows[:199]
	r.want(held, 0)
	r.want(held, 0)
	r.decide(Dismissed)
	r.want(quiet, 0)
	r.decide(Accepted)
	r.want("0 new. 1 changed. 1 missing for the first time.", 1)
	r.set(199, "impactassessment", "Ja")
	r.want(quiet+" 1 gone.", 2)
	lose()
	r.want(held, 0)
	data, _ := json.Marshal(r.rows)
	reading, err := r.source.Read(data, r.now, r.now)
	if err != nil {
		t.Fatal(err)
	}
	if lost := r.Lost(r.published, reading); !slices.Equal(lost, []changes.Column{"impactassessment"}) {
		t.Errorf("Lost = %q, want impactassessment", lost)
	}
}

func TestT36ErasedRowStaysOutUnderANewID(t *testing.T) {
	r := newRegister(t, "CC0")
	r.published[RowID(r.drafts[0].Body)] = Record{Subject: "dep/1"}
	r.rows[0]["id"] = "x"
	r.want(quiet, 0)
	r.want(quiet, 0)
}

func TestAFingerprintInACellIsAChange(t *testing.T) {
	r := newRegister(t, "CC0")
	r.set(1, "impactassessment", changes.Column("impactassessment").Fingerprint("Ja"))
	r.want("0 new. 1 changed.", 1)
}

func TestDisguisedAddressesAreMasked(t *testing.T) {
	r := newRegister(t, "CC0")
	r.set(1, "doel", "Vraag privacy.jan.smit@dorp.example of https://dorp.example/?aan=jan.smit%40dorp.example")
	r.want("0 new. 1 changed.", 1)
	if text := r.drafts[0].Body.String(); strings.Contains(text, "smit") {
		t.Errorf("a person's address would be published: %s", text)
	}
}

func TestARegisterCannotBackdateADownload(t *testing.T) {
	now := time.Date(2026, 9, 1, 0, 0, 0, 0, time.UTC)
	data := []byte(`{"fetched_at": "2026-01-01T00:00:00Z", "algoritmes": [{"id": "1", "title": "Teller", "organisatie": "Dorp"}]}`)
	for from, want := range map[string]time.Month{"kept.json": time.January, "https://register.example/all": time.September} {
		r, err := Source{Name: dutch, Format: dutch, From: from}.Read(data, now, now)
		if err != nil || r.At.Month() != want {
			t.Errorf("reading of %s = %v, %v, want one of %v", from, r, err, want)
		}
	}
}
