package cli_test

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// atHome runs the command for a person whose home stays.
func atHome(t testing.TB, home string, args ...string) ran {
	t.Helper()
	return runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
		a.Now = func() time.Time { return alliancetest.FoundedAt.Add(time.Hour) }
		a.Getenv = func(name string) string { return map[string]string{"HOME": home}[name] }
		return cli.Main(ctx, a, args)
	}, args...)
}

// seenLog is a city's log of four entries, which a reader has searched.
type seenLog struct {
	*world
	city   *alliancetest.City
	before *alliancetest.Alliance // without its last anchor
	lone   bool                   // it is read with a trust file
	named  string                 // a copy that the reader names
	home   string
}

func newSeenLog(t *testing.T, lone bool) *seenLog {
	s := &seenLog{world: newWorld(t), lone: lone, home: t.TempDir()}
	s.city, s.kept = s.Cities["nl-kanaalstad"], []byte(`{"evidence":[]}`)
	s.logs[s.city.Origin].Declare(4, "officer-1")
	s.Anchor()
	s.before = s.Copy(t)
	s.Anchor()
	b, err := s.Root.Format()
	must(t, err)
	write(t, s.dir, "root.json", b)
	trust, err := receipt.TrustIn(s.Roster.Member(s.city.ID))
	must(t, err)
	b, err = trust.Format()
	must(t, err)
	write(t, s.dir, "trust.json", b)
	s.read(s.home, "search").exit(t, 0, "/4")
	return s
}

func (s *seenLog) read(home, command string) ran {
	args, flag, place := append(strings.Fields(command), "--root", s.in("root.json")), "--node=", s.named
	if s.lone {
		args, place = append(strings.Fields(command), "--trust", s.in("trust.json")), s.city.Entry.GetHttp()
		if s.named != "" {
			place = client.MirrorURL(s.named, s.city.Origin)
		}
	}
	if args[0] == "audit" {
		flag = map[bool]string{false: "--from="}[s.lone]
	}
	if place != "" {
		args = append(args, flag+place)
	}
	return atHome(s.t, home, args...)
}

// change edits what the nodes serve.
func (s *seenLog) change(edits ...func(*seenLog)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, edit := range edits {
		edit(s)
	}
}

// putBack cuts the log to a size, and adds other entries.
func putBack(size uint64, more int) func(*seenLog) {
	return func(s *seenLog) {
		s.logs[s.city.Origin] = s.logs[s.city.Origin].GoOn(s.city, size)
		s.logs[s.city.Origin].Declare(more, "officer-2")
	}
}

// moveOn lets the log go on under another origin.
func moveOn(byHolders bool) func(*seenLog) {
	return func(s *seenLog) {
		old := s.logs[s.city.Origin]
		size, hash := old.Head()
		next := s.city.Renew(s.t, "kanaalstad.example/log-2", map[string]string{"log": "log 2"})
		next.Entry.Http = s.city.Entry.Http
		s.Put(next.ActWith(s.t, s.Roster, act.Move, func(a *registryv1.Act) {
			if byHolders {
				a.End = &registryv1.LogHead{Origin: &s.city.Origin, Size: &size, Root: hash[:]}
			}
		}, alliancetest.Named("root 1", "root 2", "root 3", "log 2")...).Format())
		if !byHolders {
			s.End(s.city, size, hash)
		}
		delete(s.logs, s.city.Origin)
		s.logs[next.Origin] = old.GoOn(next, size)
	}
}

func (s *seenLog) remembered(pattern string) []string {
	files, err := filepath.Glob(filepath.Join(s.home, ".local/state/cityproof/heads/*/*/*", pattern))
	must(s.t, err)
	return files
}

