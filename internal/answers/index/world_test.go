package index_test

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	kanaalstad = "nl-kanaalstad"
	minato     = "jp-minato"
	// The first days of a world.
	day1, day2, day3 = "2026-11-24", "2026-11-25", "2026-11-26"
)

// world is an alliance whose logs are in memory, with an index of them.
type world struct {
	*alliancetest.Alliance
	t    testing.TB
	logs map[string]*alliancetest.Log
	log  *alliancetest.Log // Kanaalstad's
	dir  string
	opts index.Options
	x    *index.Index
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, logs: map[string]*alliancetest.Log{}, dir: t.TempDir()}
	var cities []*alliancetest.City
	for _, id := range []string{kanaalstad, minato, "fr-quai", "pt-farol"} {
		cities = append(cities, alliancetest.NewCity(t, id))
		w.logs[id] = alliancetest.NewLog(t, cities[len(cities)-1])
	}
	w.Alliance, w.log = alliancetest.Found(t, cities...), w.logs[kanaalstad]
	w.Anchor()
	w.opts.Now = func() time.Time { return w.Now }
	w.x = index.Open(w.dir, w.opts)
	t.Cleanup(func() { must(t, w.x.Close()) })
	return w
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (w *world) reopen() {
	must(w.t, w.x.Close())
	w.x = index.Open(w.dir, w.opts)
}

func (w *world) logOf(id string) index.Log {
	l := index.Log{City: id, Roster: w.Roster, Source: w.logs[id]}
	if size, root := w.logs[id].Head(); size > 0 {
		l.Checkpoint = w.logs[id].City.Note(w.t, size, root, w.Now)
	}
	return l
}

// all returns the logs, Kanaalstad's first.
func (w *world) all() []index.Log {
	out := []index.Log{w.logOf(kanaalstad)}
	for _, id := range slices.Sorted(maps.Keys(w.logs)) {
		if id != kanaalstad {
			out = append(out, w.logOf(id))
		}
	}
	return out
}

func (w *world) update() {
	w.t.Helper()
	must(w.t, w.x.Update(w.t.Context(), w.all()))
}

func (w *world) anchor(l *alliancetest.Log) {
	size, root := l.Head()
	l.Append(w.Final(l.City, size, root))
}

// endDay anchors Kanaalstad's log and goes on to the next day.
func (w *world) endDay() {
	w.update()
	w.anchor(w.log)
	w.Now = w.Now.AddDate(0, 0, 1)
	w.update()
}

func text(s string) string { return fmt.Sprintf(`{"texts":[{"lang":"en","value":%q}]}`, s) }

func camera(name, use string, more ...string) string {
	return fmt.Sprintf(`"deployment":{"name":%s,"data_uses":[%q]%s}`, text(name), use, strings.Join(append([]string{""}, more...), ","))
}

func video(what, duration string) string {
	return fmt.Sprintf(`"data_use":{"name":%s,"identifiability":"IDENTIFIABILITY_IDENTIFIABLE",
		"retention":[{"what":%[1]s,"mode":"RETENTION_MODE_FIXED","duration":%q}]}`, text(what), duration)
}

func (w *world) body(members string) *declarationv1.Body {
	b := &declarationv1.Body{}
	must(w.t, protojson.Unmarshal([]byte(`{"language":"en",`+members+"}"), b))
	b.Nonce = fmt.Appendf(nil, "%16d", len(w.log.Entries))
	return b
}

func (w *world) publish(subject, members string) [32]byte {
	return w.log.State(subject, declaration.Publish, w.body(members), "officer-1")
}

func (w *world) amend(subject, members string) [32]byte {
	return w.log.State(subject, declaration.Amend, w.body(members), "officer-1")
}

// erase appends the notice that erases an entry's body. The body stays in the log's files, as it does on a mirror.
func (w *world) erase(i int) {
	body := w.log.FileOf(i)
	w.log.Erase(sha256.Sum256(body), proof.LeafHash(w.log.Entries[i]))
	w.log.Files[sha256.Sum256(body)] = body
}

// want compares a value as printed, without the name of Kanaalstad in keys.
func (w *world) want(what string, got any, want string) {
	w.t.Helper()
	if s := strings.ReplaceAll(fmt.Sprint(got), kanaalstad+"/", ""); s != want {
		w.t.Errorf("%s = %s, want %s", what, s, want)
	}
}

func (w *world) wantSQL(day, query, want string) {
	w.t.Helper()
	table, err := w.x.Query(w.t.Context(), day, query, 1000)
	must(w.t, err)
	w.want(day+" "+query, table.Rows, want)
}

func (w *world) read(day string, f func(context.Context, *index.View) error) {
	w.t.Helper()
	must(w.t, w.x.Read(w.t.Context(), day, func(v *index.View) error { return f(w.t.Context(), v) }))
}

func keys(records []*index.Record, err error) (out []string) {
	if err != nil {
		return []string{err.Error()}
	}
	for _, r := range records {
		out = append(out, fmt.Sprintf("%s@%d", r.Key(), r.Revision))
	}
	return out
}

func where(pairs ...string) index.Query {
	q := index.Query{Filter: map[string][]string{}}
	for p := range slices.Chunk(pairs, 2) {
		q.Filter[p[0]] = append(q.Filter[p[0]], p[1])
	}
	return q
}

func (w *world) wantRecords(day string, q index.Query, want string) {
	w.t.Helper()
	w.read(day, func(ctx context.Context, v *index.View) error {
		records, _, err := v.Records(ctx, q)
		w.want(fmt.Sprintf("Records(%s, %v)", day, q), keys(records, err), want)
		return nil
	})
}

// wantRebuilt checks that an index that is built now has the same rows as the one that followed the logs.
func (w *world) wantRebuilt() {
	w.t.Helper()
	fresh := index.Open(w.t.TempDir(), w.opts)
	defer fresh.Close()
	must(w.t, fresh.Update(w.t.Context(), w.all()))
	got, want := index.Dump(w.t, w.x), index.Dump(w.t, fresh)
	for table := range want {
		if !slices.Equal(got[table], want[table]) {
			w.t.Errorf("the table %s has\n%v\nand after a rebuild\n%v", table, got[table], want[table])
		}
	}
}
