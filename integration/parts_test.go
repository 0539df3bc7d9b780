package integration_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// A city publishes a list and a report that are each just too long for one attachment, and then a
// yearly report with a document. A mirror copies all of them.
func TestMirrorCopiesParts(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const places = 18_000
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	mirror, town := a.all[0], a.all[1]

	list := "location,latitude,longitude\n" + strings.Repeat(strings.Repeat("로", 190)+",52.1,4.9\n", places)
	report := "%PDF-1.4\n" + strings.Repeat("x", declaration.MaxAttachment)
	yaml := fmt.Sprintf(sensors, time.Now().UTC().Format(time.DateOnly))
	yaml = regexp.MustCompile(`(?m)^(sites|units):.*\n( .*\n)*`).ReplaceAllString(yaml, "")
	yaml = strings.Replace(yaml, "\n", "\nsites: list.csv\nattachments: [{title: Study, file: a.pdf}]\n", 1)
	proof, code, out := town.publish(town.file("officer.key"), patience, map[string]string{"air.yaml": yaml, "list.csv": list, "list.mapping.yaml": "public: file\n", "a.pdf": report}, "air.yaml")
	if code != 0 {
		t.Fatalf("publish: exit code %d\n%s", code, out)
	}
	a.awaitEverywhere(a.sizes())

	rc, err := receipt.Parse(read(t, proof))
	if err != nil {
		t.Fatal(err)
	}
	body, err := declaration.ParseBody(rc.Body)
	if err != nil || len(body.GetAttachments()) != 4 {
		t.Fatalf("the body has %d attachments, want two of the list and two of the report: %v", len(body.GetAttachments()), err)
	}
	for _, part := range body.GetAttachments() {
		path := fmt.Sprintf("%s/attachments/%x", strings.TrimPrefix(mirror.copyOf(town), mirror.url), part.GetSha256())
		got, code, err := town.get(mirror, path)
		if sum := sha256.Sum256(got); err != nil || !bytes.Equal(sum[:], part.GetSha256()) {
			t.Errorf("the mirror answers for %q: %d, %v", part.GetTitle(), code, err)
		}
	}

	link := awaitPage(t, town.url+"/en/records/"+city+"/dep/1", `/log/files/[0-9a-f/]+`)
	if got, code, err := town.get(town, link); err != nil || code != http.StatusOK || string(got) != report {
		t.Errorf("GET %s = %d bytes, %d, %v; want the report", link, len(got), code, err)
	}
	awaitPage(t, town.url+"/en/map.json", fmt.Sprintf(`"total":%d`, places))
	saved := a.file("saved")
	a.must(0, "show", "dep/1", "--node", town.url, "--root", a.root, "--attachments", saved)
	sum := sha256.Sum256([]byte(report))
	if got, err := os.ReadFile(filepath.Join(saved, fmt.Sprintf("%x.pdf", sum[:8]))); err != nil || string(got) != report {
		t.Errorf("show saved %d bytes, %v; want the report", len(got), err)
	}

	yearly := publishYearlyReport(t, town, mirror)

	a.verify(0, proof)
	a.verify(0, yearly)
	a.audit(town)
}

// publishYearlyReport checks that a mirror serves the body and the document of a yearly report, and
// returns the file of its receipt.
func publishYearlyReport(t *testing.T, town, mirror *member) string {
	const document = "%PDF-1.4\nOur rules for open data"
	yaml := fmt.Sprintf(`notice: report
language: en
text: We measured the air.
attachments: [rules.pdf]
report:
  year: %d
  systems: {system: dep/1, complaints: 0}
  policies: {policy: open_data, stage: practised, document: rules.pdf}
`, time.Now().UTC().Year())
	proof, code, out := town.publish(town.file("officer.key"), patience, map[string]string{"year.yaml": yaml, "rules.pdf": document}, "year.yaml")
	if code != 0 {
		t.Fatalf("publishing a yearly report: exit code %d\n%s", code, out)
	}
	town.a.awaitEverywhere(town.a.sizes())
	rc, err := receipt.Parse(read(t, proof))
	if err != nil {
		t.Fatal(err)
	}
	for folder, want := range map[string]string{"bodies": string(rc.Body), "attachments": document} {
		path := fmt.Sprintf("%s/%s/%x", strings.TrimPrefix(mirror.copyOf(town), mirror.url), folder, sha256.Sum256([]byte(want)))
		if got, code, err := town.get(mirror, path); err != nil || string(got) != want {
			t.Errorf("GET %s = %d, %v; want the report's file", path, code, err)
		}
	}
	return proof
}
