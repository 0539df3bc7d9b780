package backup

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office/intact"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, file, text string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(file), 0o700))
	must(t, os.WriteFile(file, []byte(text), 0o600))
}

func read(t *testing.T, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	must(t, err)
	return string(b)
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Fatalf("got the error %v, want one with %q", err, text)
	}
}

// site is a founded pilot that does not run, with its backup. Its desks are one file, cities/draft.
type site struct {
	t           *testing.T
	dir, folder string
	text        string // of the newest sheet
	sheet       *Sheet
	now         time.Time
	diskIsFull  bool // in the middle of the next copy of the desks
	runner      *Runner
	logs        idleLogs
	passphrase  signingkey.Passphrase
	warnings    string
}

func (s *site) user() *profile.Profile {
	return &profile.Profile{Getenv: func(string) string { return filepath.Join(s.dir, "..", "home") }, Nodes: &remote.Nodes{}, Now: func() time.Time { return s.now },
		Rand: rand.Reader, LastRoot: &profile.LastRoot{}, Warn: func(w profile.Warning) { s.warnings += w.Text + "\n" }}
}

func foundSite(t *testing.T) *site {
	home := t.TempDir()
	s := &site{t: t, dir: filepath.Join(home, "pilot"), folder: filepath.Join(home, "saved"), now: time.Now()}
	sign := func() ([]byte, []byte, error) {
		own, err := joining.Open(s.config(), s.config().Members[0], func(file string) (*signingkey.Key, error) { return signingkey.ReadFile(file, nil) })
		must(t, err)
		registry, err := joining.Registry(s.config().Members[1])
		must(t, err)
		keyFile := func(name string) string { return pilot.KeyFile(s.dir, name) }
		return membership.Founder{Name: "Harbour towns", Registry: registry, Request: own.Request, KeyFile: keyFile}.Found(s.user())
	}
	must(t, os.Mkdir(s.dir, 0o700))
	node := admin.InitOptions{City: "xx-secretariat", URL: "http://localhost:8080", GRPC: "127.0.0.1:0", Gossip: "localhost:8080"}
	must(t, pilot.Found(pilot.Founding{Dir: s.dir, Node: node, Sign: sign}))
	must(t, config.Edit(pilot.ConfigFile(s.dir), map[string]any{"desks": "http://desks.localhost:8080", "desks_folder": "../desks"}))
	return s
}

func newSite(t *testing.T) *site {
	s := foundSite(t)
	s.draft("first")
	must(t, s.setUp(false))
	cfg := s.config()
	must(t, cfg.SetClock(func() time.Time { return s.now }))
	s.runner = NewRunner(Options{Config: cfg, Logs: &s.logs, Desks: s.desks()})
	t.Cleanup(func() { s.runner.Close(t.Context()) })
	return s
}

func (s *site) config() *config.Config {
	cfg, err := config.LoadFile(pilot.ConfigFile(s.dir))
	must(s.t, err)
	return cfg
}

func (s *site) draft(text string) { write(s.t, filepath.Join(s.dir, "desks", "cities", "draft"), text) }

func (s *site) desks() Desks {
	stamp := func(dir string) (string, error) {
		b, err := os.ReadFile(filepath.Join(dir, "cities", "draft"))
		return hashOf(b), err
	}
	snapshot := func(_ context.Context, dir string, w io.Writer) (_, _ []string, err error) {
		_, err = io.WriteString(w, read(s.t, filepath.Join(dir, "cities", "draft")))
		if s.diskIsFull {
			err = errors.New("no space left on device")
		}
		if read(s.t, filepath.Join(dir, "cities", "draft")) == "" {
			err = intact.DamageError{"draft": errors.New("the draft is empty")}
		}
		return nil, nil, err
	}
	restore := func(_ context.Context, dir, file string) error {
		if text := read(s.t, file); text != "" {
			write(s.t, filepath.Join(dir, "cities", "draft"), text)
		}
		return nil
	}
	return Desks{Stamp: stamp, Snapshot: snapshot, Restore: restore}
}

