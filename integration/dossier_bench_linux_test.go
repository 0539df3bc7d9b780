package integration_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// dutchSystem is a row like those of the Dutch register: it has long texts and no codes.
const dutchSystem = `Aanvragen sorteren %d,In use,"%s",Eik BV` + "\n"

const dutchPurpose = "Het algoritme helpt medewerkers om aanvragen van inwoners sneller te beoordelen. " +
	"Het vergelijkt de ingevulde gegevens met de basisregistratie, en geeft een advies over de financiële gevolgen. " +
	"Een medewerker controleert de uitkomst en neemt het besluit. "

// BenchmarkDossierBesideRelease checks the same five dossiers of a town with 200 imported systems, by
// turns with cityproof-verify of the last release and of this code. It prints the ratio of their
// processor times for each. Below 1 is better. This code writes the dossiers. It also
// prints the size of a record's dossier, and its ratio to that of the one which the release writes.
//
//	go test ./integration -run NONE -bench DossierBesideRelease -benchtime 30x
func BenchmarkDossierBesideRelease(b *testing.B) {
	release := buildLastRelease(b)
	programs := [2]string{filepath.Join(release, "cityproof-verify"), cityproofVerify}
	const town = "nl-town-1"
	c := &country{pilotServer: newPilot(b)}
	c.start()
	c.grow(1)
	rows := []byte("Name,Status,Purpose,Vendor\n")
	for i := range testenv.Size(3, 200) {
		rows = fmt.Appendf(rows, dutchSystem, i+1, strings.Repeat(dutchPurpose, 7))
	}
	noError(b, os.WriteFile(filepath.Join(c.home, town, "rows.csv"), rows, 0o600))
	settings := filepath.Join(c.home, town, "cityproof.yaml")
	english, err := os.ReadFile(settings)
	noError(b, err)
	noError(b, os.WriteFile(settings, []byte(strings.Replace(string(english), "language: en", "language: nl", 1)), 0o600))
	noError(b, os.WriteFile(filepath.Join(c.home, town, "public.yaml"), []byte(wholeFile), 0o600))
	c.run(town, "import", "table", "rows.csv", "--mapping", "public.yaml")
	c.run(town, "publish", "rows.drafts.jsonl", "--yes", "--final")
	questions := map[string][]string{
		"record":          {town + "/dep/3"},
		"last-word":       {town + "/dep/3", "--last-word"},
		"technology":      {town, "--absent", "face recognition"},
		"vendor-word":     {town, "--absent-word", "Hikvision"},
		"technology-word": {town, "--absent-word", "gezichtsherkenning"},
	}
	editor := &place{dir: filepath.Join(c.home, "editor")}
	used := map[string]*[2]float64{}
	for name, question := range questions {
		c.run("editor", append([]string{"dossier", "--root", c.root, "--out", name + ".html"}, question...)...)
		used[name] = new([2]float64)
	}
	colleague := &place{dir: filepath.Join(c.home, "colleague")}
	noError(b, os.MkdirAll(colleague.dir, 0o700))
	write := colleague.command(b.Context(), filepath.Join(release, "cityproof"), "dossier", "--root", c.root, "--out", "record.html", questions["record"][0])
	if out, err := write.CombinedOutput(); err != nil {
		b.Fatalf("%s: %v\n%s", write, err, out)
	}
	size, releasedSize := len(read(b, filepath.Join(editor.dir, "record.html"))), len(read(b, filepath.Join(colleague.dir, "record.html")))
	c.stop()
	for round := 0; b.Loop(); round++ {
		for name, seconds := range used {
			for turn := range 2 {
				i := (round + turn) % 2
				cmd := editor.command(b.Context(), programs[i], "--root", c.root, name+".html")
				cmd.Env = append(cmd.Env, "GOGC=", "GOMAXPROCS=") // as an editor runs it
				if out, err := cmd.CombinedOutput(); err != nil {
					b.Fatalf("%s: %v\n%s", cmd, err, out)
				}
				seconds[i] += spentBy(cmd.ProcessState).cpu.Seconds()
			}
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(float64(size)/1000, "record-kB")
	b.ReportMetric(float64(size)/float64(releasedSize), "record-size-now/release")
	for name, seconds := range used {
		b.ReportMetric(1000*seconds[1]/float64(b.N), name+"-ms")
		b.ReportMetric(seconds[1]/seconds[0], name+"-now/release")
	}
}
