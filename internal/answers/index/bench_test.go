//go:build unix

package index_test

import (
	"context"
	"crypto/sha256"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func processorTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// BenchmarkRegister measures an index of 10,000 declarations, or with CITYPROOF_LONG=1 of 100,000. No query is remembered.
func BenchmarkRegister(b *testing.B) {
	logs, now := citiestest.Logs(b, testenv.Size(4, testenv.Pick(20, 200)), 500)
	ctx, dir := b.Context(), b.TempDir()
	x := index.Open(dir, index.Options{Now: func() time.Time { return now }})
	defer x.Close()
	once := func(name string, f func() error) {
		start, used := time.Now(), processorTime(b)
		must(b, f())
		b.Logf("%s: %.1f s, %.1f s of processor", name, time.Since(start).Seconds(), (processorTime(b) - used).Seconds())
	}
	once("build", func() error { return x.Update(ctx, logs) })
	run := func(name string, f func() error) {
		b.Run(name, func(b *testing.B) {
			used := processorTime(b)
			for b.Loop() {
				index.Forget(x)
				must(b, f())
			}
			b.ReportMetric((processorTime(b)-used).Seconds()*1000/float64(b.N), "cpu-ms/op")
		})
	}
	all := queries(ctx)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		run(name, func() error { return x.Read(ctx, "", all[name]) })
	}
	log := logs[0].Source.(*alliancetest.Log)
	body, err := declaration.ParseBody(log.FileOf(0))
	must(b, err)
	step := func() error {
		size, root := log.Head()
		logs[0].Checkpoint = log.City.Note(b, size, root, now)
		return second(x.Step(ctx, logs))
	}
	run("idle", func() error { return second(x.Step(ctx, logs)) })
	run("follow", func() error {
		log.State("use/1", declaration.Amend, body, "officer-1")
		return step()
	})
	once("download", func() error {
		x.Download().ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodHead, "/", nil))
		return nil
	})
	for _, name := range []string{"index.sqlite", "download.deflate"} {
		info, err := os.Stat(filepath.Join(dir, name))
		must(b, err)
		b.Logf("%s: %d MB", name, info.Size()/1e6)
	}
	log.Erase(sha256.Sum256(log.FileOf(1)), proof.LeafHash(log.Entries[1]))
	once("erasure", step)
}

func second[T any](_ T, err error) error { return err }

func third[T any](_ T, _ int, err error) error { return err }

func queries(ctx context.Context) map[string]func(*index.View) error {
	eleven := strings.Fields("city status type sector tech capability purpose vendor identifiable kept access")
	deployments := where("kind", "deployment")
	search := func(text string, order index.Order) func(*index.View) error {
		return func(v *index.View) error {
			return third(v.Records(ctx, index.Query{Text: text, Order: order, Limit: 20}))
		}
	}
	return map[string]func(*index.View) error{
		"record": func(v *index.View) error { return second(v.Record(ctx, "nl-city3/dep/17")) },
		"cities": func(v *index.View) error { return second(v.Cities(ctx)) },
		"watch":  func(v *index.View) error { return second(v.Watch(ctx)) },
		"changes": func(v *index.View) error {
			return third(v.Changes(ctx, index.ChangeQuery{Effect: "weakens", Limit: 20}))
		},
		"facets 1":         func(v *index.View) error { return second(v.Facets(ctx, deployments, "tech")) },
		"facets 11":        func(v *index.View) error { return second(v.Facets(ctx, deployments, eleven...)) },
		"facets all kinds": func(v *index.View) error { return second(v.Facets(ctx, where(), eleven...)) },
		"facets filtered": func(v *index.View) error {
			return second(v.Facets(ctx, where("kind", "deployment", "kept", "MONTH"), eleven...))
		},
		"list":            search("", index.Newest),
		"search rare":     search(citiestest.Word(3000), index.Newest),
		"search frequent": search(citiestest.Word(200), index.Newest),
		"search camera":   search("camera", index.Best),
	}
}