// setUp returns what the first copies lack.
func (s *site) setUp(newSheet bool) error {
	s.t.Helper()
	keep := func(text string) (_ string, err error) {
		s.text = text
		s.sheet, err = ParseSheet([]byte(text))
		return "", err
	}
	lacks, err := SetUp(s.t.Context(), Setup{Dir: s.dir, Folder: s.folder, NewSheet: newSheet, HandOver: keep, Warn: func(text string) { s.warnings += text + "\n" }, Desks: s.desks(), Now: func() time.Time { return s.now }})
	must(s.t, err)
	return lacks
}

// save runs two rounds of all but the logs, and returns the texts of the conditions.
func (s *site) save() string {
	for range 2 {
		clear(s.runner.rest)
		_ = s.runner.round(s.t.Context(), 0, partKeys, partRootKeys, partComplaints, partDesks)
	}
	s.runner.note(partLogs, nil)
	s.runner.presence.release() // The site does not run.
	must(s.t, removeIfThere(filepath.Join(s.folder, runningFile)))
	return s.conditions()
}

func (s *site) conditions() (all string) {
	found, _ := conditiontest.Look(s.runner.Report)
	for _, c := range found {
		all += string(c.Name) + " " + c.Subject + ": " + c.Text + "\n"
	}
	return all
}

func (s *site) want(conditions string, texts ...string) {
	s.t.Helper()
	if len(texts) == 0 && conditions != "" {
		s.t.Fatalf("want no condition, got %s", conditions)
	}
	for _, text := range texts {
		if !strings.Contains(conditions, text) {
			s.t.Fatalf("the conditions lack %q: %s", text, conditions)
		}
	}
}

// unpack does all of a restore that needs no logs, and returns the new folder.
func (s *site) unpack(backup, desksOf string) (_ string, err error) {
	dir := s.t.TempDir()
	r := &restore{file: pilot.ConfigFile(dir), hostsTowns: true, Restoring: Restoring{Folder: backup, Dir: dir, Sheet: s.sheet, Desks: s.desks(), DesksOf: desksOf, Passphrase: s.passphrase, Rescue: rescue.Options{User: s.user()}}}
	must(s.t, os.Mkdir(filepath.Join(dir, scratchDir), 0o700))
	if r.store, err = openWith(s.t.Context(), backup, s.sheet); err != nil {
		return "", err
	}
	defer r.store.close()
	if err := r.verifyCopies(); err != nil {
		return "", err
	}
	if err := r.unpack(s.t.Context()); err != nil {
		return "", err
	}
	cfg, err := config.LoadFile(r.file)
	must(s.t, err)
	r.warnOfDesks(cfg)
	return dir, nil
}

func (s *site) unpacked() string {
	s.t.Helper()
	dir, err := s.unpack(s.folder, "")
	must(s.t, err)
	return dir
}

func (s *site) copies(part string) []string {
	names, _ := filepath.Glob(filepath.Join(s.folder, part+"-*"))
	return names
}

// contents returns all files below a folder.
func contents(t *testing.T, dir string) map[string]string {
	all := map[string]string{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			all[name] = read(t, filepath.Join(dir, name))
		}
		return err
	}))
	return all
}

func TestI2NoStateAndNoSecretIsSaved(t *testing.T) {
	s := newSite(t)
	for name := range contents(t, s.unpacked()) {
		if strings.Contains(name, "state/") {
			t.Errorf("the backup has %s", name)
		}
	}
	_, seed, _ := strings.Cut(read(t, pilot.KeyFile(s.dir, "root-1")), "seed ")
	for name, text := range contents(t, s.folder) {
		if strings.Contains(text, strings.TrimSpace(seed)) || strings.Contains(text, "cityproof-key") {
			t.Errorf("%s has a key that anybody can read", name)
		}
	}
	for name, text := range contents(t, filepath.Dir(s.dir)) {
		if strings.Contains(text, s.sheet.identity.String()) {
			t.Errorf("%s has the sheet's secret", name)
		}
	}
}

func TestOnlyChangesAreSavedAgain(t *testing.T) {
	s := newSite(t)
	before := contents(t, s.folder)
	s.want(s.save())
	if after := contents(t, s.folder); after[listFile] != before[listFile] || len(after) != len(before) {
		t.Error("a round without news has written something")
	}
	login := filepath.Join(t.TempDir(), "login")
	write(t, login, "user\npassword\n")
	must(t, config.Edit(pilot.ConfigFile(s.dir), map[string]any{"alerts.mail.login_file": login, "alerts.mail.from": "node@pilot.example"}))
	s.want(s.save())
	write(t, login, "user\nanother password\n")
	s.want(s.save())
	must(t, os.Remove(login))
	cfg, err := config.LoadFile(pilot.ConfigFile(s.unpacked()))
	must(t, err)
	if got := read(t, cfg.Alerts.Mail.LoginFile); got != "user\nanother password\n" || len(s.copies(partKeys)) != 1 {
		t.Errorf("the restored login is %q, from one of %q", got, s.copies(partKeys))
	}
}