func TestT15AllReadersAgreeAboutALogThatChanged(t *testing.T) {
	type edits = []func(*seenLog)
	mirror := func(s *seenLog) { s.named = s.url + "/jp-minato" }
	registryBack := func(s *seenLog) { s.Alliance = s.before }
	stale := func(s *seenLog) {
		s.lie = func(node, path string) *client.Final {
			if node == "ke-mwambao" || path != client.FinalPath(s.city.Origin) {
				return nil
			}
			return s.final(s.logs[s.city.Origin].GoOn(s.city, 2), s.Now)
		}
	}
	damage := func(s *seenLog) {
		for _, file := range s.remembered("*.head") {
			must(s.t, os.Truncate(file, 100))
		}
	}
	for _, tc := range []struct {
		name    string
		then    edits
		loneToo bool
		code    int
		says    string
	}{
		{"grown", edits{putBack(4, 2)}, true, 0, ""},
		{"gone back", edits{putBack(2, 0)}, true, 3, "went back"},
		{"one node still has the head", edits{stale}, false, 0, ""},
		{"an old mirror that the user names", edits{putBack(2, 0), mirror}, true, 0, "behind"},
		{"forked and smaller, at a mirror", edits{putBack(2, 1), mirror}, true, 1, "two histories"},
		{"forked and smaller", edits{putBack(1, 1)}, true, 1, "two histories"},
		{"forked at one size", edits{putBack(2, 2)}, true, 1, "two histories"},
		{"forked and larger", edits{putBack(2, 5)}, true, 1, "two histories"},
		{"forked without proof", edits{putBack(2, 3), moveOn(false)}, false, 3, "nothing proves"},
		{"moved", edits{moveOn(false)}, false, 0, ""},
		{"cut by the holders", edits{putBack(3, 0), moveOn(true)}, false, 0, "dropped 1 of"},
		{"a settled fork", edits{putBack(2, 3), moveOn(true)}, false, 0, "another history"},
		{"the registry has gone back", edits{registryBack}, false, 3, "went back"},
		{"the registry has forked", edits{registryBack, moveOn(true)}, false, 1, "signed two "},
		{"damaged heads", edits{damage}, true, 3, "is damaged"},
	} {
		for name, lone := range map[string]bool{"in an alliance": false, "alone": true} {
			if lone && !tc.loneToo {
				continue
			}
			t.Run(tc.name+", "+name, func(t *testing.T) {
				s := newSeenLog(t, lone)
				s.change(tc.then...)
				for _, command := range []string{"audit", "search", "watch --once"} {
					if command == "watch --once" && s.named != "" && !lone {
						continue // It takes no sources for an alliance.
					}
					t.Log(command)
					home := t.TempDir()
					must(t, os.CopyFS(home, os.DirFS(s.home)))
					s.read(home, command).exit(t, tc.code, tc.says)
				}
			})
		}
	}
}

func TestForkOutlastsTheCacheAndTheOldHistory(t *testing.T) {
	testenv.Variant(t)
	s := newSeenLog(t, false)
	honest := s.logs[s.city.Origin]
	s.change(putBack(2, 1))
	s.read(s.home, "audit --json").exit(t, 1, s.read(t.TempDir(), "audit --json").out) // I9
	s.read(s.home, "evidence verify "+s.remembered("*.evidence")[0]).exit(t, 0, "rewritten")
	s.change(func(s *seenLog) { s.logs[s.city.Origin] = honest })
	must(t, os.RemoveAll(filepath.Join(s.home, ".cache")))
	s.read(s.home, "search").exit(t, 1, "an earlier command")
	s.read(s.home, "commitments --city jp-minato").exit(t, 0)
	atHome(t, s.home, "use", s.city.Entry.GetHttp(), "--yes").exit(t, 0)
	atHome(t, s.home, "audit", s.city.Entry.GetHttp()).exit(t, 1, "an earlier command")
}

func TestReaderAcceptsARestoredLogAsTheHintSays(t *testing.T) {
	testenv.Variant(t)
	for more, code := range map[int]int{0: 3, 1: 1, 5: 1} {
		s := newSeenLog(t, true)
		s.change(putBack(2, more))
		folder := s.remembered("")[0]
		s.read(s.home, "search").exit(t, code, "move the folder "+folder)
		must(t, os.Rename(folder, s.in("accepted")))
		s.read(s.home, "audit").exit(t, 0)
		s.read(s.home, "export --format csv").exit(t, 0, s.read(t.TempDir(), "export --format csv").out)
		if r := s.read(s.home, "search"); strings.Contains(r.out, "/4") != (more == 5) {
			t.Errorf("with %d new entries, the answer is:\n%s", more, r.out)
		}
	}
}

func TestCommandsThatAskOneNodeRememberIt(t *testing.T) {
	c, home := startTown(t), t.TempDir()
	ask := func(args ...string) ran { return atHome(t, home, append(args, "--node", c.url, "--trust", c.trust)...) }
	c.publish("com/1", pledge("een", texts("nl", "een")), nil)
	ask("show", "com/1").exit(t, 0)
	c.publish("com/2", pledge("twee", texts("nl", "twee")), nil)
	ask("history", "com/2").exit(t, 0)
	homeless(t, "show", "com/1", "--node", c.url, "--trust", c.trust).exit(t, 0, "can't be written", "XDG_STATE_HOME")
	files := (&seenLog{world: &world{t: t}, home: home}).remembered("*.head")
	if len(files) != 1 || !strings.Contains(string(read(t, files[0])), origin+`\n2\n`) {
		t.Fatalf("%v, want one head of size 2", files)
	}
	must(t, os.Truncate(files[0], 0))
	for _, args := range [][]string{{"show", "com/1"}, {"history", "com/1"}, {"receipt", "com/1", "--out", t.TempDir()}, {"export"}} {
		ask(args...).exit(t, 3, files[0]+" is damaged", "move it elsewhere")
	}
}

