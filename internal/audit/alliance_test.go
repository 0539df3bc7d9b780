package audit_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const busan = "kr-busan"

// alive is an alliance in which everybody has declared something and all logs keep their time.
func alive(t *testing.T) *internet {
	t.Helper()
	n := newInternet(t)
	for _, log := range n.Logs {
		log.Declare(3, "officer-1")
	}
	n.Beat(time.Hour)
	return n
}

func (n *internet) audit(change func(*audit.AllianceOptions)) *audit.AllianceReport {
	n.t.Helper()
	opts := audit.AllianceOptions{Root: n.Roster.Roots()[0], Open: n.Open, AsOf: n.Now.Add(10 * time.Minute), WithoutBodies: true}
	if change != nil {
		change(&opts)
	}
	r, err := audit.Alliance(n.t.Context(), opts)
	must(n.t, err)
	return r
}

func from(places ...string) func(*audit.AllianceOptions) {
	return func(o *audit.AllianceOptions) { o.From = places }
}

func memberOf(t *testing.T, r *audit.AllianceReport, id string) audit.MemberReport {
	t.Helper()
	i := slices.IndexFunc(r.Members, func(m audit.MemberReport) bool { return m.ID == id })
	if i < 0 {
		t.Fatalf("%s was not audited: %+v", id, r)
	}
	return r.Members[i]
}

// wantFindings compares a verdict, and wants words among its reasons.
func wantFindings(t *testing.T, who string, got audit.Findings, want audit.Verdict, words ...string) {
	t.Helper()
	reasons := strings.Join(got.Reasons, "\n")
	if got.Verdict != want {
		t.Errorf("%s is %q, want %q: %s", who, got.Verdict, want, reasons)
	}
	for _, w := range words {
		if !strings.Contains(reasons, w) {
			t.Errorf("%s: the reasons lack %q:\n%s", who, w, reasons)
		}
	}
}

func wantMember(t *testing.T, r *audit.AllianceReport, id string, want audit.Verdict, words ...string) {
	t.Helper()
	wantFindings(t, id, memberOf(t, r, id).Findings, want, words...)
}

func TestAllianceIsTrueWhereAllIsWell(t *testing.T) {
	n := alive(t)
	r := n.audit(nil)
	wantFindings(t, "the alliance", r.Findings, audit.True)
	if r.Registry.Size != n.Roster.Size() || r.Registry.RootVersion != 1 || len(r.Members) != 4 {
		t.Errorf("the registry %+v, and %d members", r.Registry, len(r.Members))
	}
	for _, m := range r.Members {
		size, _ := n.Logs[m.ID].Head()
		if m.Verdict != audit.True || m.Final != size || m.Log.Size != size || m.Lag.Light != logtime.Green {
			t.Errorf("%s: %+v, lag %+v", m.ID, m, m.Lag)
		}
	}
	// Of five logs, four nodes show a copy and a witness's head, and three a final head. The registry's node adds its own log.
	if len(r.Observed.Troubles) != 0 || len(r.Observed.Heads) != 5*(4*2+3)+1 {
		t.Errorf("%d heads, troubles %+v", len(r.Observed.Heads), r.Observed.Troubles)
	}
	_, err := audit.Alliance(t.Context(), audit.AllianceOptions{Root: n.Root, Open: n.Open, AsOf: n.Now, Members: []string{"fr-lyon"}})
	var none *audit.UnknownMemberError
	if !errors.As(err, &none) {
		t.Errorf("Alliance of nobody = %v", err)
	}
}

// withoutFinals is a node that names no final head.
type withoutFinals struct{ client.Getter }

func (w withoutFinals) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	if strings.HasPrefix(path, "final/") {
		return nil, &client.NotFoundError{From: w.String(), Path: path}
	}
	return w.Getter.Get(ctx, path, limit)
}