func TestDamageOnTheServerReplacesNoCopy(t *testing.T) {
	testenv.Variant(t)
	s := newSite(t)
	whole := contents(t, s.dir)
	write(t, filepath.Join(s.dir, "node", "keys", "node.key"), "")
	write(t, pilot.KeyFile(s.dir, "root-1"), "what shred leaves")
	must(t, os.RemoveAll(filepath.Join(s.dir, "desks")))
	s.want(s.save(), "backup-failed keys", "the last copy stays", "backup-failed desks")
	got := contents(t, s.unpacked())
	for _, name := range []string{"node/keys/node.key", "secretariat/keys/root-1.key", "desks/cities/draft"} {
		if got[name] != whole[name] {
			t.Errorf("the backup's %s is %q", name, got[name])
		}
	}
}

func TestRootKeysStayWhenTheyLeaveTheServer(t *testing.T) {
	s := newSite(t)
	keys, laptop := filepath.Join(s.dir, rootKeysDir), filepath.Join(t.TempDir(), "keys")
	want := read(t, pilot.KeyFile(s.dir, "root-1"))
	must(t, os.CopyFS(laptop, os.DirFS(keys)))
	must(t, os.Remove(pilot.KeyFile(s.dir, "root-1")))
	s.want(s.save())
	must(t, os.RemoveAll(pilot.Workspace(s.dir)))
	s.want(s.save())
	s.folder += "-on-another-disk"
	must(t, s.setUp(false))
	if got := read(t, pilot.KeyFile(s.unpacked(), "root-1")); got != want {
		t.Errorf("the saved root key is %q", got)
	}

	old := s.sheet
	wantError(t, s.setUp(true), "Put the root keys into")
	s.want(s.save(), "backup-failed root-keys")
	must(t, os.CopyFS(keys, os.DirFS(laptop)))
	s.want(s.save())
	if got := read(t, pilot.KeyFile(s.unpacked(), "root-1")); got != want {
		t.Errorf("with a new sheet, the saved root key is %q", got)
	}
	if strings.Contains(read(t, filepath.Join(s.folder, listFile)), old.recipient()) || len(contents(t, s.folder)) != 4 {
		t.Error("a copy for the lost sheet has stayed")
	}
	s.sheet = old
	_, err := s.unpack(s.folder, "")
	wantError(t, err, "another sheet")
}

func TestOldDesksGoAfter30Days(t *testing.T) {
	s := newSite(t)
	s.now = s.now.Add(24 * time.Hour)
	s.draft("morning")
	s.save()
	s.draft("evening")
	s.save()
	second := dayOf(s.now)
	s.now = s.now.Add(29*24*time.Hour + time.Minute)
	s.draft("last")
	s.want(s.save())
	dir, err := s.unpack(s.folder, second)
	must(t, err)
	if got := contents(t, dir)["desks/cities/draft"]; got != "evening" || len(s.copies(partDesks)) != 2 {
		t.Errorf("the second day has %q, among %q", got, s.copies(partDesks))
	}
	s.now = s.now.AddDate(1, 0, 0)
	s.want(s.save())
	if got := contents(t, s.unpacked())["desks/cities/draft"]; got != "last" || len(s.copies(partDesks)) != 1 {
		t.Errorf("after a quiet year the desks have %q, among %q", got, s.copies(partDesks))
	}
}

func TestFailedWriteLeavesTheLastCopy(t *testing.T) {
	s := newSite(t)
	s.draft("second")
	s.diskIsFull = true
	write(t, filepath.Join(s.folder, nameOfCopy(partDesks, s.now, 4)), "of a run that was killed before its list")
	s.want(s.save(), "backup-failed desks", "Make room in "+s.folder)
	if got := contents(t, s.unpacked())["desks/cities/draft"]; got != "first" || len(s.copies(partDesks)) != 1 {
		t.Errorf("the desks have %q, among %q", got, s.copies(partDesks))
	}
	s.diskIsFull = false
	s.want(s.save())
}