func TestIndexOutlastsAnEmptyMemory(t *testing.T) {
	testenv.Variant(t)
	for _, lone := range []bool{true, false} {
		for more, code := range map[int]int{0: 3, 2: 1, 5: 1} {
			s := newSeenLog(t, lone)
			must(t, os.RemoveAll(filepath.Join(s.home, ".local")))
			s.change(putBack(2, more))
			kept, err := filepath.Glob(filepath.Join(s.home, ".cache/cityproof/index-*"))
			must(t, err)
			for range 2 {
				s.read(s.home, "search").exit(t, code, "move the folder "+kept[0])
				s.read(s.home, "audit").exit(t, 0)
			}
			must(t, os.Rename(kept[0], s.in("accepted")))
			s.read(s.home, "search").exit(t, 0)
		}
	}
}

func TestHeadThatIsBehindProvesNoSilence(t *testing.T) {
	testenv.Variant(t)
	for _, lone := range []bool{true, false} {
		s := newSeenLog(t, lone)
		s.change(putBack(2, 0))
		for range 2 {
			s.read(s.home, "search").exit(t, 3, "/4")
		}
		must(t, os.RemoveAll(filepath.Join(s.home, ".cache")))
		for named, says := range map[string]string{"": "as served now", s.url + "/jp-minato": "the copy that you named"} {
			s.named = named
			for _, question := range []string{"/com/1 --last-word", " --commitments", " --absent-word zebra"} {
				s.read(s.home, "dossier "+s.city.ID+question+" --out "+s.in("d.html")).exit(t, 3, "no dossier is written", says)
			}
		}
	}
}

func TestOwnNodeIsNoMirrorUnderAnotherName(t *testing.T) {
	testenv.Variant(t)
	for keys, lone := range map[string]bool{"trust": true, "root": false} {
		s := newSeenLog(t, lone)
		s.change(putBack(2, 0))
		alias := strings.Replace(s.city.Entry.GetHttp(), "127.0.0.1", "localhost", 1)
		atHome(t, s.home, "search", "--node", alias, "--"+keys, s.in(keys+".json")).exit(t, 3, "went back")
	}
}

func TestNodeThatWentBackLeadsToTheMirrors(t *testing.T) {
	testenv.Variant(t)
	s := newSeenLog(t, false)
	log := s.logs[s.city.Origin]
	a := &app.App{Err: io.Discard, Getenv: func(name string) string { return map[string]string{"HOME": s.home}[name] }}
	known := connect.KnownLog{Trust: &receipt.Trust{Origin: s.city.Origin}, Root: s.Root, Member: s.Roster.Member(s.city.ID), Final: s.final(log, s.Now).Checkpoint}
	recall, err := a.Session().Recaller(t.Context(), known)
	must(t, err)
	err = a.Session().Recalled(recall(s.final(log.GoOn(s.city, 2), s.Now).Checkpoint))
	if code, hint := app.Explain(err); code != 3 || !strings.Contains(err.Error(), "the witnesses show") || !strings.Contains(hint, "read the mirrors") {
		t.Errorf("exit %d: %v; %s", code, err, hint)
	}
}

func TestAuditOfALoneForkEndsWithItsProofAndAWarning(t *testing.T) {
	testenv.Variant(t)
	s := newSeenLog(t, true)
	s.change(putBack(2, 2))
	r := s.read(s.home, "audit")
	command := "evidence verify " + s.remembered("*.evidence")[0]
	r.exit(t, 1, command+" --trust "+s.in("trust.json"), "TRUE is only about the log as served now.")
	run(t, append(strings.Fields(command), "--trust", s.in("trust.json"))...).exit(t, 0, "PROVEN")
	run(t, append(strings.Fields(command), "--trust", startTown(t).trust)...).exit(t, 3)
}

func TestLogIsNamedByItsOriginOrARecord(t *testing.T) {
	testenv.Variant(t)
	s := newSeenLog(t, true)
	s.read(s.home, "watch --once "+s.city.Origin).exit(t, 0)
	s.read(s.home, "audit nl-kanaalstad/com/1").exit(t, 2, "names a record")
	t.Chdir(t.TempDir())
	must(t, os.Mkdir(s.city.ID, 0o700))
	atHome(t, s.home, "use", s.city.Entry.GetHttp(), "--yes").exit(t, 0)
	for _, at := range []string{s.city.Origin, "nl-kanaalstad/com/1", s.url + "/jp-minato/en/records/nl-kanaalstad/com/1"} {
		atHome(t, s.home, "audit", at).exit(t, 0, "nl-kanaalstad: 4 entries")
		atHome(t, s.home, "watch", "--once", at).exit(t, 0, s.city.ID)
	}
}