func TestAuditAsksOnUntilEnoughWitnessesNameAFinalHead(t *testing.T) {
	n := alive(t)
	witnesses := n.Root.Witnesses
	for silent, want := range []int{3, 2, 2, 1} { // Two of the four must name one, and three are asked at first.
		r := n.audit(func(o *audit.AllianceOptions) {
			o.Members = []string{witnesses[0].Member}
			o.Open = func(base string) (client.Getter, error) {
				get, err := n.Open(base)
				if slices.ContainsFunc(witnesses[:silent], func(w root.Witness) bool { return w.URL == base }) {
					get = withoutFinals{get}
				}
				return get, err
			}
		})
		got := 0
		for _, h := range r.Observed.Heads {
			if h.Member != "" && strings.Contains(h.From, "/final/") {
				got++
			}
		}
		if got != want {
			t.Errorf("%d witnesses are silent: %d final heads, want %d", silent, got, want)
		}
		wantMember(t, r, witnesses[0].Member, audit.True)
	}
}

// The city and the first witnesses name an old final head, and hide an entry by a key that may not publish.
func TestAuditAsksOnIfItHasSeenALargerHead(t *testing.T) {
	n := alive(t)
	lyon := alliancetest.NewCity(t, "fr-lyon")
	n.Admit(lyon)
	n.Logs["fr-lyon"].Declare(2, "officer-1")
	n.Beat(time.Hour)
	node, err := n.Open(lyon.Entry.GetHttp())
	must(t, err)
	old, err := node.Get(t.Context(), client.FinalPath(lyon.Origin), 1<<20)
	must(t, err)
	n.Logs["fr-lyon"].Declare(1, "officer-9")
	for _, url := range []string{lyon.Entry.GetHttp(), n.Root.Witnesses[0].URL, n.Root.Witnesses[1].URL} {
		n.Instead[url+"/"+client.FinalPath(lyon.Origin)] = old
	}
	wantMember(t, n.audit(nil), "fr-lyon", audit.False)
}

// I9: the same heads, as of the same moment, give the same bytes, whoever shows them.
func TestI9TwoMirrorsGiveTheSameBytes(t *testing.T) {
	n := alive(t)
	n.Admit(alliancetest.NewCity(t, "fr-lyon")) // behind the last anchor
	var reports []string
	for _, node := range []string{minatoNode, busanNode} {
		r := n.audit(func(o *audit.AllianceOptions) {
			o.From, o.Members = []string{node}, []string{"xx-secretariat", "nl-kanaalstad"}
		})
		wantFindings(t, node, r.Findings, audit.True)
		r.Observed = audit.AllianceObserved{}
		b, err := json.Marshal(r)
		must(t, err)
		reports = append(reports, string(b))
	}
	if diff := cmp.Diff(reports[0], reports[1]); diff != "" {
		t.Errorf("two mirrors, two reports: %s", diff)
	}
}

// recorder keeps what is read.
type recorder struct {
	client.Getter
	keep func(url string, b []byte)
}

func (r recorder) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	b, err := r.Getter.Get(ctx, path, limit)
	if err == nil {
		r.keep(r.String()+"/"+path, b)
	}
	return b, err
}

func TestAllianceIsAuditedOfflineFromAFolder(t *testing.T) {
	n := alive(t)
	dir := t.TempDir()
	var mu sync.Mutex
	files := map[string][]byte{}
	online := n.audit(func(o *audit.AllianceOptions) {
		o.From = []string{minatoNode}
		o.Open = func(base string) (client.Getter, error) {
			get, err := n.Open(base)
			return recorder{get, func(url string, b []byte) {
				mu.Lock()
				defer mu.Unlock()
				files[strings.TrimPrefix(url, minatoNode+"/")] = b
			}}, err
		}
	})
	for path, b := range files {
		name := filepath.Join(dir, filepath.FromSlash(path))
		must(t, os.MkdirAll(filepath.Dir(name), 0o755))
		must(t, os.WriteFile(name, b, 0o644))
	}
	offline := n.audit(func(o *audit.AllianceOptions) {
		o.From = []string{dir}
		o.Open = func(base string) (client.Getter, error) {
			if _, err := os.Stat(base); err != nil {
				return nil, err
			}
			return client.NewDir(os.DirFS(base), base), nil
		}
	})
	wantFindings(t, "the copy", offline.Findings, audit.True)
	online.Observed, offline.Observed = audit.AllianceObserved{}, audit.AllianceObserved{}
	a, err := json.Marshal(online)
	must(t, err)
	b, err := json.Marshal(offline)
	must(t, err)
	if diff := cmp.Diff(string(a), string(b)); diff != "" {
		t.Errorf("the folder has another report than the node: %s", diff)
	}
}

