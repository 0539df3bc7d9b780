package verifier_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/verifier"
	"github.com/cityproof/cityproof/internal/serve/web"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// story is a log of two bundles. Entry 260 amends the data use, and entry 261 is a second commitment.
type story struct {
	*world
	net         *alliancetest.Internet
	before, now []byte // heads without and with those two entries
	keys        string
	by          *authority.Authority // nil for a lone log
	trust       *receipt.Trust
}

// newStory takes "alliance", "lone" or "outside".
func newStory(t *testing.T, kind string) *story {
	n := alliancetest.NewInternet(t)
	s := &story{world: &world{n.Alliance, t, n.Logs[city]}, net: n}
	say := func(subject string, op declaration.Operation, format, name string) {
		body := &declarationv1.Body{}
		if err := prototext.Unmarshal(fmt.Appendf(nil, format, `{texts {lang: "en" value: "`+name+`"}}`), body); err != nil {
			t.Fatal(err)
		}
		s.log.State(subject, op, body, "officer-1")
	}
	say("use/1", declaration.Publish, "data_use {name %s}", "Counts")
	say("dep/1", declaration.Publish, `deployment {name %s data_uses: "use/1"}`, "Plaza cameras")
	say("com/1", declaration.Publish, "commitment {text %s}", "We keep no video.")
	s.log.Declare(257, "officer-1")
	s.before = s.head()
	say("use/1", declaration.Amend, "data_use {name %s}", "Video")
	say("com/2", declaration.Publish, "commitment {text %s}", "We ask the council first.")
	s.sign(kind)
	return s
}

// sign makes a head that each witness signs a minute after the one before.
func (s *story) sign(kind string) {
	note := must(checkpoint.ParseNote(s.head(s.Witnesses()[0])))
	for _, witness := range s.Witnesses()[1:] {
		s.Now = s.Now.Add(time.Minute)
		note.Sigs = append(note.Sigs, must(checkpoint.ParseNote(s.head(witness))).Sigs[2:]...)
	}
	s.now = must(checkpoint.FormatNote(note))
	s.keys = map[string]string{"alliance": s.rootFile(), "lone": s.trustFile(), "outside": s.trustWith(s.policy())}[kind]
	if kind == "alliance" {
		s.by = s.authority()
	} else {
		s.trust = must(receipt.ParseTrust([]byte(s.keys)))
	}
}

func (s *story) receiptOf(i int) string {
	return s.file(uint64(i), string(s.log.FileOf(i)), s.now, s.by)
}

// serve makes pages of the log under any head, and serves the true receipts and entries beside them.
func (s *story) serve(head []byte) string {
	now := func() time.Time { return s.Now }
	x := index.Open(s.t.TempDir(), index.Options{Now: now})
	s.t.Cleanup(func() { _ = x.Close() })
	log, opts, node := index.Log{City: city, Trust: s.trust, Checkpoint: head, Source: s.log}, web.Options{City: city, Now: now}, city
	if s.by != nil {
		members := s.Roster
		log.Roster, opts.Root, node = members, members.Root, "kr-busan"
		opts.Roster = func() *roster.Roster { return members }
	}
	if err := x.Update(s.t.Context(), []index.Log{log}); err != nil {
		s.t.Fatal(err)
	}
	pages, files := web.New(x, opts), must(s.net.Open(s.Cities[node].Entry.GetHttp()))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var i int
		path := r.URL.Path[1:]
		switch _, err := fmt.Sscanf(path, "api/v1/receipts/"+city+"/%d.receipt", &i); {
		case err == nil:
			fmt.Fprint(w, s.receiptOf(i))
		case path == "root.json" || path == "trust.json":
			fmt.Fprint(w, s.keys)
		case strings.HasPrefix(path, "log/") || strings.HasPrefix(path, "mirror/"):
			file, _ := files.Get(r.Context(), path, 1<<24)
			_, _ = w.Write(file) //nolint:gosec // the test's own log
		default:
			pages.ServeHTTP(w, r)
		}
	}))
	s.t.Cleanup(server.Close)
	return server.URL
}

// wholeCase is a dossier, and what Go finds in it: a verdict, and the entries that decide it.
type wholeCase struct {
	Name, File, Answer, Time string
	Last                     []string // the records of a true one
}

func (s *story) dossier(name, want, about string, shown []int, forge func(*absence.Whole)) wholeCase {
	c := prooffile.Contents{Keys: s.keys, Whole: &absence.Whole{About: about, Entries: slices.Clone(s.log.Entries)}}
	var receipts []*receipt.Receipt
	for _, i := range shown {
		c.Receipts = append(c.Receipts, prooffile.Enclosed{Text: s.receiptOf(i)})
		receipts = append(receipts, must(receipt.Parse([]byte(s.receiptOf(i)))))
	}
	if forge != nil {
		forge(c.Whole)
	}
	alliance := s.Root
	if s.by == nil {
		alliance = nil
	}
	head := must(absence.HeadOf(receipts[0], alliance, s.trust))
	answer, named := "false", []absence.Entry{}
	switch found, err := head.VerifyWhole(c.Whole, receipts); {
	case err != nil:
	case len(found.LeftOut) > 0:
		named = slices.Concat(found.LeftOut, found.Open)
	case len(found.Open) > 0:
		answer, named = "untold", found.Open
	default:
		answer, named = "true", found.Last
	}
	var last []string
	for _, e := range named {
		if s := e.Statement; s != nil {
			last = append(last, fmt.Sprintf("%s v%d", s.Subject, s.Revision))
		}
		answer += fmt.Sprint(" ", e.Index)
	}
	if answer != want {
		s.t.Errorf("%s: Go finds %q, want %q", name, answer, want)
	}
	when := head.Witnessed
	if when.IsZero() {
		when = head.Time
	}
	return wholeCase{name, string(must(c.Format())), answer, when.Format(time.TimeOnly), last}
}

