package cli_test

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestRestoreLeavesOutWhatWasErasedSince(t *testing.T) {
	t.Parallel()
	dir, elsewhere := t.TempDir(), filepath.Join(t.TempDir(), "old")
	data, backup, list := filepath.Join(dir, "data"), filepath.Join(dir, "backup"), filepath.Join(dir, "state", "erased")
	made, err := admin.Init(admin.InitOptions{
		City: towntest.City, URL: "https://kanaalstad.example", Dir: dir, HTTP: "127.0.0.1:0", GRPC: "127.0.0.1:0",
		Publishers: []ed25519.PublicKey{towntest.Officer().Public().(ed25519.PublicKey)},
	})
	must(t, err)
	program := func(ctx context.Context, a *app.App, args []string) int { return operate.Main(ctx, a, args) }
	operator := func(args ...string) ran { return runProgram(t, program, append(args, "--config", made.Config)...) }
	c := newEraser(t, "en")
	running := func(name string, f func(*testing.T)) {
		t.Run(name, func(t *testing.T) {
			c.town = &town{t: t, url: towntest.Run(t, made.Config), trust: made.Trust}
			f(t)
		})
	}
	const letter = "Dear Mrs Thistlewick"
	servesLetter := func(t *testing.T, want bool) {
		resp, err := http.Get(fmt.Sprintf("%s/log/attachments/%x", c.url, sha256.Sum256([]byte(letter))))
		must(t, err)
		if must(t, resp.Body.Close()); (resp.StatusCode == http.StatusOK) != want {
			t.Errorf("the attachment has status %d, want it served: %v", resp.StatusCode, want)
		}
	}
	isGone := func(t *testing.T) {
		c.ask("show", "dep/1").exit(t, 3, "the text is erased")
		c.ask("show", "use/1").exit(t, 0, "They film")
		servesLetter(t, false)
	}
	restore := func(flags ...string) ran {
		must(t, os.RemoveAll(data))
		return operator(append([]string{"restore", backup}, flags...)...)
	}
	running("publish", func(t *testing.T) {
		write(t, c.dir, "letter.txt", []byte(letter))
		c.declare(camerasWith("attachments: [letter.txt]"))
		servesLetter(t, true)
	})
	towntest.SaveAsEarlierRelease(t, made.Config, backup)
	if got := restore(); got.code != 0 || got.err != "" {
		t.Errorf("a backup that lacks nothing: %+v, want no warning", got)
	}
	running("erase", func(t *testing.T) { c.erase(nil, "dep/1 --yes").exit(t, 0) })
	must(t, os.Rename(data, elsewhere))

	must(t, os.CopyFS(data, os.DirFS(filepath.Join(backup, "data"))))
	running("put back by hand", isGone)
	restore().exit(t, 1, "Left out 1 text", "erased text may come back")
	running("by the state", isGone)
	for name, from := range map[string]string{"by receipts": c.dir, "by named data": elsewhere} {
		must(t, os.Remove(list))
		restore("--erasures-from", from).exit(t, 1, "Left out 1 text")
		running(name, isGone)
	}
	must(t, os.WriteFile(list, []byte("nonsense\n"), 0o600))
	restore().exit(t, 1, "damaged", "erased text may come back")
	for _, wrong := range []string{t.TempDir(), made.Config, filepath.Join(dir, "absent")} {
		restore("--erasures-from", wrong).exit(t, 2, "nothing was restored")
	}
	must(t, os.Rename(elsewhere, data+".broken"))
	restore().exit(t, 1, "Left out 1 text")
	running("by data moved aside", isGone)

	must(t, os.Remove(made.Trust))
	restore().exit(t, 1, "have not signed this backup")
}

// lossyTown is a lone node that goes back to a backup.
type lossyTown struct {
	*eraserDesk
	parent       *testing.T
	made         *admin.Initialised
	data, backup string
}