// T-32: nothing can be told from an old registry, and a node that is behind takes nothing away from the others.
func TestT32OldRegistry(t *testing.T) {
	n := alive(t)
	wantFindings(t, "an hour before", n.audit(func(o *audit.AllianceOptions) { o.AsOf = n.Now.Add(23 * time.Hour) }).Findings, audit.True)
	r := n.audit(func(o *audit.AllianceOptions) { o.AsOf = n.Now.Add(25 * time.Hour) })
	wantFindings(t, "a day later", r.Registry.Findings, audit.CouldNotTell, "changes of keys are unknown")
	if r.Verdict != audit.CouldNotTell || r.Registry.Lag.Light != logtime.Red {
		t.Errorf("a day later: %s, lag %+v", r.Verdict, r.Registry.Lag)
	}
	size := n.Roster.Size()
	old, err := (&client.Final{Checkpoint: n.RegistryNote()}).Format()
	must(t, err)
	n.Admit(alliancetest.NewCity(t, "fr-lyon"))
	n.Beat(25 * time.Hour)
	n.Instead[alliancetest.RegistryURL+"/"+client.FinalPath(alliancetest.RegistryOrigin)] = old
	r = n.audit(from(alliancetest.RegistryURL))
	wantFindings(t, "the frozen node alone", r.Registry.Findings, audit.CouldNotTell)
	if r.Registry.Size != size {
		t.Errorf("the frozen node shows size %d, want %d", r.Registry.Size, size)
	}
	r = n.audit(nil)
	wantFindings(t, "with the mirrors", r.Registry.Findings, audit.True)
	if r.Registry.Size != n.Roster.Size() {
		t.Errorf("with the mirrors: size %d, want %d", r.Registry.Size, n.Roster.Size())
	}
}

// T-14: what the registry's keys signed twice becomes evidence, also where no witness signed the other side.
func TestT14ForkOfTheRegistry(t *testing.T) {
	n := alive(t)
	for size, kind := range map[uint64]string{n.Roster.Size(): "E1", 2: "E2"} {
		n.Instead[client.MirrorURL(minatoNode, alliancetest.RegistryOrigin)+"/checkpoint"] = n.Lie(n.Registry.City, size)
		r := n.audit(nil)
		wantFindings(t, kind, r.Registry.Findings, audit.False, "two histories", "there is proof")
		if p := r.Registry.Evidence; len(p) != 1 || p[0].Kind != kind || r.Verdict != audit.False {
			t.Errorf("proofs %+v, verdict %s; want %s", p, r.Verdict, kind)
		}
	}
}

// An entry that breaks a rule makes the registry false if its keys have signed it, and a mirror a liar if not.
func TestInvalidEntryOfTheRegistry(t *testing.T) {
	testenv.Variant(t)
	n := alive(t)
	size := n.Roster.Size()
	n.spoil(client.MirrorURL(minatoNode, alliancetest.RegistryOrigin), fmt.Sprintf("tile/entries/000.p/%d", size))
	r := n.audit(from(minatoNode))
	wantFindings(t, "a lying mirror", r.Registry.Findings, audit.CouldNotTell, "no reachable source")
	wantFindings(t, "with honest ones", n.audit(nil).Registry.Findings, audit.True)

	n = alive(t)
	n.Registry.Append(n.Registry.Entries[1], n.Registry.FileOf(1)) // admits a member again
	wantFindings(t, "a false registry", n.audit(nil).Registry.Findings, audit.False, "breaks a rule")
}

