package local_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// reader asks an alliance for its records, and keeps its index.
type reader struct {
	*alliancetest.Internet
	local.Options
	progress []string // of the last question
	worked   func()
}

func (r *reader) ask(ctx context.Context, only string) (records int, err error) {
	now := r.Internet.Now
	logs, err := local.OfAlliance(ctx, audit.AllianceOptions{Root: r.Root, Open: r.Open, AsOf: now}, only)
	if err != nil {
		return 0, err
	}
	r.progress, r.Options.Now = []string{"0/0"}, func() time.Time { return now }
	r.Progress = func() (func(done, total uint64), func()) {
		return func(done, total uint64) {
			if r.progress = append(r.progress, fmt.Sprint(done, "/", total)); r.worked != nil {
				r.worked()
			}
		}, func() {}
	}
	err = logs.Use(ctx, r.Options, func(x *index.Index) error {
		return x.Read(ctx, "", func(v *index.View) (err error) {
			_, records, err = v.Records(ctx, index.Query{})
			return err
		})
	})
	return records, errors.Join(append(logs.Gaps, err)...)
}

func (r *reader) last() string { return r.progress[len(r.progress)-1] }

func TestOnlyTheNeededLogsAreRead(t *testing.T) {
	testenv.Variant(t)
	r := &reader{Internet: alliancetest.NewInternet(t), Options: local.Options{Dir: t.TempDir()}}
	office := alliancetest.NewCity(t, "xx-office")
	office.Entry.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum()
	r.Admit(office)
	r.Anchor()
	for city, n := range map[string]int{busan: 1, office.ID: 2, "jp-minato": 4} {
		r.Logs[city].Declare(n, "officer-1")
	}
	want := func(only string, need local.Need, records int, progress string) {
		t.Helper()
		r.Need = need
		if got, err := r.ask(t.Context(), only); err != nil || got != records || r.last() != progress {
			t.Errorf("%d records after %v, and %v; want %d after %s", got, r.progress, err, records, progress)
		}
	}
	want(busan, local.Records, 1, "1/1")
	want(busan, local.Marks, 3, "2/2")
	want(office.ID, local.Marks, 7, "4/4")
	r.Logs["jp-minato"].Declare(1, "officer-1")
	want(busan, local.Records, 7, "0/0") // The others stay as they were.
	want(busan, local.AllLogs, 8, "1/1")
	r.Logs["jp-minato"].Declare(1, "officer-1")
	body := &declarationv1.Body{Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{}}}
	r.Logs[busan].State("dep/99", declaration.Publish, body, "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByOthers })
	want(busan, local.Records, 10, "2/2")
}

func TestInterruptedQuestionCountsOnlyWhatIsLeft(t *testing.T) {
	n, _ := declared(t) // The first log has one of the six entries.
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	r := &reader{Internet: n, Options: local.Options{Dir: t.TempDir()}, worked: interrupt}
	if _, err := r.ask(ctx, ""); !errors.Is(err, context.Canceled) || r.last() != "1/6" {
		t.Fatalf("the first question ended at %v with %v", r.progress, err)
	}
	if got, err := r.ask(t.Context(), ""); err != nil || got != 2 || r.last() != "5/5" {
		t.Errorf("the second question found %d records after %v, and gave %v", got, r.progress, err)
	}
}

func TestDamagedIndexIsReadAgain(t *testing.T) {
	testenv.Variant(t)
	n, sum := declared(t)
	r := &reader{Internet: n, Options: local.Options{Dir: t.TempDir(), Unkept: func() { t.Error("the index is not kept") }}}
	_, err := r.ask(t.Context(), "")
	must(t, err)
	for _, tc := range []struct {
		part              []byte
		repeatable, fails bool
	}{
		{part: []byte("SQLite format")},
		{part: []byte(`{"Lineage"`)},
		{part: n.Logs[busan].Files[sum], repeatable: true},
		{part: n.Logs[busan].Files[sum], fails: true},
	} {
		file := filepath.Join(r.Dir, "index.sqlite")
		b, err := os.ReadFile(file)
		must(t, err)
		must(t, os.WriteFile(file, bytes.ReplaceAll(b, tc.part, bytes.Repeat([]byte("x"), len(tc.part))), 0o600))
		if r.Repeatable = tc.repeatable; tc.fails {
			if _, err := r.ask(t.Context(), ""); !index.IsDamage(err) {
				t.Errorf("a question that can't be repeated gave %v", err)
			}
		}
		if got, err := r.ask(t.Context(), ""); err != nil || got != 2 || r.last() != "6/6" {
			t.Errorf("without %.20s: %d records after %v, and %v", tc.part, got, r.progress, err)
		}
	}
}