func wholeCases(t *testing.T) (all []wholeCase) {
	const records, commitments = absence.Records, absence.Commitments
	var s *story
	for _, kind := range []string{"lone", "outside", "alliance"} {
		s = newStory(t, kind)
		all = append(all, s.dossier(kind, "true 1 260", records, []int{1, 260, 0}, nil))
	}
	all = append(all,
		s.dossier("all commitments", "true 2 261", commitments, []int{1, 2, 261}, nil),
		s.dossier("amendment hidden", "false 260", records, []int{1, 0}, nil),
		s.dossier("data use hidden", "false 0 260", records, []int{1}, nil),
		s.dossier("commitment hidden", "false 2", commitments, []int{261}, nil),
		s.dossier("admitted", "untold 261", commitments, []int{2}, func(w *absence.Whole) { w.Admitted = []uint64{261} }),
		s.dossier("log cut short", "false", commitments, []int{2}, func(w *absence.Whole) { w.Entries = w.Entries[:261] }),
		s.dossier("log too long", "false", records, []int{2}, func(w *absence.Whole) { w.Entries = append(w.Entries, w.Entries[5]) }),
		s.dossier("entry replaced", "false", commitments, []int{2}, func(w *absence.Whole) { w.Entries[261] = w.Entries[5] }),
		s.dossier("another question", "false", "everything", []int{2}, nil))
	s.log.Erase(sha256.Sum256(s.log.FileOf(261)), proof.LeafHash(s.log.Entries[261]))
	s.sign("alliance")
	all = append(all,
		s.dossier("erased", "true 2 261", commitments, []int{2, 262}, nil),
		s.dossier("one erased, one hidden", "false 2", commitments, []int{262}, nil))
	s.anchor()
	s.log.Append([]byte("{\xff"))
	for _, payload := range []string{"statement.v2", "act.v1", "evidence.v1"} {
		s.log.Append([]byte(strings.Replace(string(s.log.Entries[2]), "statement.v1", payload, 1)))
	}
	s.sign("alliance")
	return append(all, s.dossier("other kinds of entry", "untold 264 265", records, []int{2}, nil))
}

// forkAfterADossier returns a dossier, a site of its time, and one whose registry has recorded a fork since.
func forkAfterADossier(t *testing.T) map[string]string {
	before, after := newStory(t, "alliance"), newStory(t, "alliance")
	c := prooffile.Contents{Keys: after.keys, Receipts: []prooffile.Enclosed{{Text: after.receiptOf(1)}}}
	file := string(must(c.Format()))
	after.Put(after.Cities[city].TwoRoots(t, 9))
	return map[string]string{"file": file, "before": before.serve(before.now), "after": after.serve(after.now)}
}

// sendersFiles returns a site, a dossier of its data use with and without the amendment, and one of a pilot with the same names.
func sendersFiles(t *testing.T) map[string]string {
	page := func(keys string, receipts ...string) string {
		c := prooffile.Contents{Keys: keys}
		for _, text := range receipts {
			c.Receipts = append(c.Receipts, prooffile.Enclosed{Text: text})
		}
		return string(must(c.Format()))
	}
	s, pilot := newStory(t, "alliance"), worldOf(t, alliancetest.NewPilot(t))
	return map[string]string{
		"site": s.serve(s.now), "keys": s.keys, "whole": page(s.keys, s.receiptOf(0), s.receiptOf(260)), "shortened": page(s.keys, s.receiptOf(0)),
		"forged": page(pilot.rootFile(), situations["final"](pilot)), "forgedKeys": pilot.rootFile(), "withoutUse": page(s.keys, s.receiptOf(1)),
	}
}

func TestI10ForgedLastWord(t *testing.T) { wholeCases(t) }

// TestI10LyingSiteIsCaught also holds the script against Go's answers.
func TestI10LyingSiteIsCaught(t *testing.T) {
	run := testenv.Browser(t)
	t.Parallel()
	sites := map[string]any{}
	for _, kind := range []string{"alliance", "lone"} {
		s := newStory(t, kind)
		spoilt := newStory(t, kind)
		spoilt.log.Append(spoilt.log.Entries[0])
		spoilt.log.State("com/2", declaration.Amend, must(declaration.PeekBody(spoilt.log.FileOf(2))), "officer-1", func(s *declaration.Statement) { s.City = "jp-minato" })
		spoilt.sign(kind)
		sites[kind] = map[string]any{"spoilt": spoilt.serve(spoilt.now), "honest": s.serve(s.now), "liar": s.serve(s.before), "now": s.Now.UnixMilli()}
	}
	run(t, "whole.js", map[string]any{"sites": sites, "city": city, "dossiers": wholeCases(t), "checker": string(verifier.Standalone()),
		"fork": forkAfterADossier(t), "sender": sendersFiles(t), "dir": t.TempDir()})
}