// T-16: what one node shows its visitors meets what the others show theirs, and becomes evidence.
func TestT16SplitViewBetweenNodes(t *testing.T) {
	n := alive(t)
	lieAt := client.MirrorURL(minatoNode, n.Cities[busan].Origin) + "/checkpoint"
	for size, kind := range map[uint64]string{4: "E1", 2: "E2"} {
		n.Instead[lieAt] = n.Lie(n.Cities[busan], size)
		r := n.audit(nil)
		wantMember(t, r, busan, audit.False, "two histories", "there is proof")
		wantMember(t, r, minato, audit.True)
		proofs := memberOf(t, r, busan).Evidence
		if len(proofs) != 1 || proofs[0].Kind != kind {
			t.Fatalf("proofs: %+v, want %s", proofs, kind)
		}
		e, err := evidence.Parse(proofs[0].Evidence)
		must(t, err)
		if _, err := e.Verify(n.Roster.EvidenceKeys()); err != nil {
			t.Errorf("the proof: %v", err)
		}
	}
	n.Instead[lieAt] = n.Lie(n.Cities[busan], 9) // of entries that nobody shows
	wantMember(t, n.audit(nil), busan, audit.CouldNotTell, "no source proves")
}

func TestAuditFromMirrorsWhileNodesAreAway(t *testing.T) {
	n := alive(t)
	for _, node := range []string{alliancetest.RegistryURL, "https://secretariat.example", "https://kanaalstad.example", minatoNode} {
		n.Away[node] = true
	}
	r := n.audit(nil)
	wantFindings(t, "from one mirror", r.Findings, audit.True)
	if len(r.Members) != 4 || len(r.Observed.Troubles) != 4 {
		t.Errorf("%d members, troubles %+v; want 4 and each node once", len(r.Members), r.Observed.Troubles)
	}
	n.Away[busanNode] = true
	r = n.audit(nil)
	wantFindings(t, "with nobody there", r.Registry.Findings, audit.CouldNotTell, "no reachable source")
	if r.Verdict != audit.CouldNotTell || len(r.Members) != 0 {
		t.Errorf("with nobody there: %+v", r)
	}
}

func TestNothingIsFinalWithoutAQuorum(t *testing.T) {
	n := alive(t)
	origin := n.Cities[busan].Origin
	size, root := n.Logs[busan].Head()
	few, err := (&client.Final{Checkpoint: n.Cities[busan].Note(t, size, root, n.Now, n.Witnesses()[:2]...)}).Format()
	must(t, err)
	for _, c := range n.Cities {
		n.Instead[c.Entry.GetHttp()+"/"+client.FinalPath(origin)] = few
	}
	r := n.audit(nil)
	wantMember(t, r, busan, audit.CouldNotTell, "no entry is final")
	if m := memberOf(t, r, busan); m.Final != 0 || m.Log.Size != size {
		t.Errorf("final up to %d of %d", m.Final, m.Log.Size)
	}
}

func TestAuditTellsWhatSpeaksAgainstAMember(t *testing.T) {
	n := alive(t)
	list := func(proofs ...[]byte) []byte {
		var all []client.KnownEvidence
		for _, p := range proofs {
			all = append(all, client.KnownEvidence{Evidence: p})
		}
		b, err := json.Marshal(map[string]any{"evidence": all})
		must(t, err)
		return b
	}
	n.Instead[busanNode+"/api/v1/evidence"] = list(n.Cities[minato].TwoRoots(t, 4), n.Cities[busan].BothSides(t, n.Cities[minato]), []byte("junk"))
	r := n.audit(nil)
	wantMember(t, r, minato, audit.False, "there is proof: ")
	wantMember(t, r, busan, audit.True) // its log is as good as before
	if p := memberOf(t, r, busan).Evidence; len(p) != 1 || p[0].Accused != "witness" {
		t.Errorf("proofs against the witness of busan: %+v", p)
	}
	// A proof in the registry speaks for itself, also where no node shows it.
	delete(n.Instead, busanNode+"/api/v1/evidence")
	n.Put(n.Cities[minato].TwoRoots(t, 4))
	wantMember(t, n.audit(nil), minato, audit.False, "the registry holds a proof")
}

// T-23: lag is told for each city, as of the moment asked for.
func TestAuditTellsLagAsOfAMoment(t *testing.T) {
	n := alive(t)
	first := n.Now
	n.Now = first.Add(3 * time.Hour)
	n.BeatOf(busan)
	n.Anchor()
	for _, tc := range []struct {
		name, member string
		asOf         time.Time
		want         logtime.Light
	}{
		{"a silent city", minato, n.Now, logtime.Amber},
		{"a city that goes on", busan, n.Now, logtime.Green},
		{"the silent one as it was earlier", minato, first.Add(time.Hour), logtime.Green},
	} {
		r := n.audit(func(o *audit.AllianceOptions) { o.AsOf = tc.asOf })
		if lag := memberOf(t, r, tc.member).Lag; lag.Light != tc.want {
			t.Errorf("%s: %+v, want %s", tc.name, lag, tc.want)
		}
	}
}

