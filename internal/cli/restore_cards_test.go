package cli_test

import (
	"context"
	"crypto/ed25519"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestBackupOfAnEarlierReleaseHasTheCardsAndTheStopList(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	dir := t.TempDir()
	backup := filepath.Join(t.TempDir(), "backup")
	tray := filepath.Join(dir, "data-tray")
	made, err := admin.Init(admin.InitOptions{
		City: towntest.City, URL: "https://kanaalstad.example", Dir: dir, HTTP: "127.0.0.1:0", GRPC: "127.0.0.1:0",
		Publishers: []ed25519.PublicKey{towntest.Officer().Public().(ed25519.PublicKey)},
	})
	must(t, err)

	program := func(ctx context.Context, a *app.App, args []string) int { return operate.Main(ctx, a, args) }
	operator := func(args ...string) ran { return runProgram(t, program, append(args, "--config", made.Config)...) }
	restore := func(flags ...string) ran {
		must(t, os.RemoveAll(filepath.Join(dir, "data")))
		return operator(append([]string{"restore", backup}, flags...)...)
	}
	inNewFolder := func(name string, work func(*testing.T, *office.Office)) {
		t.Run(name, func(t *testing.T) {
			running := &towntest.Town{URL: towntest.Run(t, made.Config)}
			running.Client, err = client.Dial(t.Context(), client.Options{Node: running.URL})
			must(t, err)
			defer running.Client.Close()
			o := running.Office(t, towntest.Officer())
			o.Home = office.Folder(t.TempDir())
			work(t, o)
		})
	}
	finds := func(version uint64, isVouched bool) func(*testing.T, *office.Office) {
		return func(t *testing.T, o *office.Office) {
			cards, err := o.Cards(t.Context())
			must(t, err)
			if n := o.ExchangeStopList(t.Context()).Len(); n != 1 || len(cards) != 1 || cards[0].Version != version || cards[0].IsVouched != isVouched {
				t.Errorf("the tray has %d entries and the cards %+v, want 1 and version %d, vouched: %v", n, cards, version, isVouched)
			}
		}
	}

	inNewFolder("an empty tray", func(*testing.T, *office.Office) {})
	towntest.SaveAsEarlierRelease(t, made.Config, backup)
	restore().exit(t, 0)

	cameras := &card.Card{Table: "cameras"}
	inNewFolder("first decisions", func(t *testing.T, o *office.Office) {
		words, _ := stoplist.WordsEntry(towntest.City, "dep/1", "Berta Quillfeather")
		must(t, o.ExchangeStopList(t.Context(), words).Unshared)
		must(t, o.SaveCard(t.Context(), cameras))
	})
	towntest.SaveAsEarlierRelease(t, made.Config, backup)
	inNewFolder("later decisions", func(t *testing.T, o *office.Office) { must(t, o.SaveCard(t.Context(), cameras)) })
	restore().exit(t, 0)
	inNewFolder("a tray that outlives the data stays", finds(2, true))

	towntest.SaveAsEarlierRelease(t, made.Config, backup)
	id := card.IDOf(towntest.City, "cameras")
	must(t, os.RemoveAll(tray))
	restore().exit(t, 0)
	inNewFolder("a lost tray comes back", finds(2, false))

	must(t, os.RemoveAll(tray))
	restore("--after-loss").exit(t, 0, "decided about tables")
	inNewFolder("the log has a new name", finds(2, false))

	towntest.SaveAsEarlierRelease(t, made.Config, backup)
	must(t, os.RemoveAll(tray))
	must(t, os.Truncate(cardfile.InTray(filepath.Join(backup, "tray"), towntest.City).File(id), 100))
	restore().exit(t, 0, "warning", "damaged")
	inNewFolder("a card that is damaged in the backup is not taken for missing", func(t *testing.T, o *office.Office) {
		if cards, err := o.Cards(t.Context()); err == nil {
			t.Errorf("Cards() = %v, want an error", cards)
		}
	})
}
