package operate

import (
	"bytes"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk/child"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// typeIn runs cityproof-node, in a terminal if there are answers. It returns its words in one line.
func typeIn(t *testing.T, want int, answers []string, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	a := &app.App{In: strings.NewReader(strings.Join(answers, "\n") + "\n"), Out: &out, Err: &out, Terminal: answers != nil,
		Now: time.Now, Rand: rand.Reader, Getenv: func(string) string { return "" }}
	if code := Main(t.Context(), a, args); code != want {
		t.Fatalf("%q: exit code %d, want %d\n%s", args, code, want, &out)
	}
	return strings.Join(strings.Fields(out.String()), " ")
}

func savedIn(t *testing.T, dir string) *config.Config {
	t.Helper()
	cfg, err := config.LoadFile(pilot.ConfigFile(dir))
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

// founding is that of a pilot behind a proxy, which ends without a start.
func founding(dir string, more ...string) []string {
	return append([]string{"pilot", "--name", "Harbour towns", "--url", "https://register.example", "--http", "127.0.0.1:0", "--dir", dir, "--plain", "--no-start"}, more...)
}

func TestAFoundingAsksForWhatIsMissing(t *testing.T) {
	testenv.Require(t, "landlock", child.Check(nil) == nil, "Linux 6.12 with Landlock")
	dir, disk, mail := t.TempDir(), t.TempDir(), inbox.Start(t)
	answers := []string{"Harbour towns", "Harbour League", "https://register.example/", "n", "https://Desks.Register.example/", "ops@example.org", mail.Address, "", disk}
	typeIn(t, 0, answers, "pilot", "--dir", dir, "--plain", "--no-start", "--http", "127.0.0.1:0")
	mail.Next(t, "a sample", "ops@example.org")
	if name := operatorIn(t, dir); name != "Harbour League" {
		t.Errorf("the operator is called %q", name)
	}
	cfg := savedIn(t, dir)
	if cfg.Desks != "https://desks.register.example" || cfg.DesksFolder != filepath.Join(dir, "desks") || cfg.Alerts.Mail.Server != mail.Address || cfg.Backup.Folder != disk || cfg.TLS.IsSet() {
		t.Errorf("it has saved %+v", cfg)
	}
}

func TestAFailedFoundingGivesItsAnswersBack(t *testing.T) {
	dir, mail := filepath.Join(t.TempDir(), "pilot"), inbox.Start(t)
	answers := []string{"League", "https://register.example", dir, "n", "", "closed@example.org", mail.Address, "post", "hunter2", "none"}
	said := typeIn(t, app.ExitUnknown, answers, "pilot", "--name", "Harbour towns", "--plain", "--http", "127.0.0.1:0")
	want := "--mail-server " + mail.Address + " --mail-to 'closed@example.org' --name 'Harbour towns' --operator League --plain --url https://register.example"
	if !strings.Contains(said, want) || strings.Contains(said, "hunter2") {
		t.Errorf("it says %q, want %q", said, want)
	}
}

func TestAWholeCommandWithAProxyGetsNoQuestionAndNoGate(t *testing.T) {
	dir := t.TempDir()
	said := typeIn(t, 0, []string{}, founding(dir, "--desks", "https://desks.register.example", "--backup", "none")...)
	if cfg := savedIn(t, dir); strings.Contains(said, "?") || cfg.DesksFolder != "" || cfg.TLS.IsSet() {
		t.Errorf("it has said %q, and saved %+v", said, cfg)
	}
}

func TestAPublicFoundingNeedsABackupOrANo(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "pilot")
	if said := typeIn(t, app.ExitUsage, []string{""}, founding(dir)...); !strings.Contains(said, "--backup none") || pilot.IsFounded(dir) {
		t.Errorf("after an empty answer it has founded the pilot, or says %q", said)
	}
	if said := typeIn(t, 0, []string{"none"}, founding(dir)...); strings.Contains(said, "warning") || !savedIn(t, dir).Backup.IsDeclined {
		t.Errorf("it has not saved the no, or says %q", said)
	}

	dir, disk := t.TempDir(), t.TempDir()
	if said := typeIn(t, 0, nil, founding(dir)...); !strings.Contains(said, "no backup") || savedIn(t, dir).Backup.IsDeclined {
		t.Errorf("it has taken a script's silence for a no, or says %q", said)
	}
	for _, c := range []struct{ given, folder string }{{"none", ""}, {disk, disk}, {"none", ""}} {
		typeIn(t, 0, nil, "set-backup", c.given, "--dir", dir)
		if got := savedIn(t, dir).Backup; got.Folder != c.folder || got.IsDeclined != (c.folder == "") {
			t.Errorf("set-backup %s has saved %+v", c.given, got)
		}
	}
}

func TestAPilotWithAProxyNeedsNoTemporaryFolder(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", filepath.Join(dir, "missing"))
	typeIn(t, 0, nil, founding(dir, "--desks", "https://desks.register.example")...)
	typeIn(t, 0, nil, "pilot", "--dir", dir, "--no-start")
}

func TestSettingsStayUntilTheyAreGivenAgain(t *testing.T) {
	testenv.Require(t, "landlock", child.Check(nil) == nil, "Linux 6.12 with Landlock")
	dir, mail, login := t.TempDir(), inbox.Start(t), filepath.Join(t.TempDir(), "login")
	if err := os.WriteFile(login, []byte("post@example.org\nsecret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	whole := founding(dir, "--desks", "https://desks.register.example", "--serve-desks", "--mail-to", "ops@example.org", "--mail-server", mail.Address, "--mail-login-file", login)
	typeIn(t, 0, nil, whole...)
	mail.Next(t, "From: post@example.org")
	mail.Down.Store(true)
	typeIn(t, 0, nil, whole...) // A unit may give the same flags at each start.
	typeIn(t, app.ExitUnknown, nil, "pilot", "--dir", dir, "--no-start", "--serve-desks=false", "--mail-to", "other@example.org")
	if cfg := savedIn(t, dir); cfg.DesksFolder == "" || cfg.Alerts.Mail.To[0] != "ops@example.org" {
		t.Errorf("a command that failed has saved %+v", cfg)
	}

	t.Chdir(dir)
	typeIn(t, 0, nil, "pilot", "--no-start", "--serve-desks=false")
	if cfg := savedIn(t, dir); cfg.DesksFolder != "" || cfg.Desks == "" || !strings.HasPrefix(cfg.Alerts.Mail.LoginFile, dir) {
		t.Errorf("it has saved %+v", cfg)
	}
}

func TestAFoundingRefusesBeforeItWrites(t *testing.T) {
	const desks = "--desks=https://desks.register.example"
	for _, c := range []struct {
		flags, want string
		code        int
	}{
		{"--serve-desks", "needs the desks' address", app.ExitUsage},
		{"--serve-desks --desks=https://REGISTER.example.", "a host name of its own", app.ExitUsage},
		{"--serve-desks --desks=http://desks.register.example", "only in its host name", app.ExitUsage},
		{desks + "/path", "without a path", app.ExitUsage},
		{"--serve-desks " + desks + " --dir=/etc/cityproof-test-pilot", "as a second user", app.ExitFalse},
		{"--https --url=http://localhost:8080", "needs an address with https", app.ExitUsage},
		{"--https --url=https://192.0.2.1", "can get no certificate", app.ExitUsage},
		{"--acme=https://127.0.0.1:1/dir", "needs --https", app.ExitUsage},
		{"--mail-server=127.0.0.1:1", "--mail-to is missing", app.ExitUsage},
		{"--operator=Harbour\u202eLeague", "--operator: the name has the character U+202E", app.ExitUsage},
		{"--operator=Harbour\xffLeague", "not in UTF-8", app.ExitUsage},
		{"--operator=" + strings.Repeat("a", 101), "want 1 to 100", app.ExitUsage},
		{"--contact=http://league.example", "must begin with https://", app.ExitUsage},
		{"--licence=CC0", "--licence: \"CC0\" is no web address", app.ExitUsage},
		{"--privacy=javascript:alert(1)", "--privacy:", app.ExitUsage},
		{"--dir=", "needs --dir", app.ExitUsage},
	} {
		dir := filepath.Join(t.TempDir(), "pilot")
		if said := typeIn(t, c.code, nil, founding(dir, strings.Fields(c.flags)...)...); !strings.Contains(said, c.want) {
			t.Errorf("%s: it says %q, want %q", c.flags, said, c.want)
		}
		if _, err := os.Stat(dir); err == nil {
			t.Errorf("%s has left a folder", c.flags)
		}
	}
}

func TestAPilotThatTakesOverTheDesksSaysHowToBringThem(t *testing.T) {
	testenv.Require(t, "landlock", child.Check(nil) == nil, "Linux 6.12 with Landlock")
	dir := t.TempDir()
	typeIn(t, 0, nil, founding(dir, "--desks", "https://desks.register.example")...)
	serve := []string{"pilot", "--dir", dir, "--no-start", "--serve-desks"}
	want := "cityproof desks restore desks.zip --dir " + filepath.Join(dir, "desks")
	if said := typeIn(t, app.ExitFalse, []string{"n"}, serve...); !strings.Contains(said, want) || savedIn(t, dir).DesksFolder != "" {
		t.Errorf("after a no it has switched, or says %q, want %q", said, want)
	}
	if said := typeIn(t, 0, nil, serve...); !strings.Contains(said, want) {
		t.Errorf("a script is told %q, want %q", said, want)
	}
	typeIn(t, 0, nil, "pilot", "--dir", dir, "--no-start", "--serve-desks=false")
	if err := os.MkdirAll(filepath.Join(dir, "desks", "cities", "nl-dorp"), 0o700); err != nil {
		t.Fatal(err)
	}
	if said := typeIn(t, 0, nil, serve...); strings.Contains(said, "begin empty") {
		t.Errorf("with the desks in place it says %q", said)
	}
}