func newLossyTown(t *testing.T) *lossyTown {
	dir := t.TempDir()
	made, err := admin.Init(admin.InitOptions{
		City: towntest.City, URL: "https://kanaalstad.example", Dir: dir, HTTP: "127.0.0.1:0", GRPC: "127.0.0.1:0",
		Publishers: []ed25519.PublicKey{towntest.Officer().Public().(ed25519.PublicKey)},
	})
	must(t, err)
	return &lossyTown{newEraser(t, "en"), t, made, filepath.Join(dir, "data"), filepath.Join(t.TempDir(), "backup")}
}

func (c *lossyTown) operator(args ...string) ran {
	program := func(ctx context.Context, a *app.App, args []string) int { return operate.Main(ctx, a, args) }
	return runProgram(c.parent, program, append(args, "--config", c.made.Config)...)
}

func (c *lossyTown) running(name string, f func(*testing.T)) {
	c.parent.Run(name, func(t *testing.T) {
		c.town = &town{t: t, url: towntest.Run(t, c.made.Config), trust: c.made.Trust}
		f(t)
	})
}

// loses backs the log up, runs f, and restores that backup.
func (c *lossyTown) loses(f func(*testing.T)) ran {
	towntest.SaveAsEarlierRelease(c.parent, c.made.Config, c.backup)
	c.running("lost", f)
	must(c.parent, os.RemoveAll(c.data))
	return c.operator("restore", c.backup, "--after-loss")
}

func TestAnOrderIsSentAgainAlthoughTheRestoreHasKeptItsTextOut(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, order := range []string{"dep/1 --yes", "dep/1 --yes --keep-without Thistlewick"} {
		c := newLossyTown(t)
		c.running("publish", func(*testing.T) {
			c.declare(strings.Replace(towntest.Cameras(), "They film the square.", "They film the square for Thistlewick.", 1))
		})
		c.loses(func(t *testing.T) { c.erase(nil, order).exit(t, 0) }).exit(t, 0, "Erased texts kept out: 1")

		c.running("resend", func(t *testing.T) {
			c.ask("history", "dep/1").exit(t, 3, "cityproof resend")
			c.ask("resend", c.dir, "--key", c.key, "--yes").exit(t, 0)
			if shown := c.ask("history", "dep/1"); shown.code != 0 || strings.Contains(shown.out, "Thistlewick") {
				t.Errorf("after the order %q was sent again, the history is %+v", order, shown)
			}
		})
	}
}

func TestAKeptRecordIsSentAgainWithItsRewrittenFile(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newLossyTown(t)
	c.running("publish", func(t *testing.T) {
		write(t, c.dir, "letter.txt", []byte("Dear Mrs Thistlewick"))
		c.declare(camerasWith("attachments: [letter.txt]"))
	})
	c.loses(func(t *testing.T) { c.erase(nil, "dep/1 --yes --keep-without Thistlewick").exit(t, 0) }).exit(t, 0)

	c.running("resend", func(t *testing.T) {
		c.ask("resend", c.dir, "--key", c.key, "--yes").exit(t, 0)
		c.ask("show", "dep/1").exit(t, 0, "They film the square.")
	})
}

func TestAnErasureThatARestoreHasCutOffAsksForItsReceiptsFirst(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const order = "dep/1 --yes --keep-without Thistlewick"
	c := newLossyTown(t)
	c.running("publish", func(*testing.T) {
		c.declare(strings.Replace(towntest.Cameras(), "They film the square.", "They film the square for Thistlewick.", 1))
	})
	c.loses(func(t *testing.T) {
		c.town = c.answeringSaved(`"saving"`)
		c.erase(nil, order+" --wait 1ms").exit(t, 3)
	}).exit(t, 0)

	c.running("resend", func(t *testing.T) {
		c.erase(nil, order).exit(t, 1, "cityproof resend")
		c.ask("resend", c.dir, "--key", c.key, "--yes").exit(t, 0)
		c.erase(nil, order).exit(t, 0)
		c.ask("show", "dep/1").exit(t, 0, "They film the square for […]")
	})
}