// T-13: the entries of an officer's key that was stopped count up to its end. What the node took later, before it could know,
// stands in its chain, so that the colleague goes on from it, and counts for nothing.
func TestT13StoppedOfficersKey(t *testing.T) {
	n := alive(t)
	log := n.Logs[minato]
	size, hash := log.Head()
	n.Do(n.Cities[minato].WithOfficer("officer-1", "officer-3"), act.Change, "jp-minato officer-2", "jp-minato recovery", "jp-minato officer-3")
	wantMember(t, n.audit(nil), minato, audit.CouldNotTell, "signed with a key that was stopped")
	n.End(log.City, size, hash)
	r := n.audit(nil)
	wantMember(t, r, minato, audit.True)
	counted := memberOf(t, r, minato).Log.Statements
	log.Declare(1, "officer-1")
	log.Declare(1, "officer-3")
	r = n.audit(nil)
	wantMember(t, r, minato, audit.True)
	if got := memberOf(t, r, minato).Log; got.Late != 1 || got.LateLeaves[0].Index != size || got.Statements != counted+1 {
		t.Errorf("late: %+v, %d statements; want entry %d, and %d", got.LateLeaves, got.Statements, size, counted+1)
	}
}

func TestAuditGoesOnFromAnOldRoot(t *testing.T) {
	testenv.Variant(t)
	n := alive(t)
	lyon := alliancetest.NewCity(t, "fr-lyon")
	n.Admit(lyon)
	n.Next(func(d *root.Draft) {
		alliancetest.SetWitnesses(d, n.Cities[busan], n.Cities[minato], n.Cities["nl-kanaalstad"], lyon)
	})
	n.Beat(time.Hour)
	r := n.audit(nil) // with version 1
	wantFindings(t, "the alliance", r.Findings, audit.True)
	if r.Registry.RootVersion != 2 || len(r.Members) != 5 {
		t.Errorf("root.json version %d, %d members; want 2 and 5", r.Registry.RootVersion, len(r.Members))
	}
}

func TestReplacedRegistryKeysMakeNoAuditFalse(t *testing.T) {
	n := alive(t)
	old := alliancetest.NewLog(t, n.Registry.City)
	old.Append([]byte("rubbish"))
	note, err := old.Checkpoint(t.Context())
	must(t, err)
	n.Registry.City = old.City.Renew(t, "", map[string]string{"log": "new keys of the registry"})
	n.Next(func(d *root.Draft) { d.Terms.Registry.VKeys = n.Registry.City.Entry.GetLogVkeys() })

	const at = alliancetest.RegistryURL + "/"
	n.Instead[at+client.RootPath(2)] = nil
	n.Instead[at+"log/tile/entries/000.p/1"] = []byte("\x00\x07rubbish")
	n.Instead[at+client.FinalPath(old.City.Origin)], err = (&client.Final{Checkpoint: note}).Format()
	must(t, err)
	wantFindings(t, "the old registry alone", n.audit(from(at)).Registry.Findings, audit.False)
	wantFindings(t, "the registry", n.audit(nil).Registry.Findings, audit.True)
}

func TestAllianceShowsTheProgressOfEachLog(t *testing.T) {
	var finished []string
	alive(t).audit(func(o *audit.AllianceOptions) {
		o.Members = []string{minato, busan}
		o.Progress = func(log string) (func(uint64, uint64), func()) {
			whole := false
			return func(done, total uint64) { whole = done == total }, func() {
				if whole {
					finished = append(finished, log)
				}
			}
		}
	})
	if got, want := strings.Join(finished, ", "), "the registry, jp-minato (1 of 2), kr-busan (2 of 2)"; got != want {
		t.Errorf("the finished bars are %q, want %q", got, want)
	}
}