func TestOneSlowRunHoldsNoPartUp(t *testing.T) {
	r := &Runner{took: map[string]time.Duration{}}
	for i, run := range []struct{ took, rest time.Duration }{{time.Minute, 0}, {time.Millisecond, 20 * time.Millisecond}, {time.Minute, 20 * time.Millisecond}, {time.Minute, maxRest}} {
		if got := r.restAfter(partDesks, run.took, nil); got != run.rest {
			t.Errorf("run %d: restAfter(%v) = %v, want %v", i, run.took, got, run.rest)
		}
	}
}

func TestDamagedCopyIsSavedAgain(t *testing.T) {
	testenv.Variant(t)
	s := newSite(t)
	s.save()
	for _, part := range []string{partKeys, partRootKeys, partDesks} {
		file := s.copies(part)[0]
		write(t, file, "A"+read(t, file)[1:])
	}
	s.now = s.now.Add(scrubPeriod)
	s.want(s.save())
	s.unpacked()
}

func TestUnmountedDiskIsNotWrittenTo(t *testing.T) {
	s := newSite(t)
	must(t, os.Rename(s.folder, s.folder+".disk"))
	must(t, os.Mkdir(s.folder, 0o700))
	s.want(s.save(), "backup-failed folder", "Mount its disk")
	must(t, os.Remove(s.folder)) // It is empty.
	must(t, os.Rename(s.folder+".disk", s.folder))
	s.want(s.save())

	fstab := filepath.Join(t.TempDir(), "fstab")
	write(t, fstab, "proc /proc proc defaults 0 0\n/dev/sdb1 "+s.folder+" ext4 nofail 0 2\n")
	if got := unmounted(filepath.Join(s.folder, "pilot"), fstab); exists("/proc/self/mounts") && got != resolved(s.folder) || unmounted("/proc/self", fstab) != "" {
		t.Errorf("unmounted = %q", got)
	}
}

func TestFolderOfOthersIsRefused(t *testing.T) {
	testenv.Variant(t)
	s, other := newSite(t), foundSite(t)
	notes, nas := t.TempDir(), t.TempDir()
	write(t, filepath.Join(notes, "notes.txt"), "")
	write(t, filepath.Join(nas, "@eaDir", ".DS_Store"), "")
	before := contents(t, s.folder)
	wantError(t, Try(s.folder, other.dir), "another node")
	must(t, other.setUp(false))
	wantError(t, Try(s.folder, other.dir), "another node")
	wantError(t, Try(notes, s.dir), "a folder of its own")
	wantError(t, Try(filepath.Join(s.dir, "saved"), s.dir), "lost together")
	wantError(t, Try(filepath.Join(notes, "notes.txt", "saved"), s.dir), "making the backup's folder")
	must(t, Try(nas, s.dir))
	must(t, Try(s.folder, s.dir))
	if after := contents(t, s.folder); len(after) != len(before) || after[listFile] != before[listFile] {
		t.Error("the backup has changed")
	}
	s.sheet = other.sheet
	_, err := s.unpack(s.folder, "")
	wantError(t, err, "another key than the sheet names")
}

func TestI2NodeThatIsBehindItsBackupStopsAndReplacesNothing(t *testing.T) {
	s := newSite(t)
	s.draft("of an older copy of the server")
	s.logs.err = rescue.ErrAhead

	err := s.runner.Explain(s.runner.Run(t.Context()))
	wantError(t, err, "older copy")
	s.runner.Close(t.Context())
	if got := contents(t, s.unpacked())["desks/cities/draft"]; got != "first" {
		t.Errorf("the desks have %q", got)
	}
}

func TestOperatorIsToldOfWhatHasStopped(t *testing.T) {
	s := newSite(t)
	write(t, filepath.Join(s.dir, SheetFile), s.text)
	s.want(s.save())
	s.now = s.now.Add(sheetGrace + time.Minute)
	s.want(s.conditions(), "backup-sheet", "backup-old logs", "backup-old keys", "backup-old desks")

	must(t, config.Edit(pilot.ConfigFile(s.dir), map[string]any{"backup": nil}))
	s.want(s.save())
}
