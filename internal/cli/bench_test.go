package cli_test

import (
	"bytes"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// BenchmarkAuditAsOf runs audit --as-of on a folder of tiles and bodies: 10,000 declarations, or with CITYPROOF_LONG=1 100,000.
func BenchmarkAuditAsOf(b *testing.B) {
	var members []*alliancetest.City
	for i := range testenv.Size(4, testenv.Pick(20, 200)) {
		members = append(members, alliancetest.NewCity(b, fmt.Sprint("nl-city", i+1)))
	}
	w := &world{t: b, Alliance: alliancetest.Found(b, members[:4]...), dir: b.TempDir()}
	for _, c := range members[4:] {
		w.Admit(c)
	}
	logs := citiestest.Fill(b, w.Alliance, members, 500)
	w.Anchor()
	w.save(w.Registry)
	for _, l := range logs {
		w.save(l.Source.(*alliancetest.Log))
	}
	rootFile, err := w.Root.Format()
	must(b, err)
	args := []string{"audit", "--json", "--from", w.dir, "--root", write(b, w.dir, "root.json", rootFile), "--as-of", w.Now.AddDate(0, 0, -1).Format(time.DateOnly)}
	for b.Loop() {
		var out, notes bytes.Buffer
		home := b.TempDir()
		cli.Main(b.Context(), &app.App{Out: &out, Err: &notes, Now: func() time.Time { return w.Now }, Getenv: func(string) string { return home }}, args)
		var report struct {
			Verdict string
			Members []struct{ Final int }
			Scores  json.RawMessage
		}
		if must(b, json.Unmarshal(out.Bytes(), &report)); len(report.Members) != len(members) || report.Members[0].Final < 500 || report.Verdict != "true" || report.Scores == nil {
			b.Fatalf("the audit is incomplete: %s", &notes)
		}
		b.Logf("%s", &notes)
	}
	took := b.Elapsed() / time.Duration(b.N)
	floor := signaturesAlone(b, logs)
	b.ReportMetric(floor.Seconds(), "s/signatures")
	b.ReportMetric(took.Seconds()/floor.Seconds(), "times-the-signatures")
}

// signaturesAlone returns how long all processors need for one Ed25519 signature for each entry.
func signaturesAlone(b *testing.B, logs []index.Log) time.Duration {
	public, private, err := ed25519.GenerateKey(nil)
	must(b, err)
	var entries [][]byte
	for _, l := range logs {
		entries = append(entries, l.Source.(*alliancetest.Log).Entries...)
	}
	signature, workers := ed25519.Sign(private, entries[0]), runtime.GOMAXPROCS(0)
	var all sync.WaitGroup
	start := time.Now()
	for range workers {
		all.Go(func() {
			for range len(entries) / workers {
				if !ed25519.Verify(public, entries[0], signature) {
					b.Error("the signature does not verify")
				}
			}
		})
	}
	all.Wait()
	return time.Since(start)
}

// save writes a log into the world's folder, as a mirror serves it.
func (w *world) save(l *alliancetest.Log) {
	put := func(file string, data []byte, err error) {
		must(w.t, err)
		must(w.t, os.MkdirAll(filepath.Dir(file), 0o700))
		must(w.t, os.WriteFile(file, data, 0o600))
	}
	final, err := w.final(l, w.Now).Format()
	put(w.in(client.FinalPath(l.City.Origin)), final, err)
	paths := []string{"checkpoint"}
	for sum := range l.Files {
		paths = append(paths, fmt.Sprintf("bodies/%x", sum))
	}
	size, _ := l.Head()
	for level := range 2 {
		for i := uint64(0); ; i++ {
			id, ok := tile.At(level, i, size)
			if !ok {
				break
			}
			if paths = append(paths, id.Path()); level == 0 {
				id.Entries = true
				paths = append(paths, id.Path())
			}
		}
	}
	for _, path := range paths {
		data, err := w.fileOf(l, path)
		put(client.MirrorURL(w.dir, l.City.Origin)+"/"+path, data, err)
	}
}
