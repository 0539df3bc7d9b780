package client_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"weak"

	"github.com/google/go-cmp/cmp"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// logFront is a web proxy that counts requests, and can change the answers below a path.
type logFront struct {
	path     string
	change   func(answer *http.Response, content []byte) []byte
	requests atomic.Int32
}

func (f *logFront) start(t *testing.T, c *town) string {
	t.Helper()
	node, err := url.Parse(c.http)
	must(t, err)
	server := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			f.requests.Add(1)
			r.SetURL(node)
			r.Out.Header.Del("Accept-Encoding")
		},
		ModifyResponse: func(r *http.Response) error {
			if f.change == nil || !strings.HasPrefix(r.Request.URL.Path, f.path) {
				return nil
			}
			content, err := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(f.change(r, content)))
			r.Header.Del("Content-Length")
			return err
		},
	})
	t.Cleanup(server.Close)
	return server.URL
}

func publishEach(t *testing.T, c *town, subs ...draft.Submission) (last *client.Record) {
	t.Helper()
	node := dial(t, client.Options{Node: c.http, Trust: c.trust})
	for _, sub := range subs {
		out, err := node.Publish(t.Context(), []draft.Submission{sub})
		must(t, err)
		last = out.Placed[0].Record
	}
	return last
}

func headOf(sub draft.Submission, revision uint32) *declaration.Head {
	return &declaration.Head{Revision: revision, Leaf: proof.LeafHash(sub.Envelope)}
}

func sealErasure(t *testing.T, n uint32, of *client.Record, keys ...int) draft.Submission {
	d := &draft.Draft{Operation: declaration.Publish, Subject: declaration.Subject{Kind: declaration.Notice, Number: n}, Body: erasure(of.Leaf)}
	return sealed(t, d, draft.Place{Log: origin, City: owner, Revision: 1}, keys...)
}

// answersOf asks all questions about the first commitments, and tells the answers in lines.
func answersOf(t *testing.T, log client.Records) (lines []string) {
	ctx := t.Context()
	tell := func(question string, err error, records ...*client.Record) {
		line := fmt.Sprint(question, ": ", err != nil, client.IsMissing(err), errors.Is(err, declaration.ErrUnknownKey))
		for _, r := range records {
			if err == nil {
				line += fmt.Sprintf(" %d %s %t %t", r.Index, r.Raw, r.Trusted, r.ErasedBy != nil)
			}
		}
		lines = append(lines, line)
	}
	list := func(question string, ask func(each func(*client.Record) error) error) {
		var all []*client.Record
		err := ask(func(r *client.Record) error { all = append(all, r); return nil })
		slices.SortFunc(all, func(a, b *client.Record) int { return int(a.Index) - int(b.Index) })
		tell(question, err, all...)
	}

	for _, subject := range []string{"com/1", "com/2", "com/3", "com/4", "com/5", "com/9", "besluit-1"} {
		for revision := range uint32(4) {
			rec, err := log.Link(ctx, subject, revision)
			tell(fmt.Sprint("Link ", subject, " ", revision), err, rec)
		}
		rec, err := log.Newest(ctx, subject, "")
		tell("Newest "+subject, err, rec)
		all, err := log.History(ctx, subject, "")
		tell("History "+subject, err, all...)
	}
	list("List", func(each func(*client.Record) error) error { return log.List(ctx, "", true, each) })
	list("List what stands", func(each func(*client.Record) error) error { return log.List(ctx, declaration.Commitment, false, each) })
	list("Withdrawn", func(each func(*client.Record) error) error { return log.Withdrawn(ctx, declaration.Commitment, each) })
	list("Erasures", func(each func(*client.Record) error) error { return log.Erasures(ctx, each) })
	names, err := log.Nicknames(ctx, declaration.Commitment)
	tell(fmt.Sprint("Nicknames ", names), err)
	return lines
}

func TestReplicaAnswersAsTheNodeDoes(t *testing.T) {
	c := startTown(t)
	first, second, third := seal(t, 1, nil), seal(t, 2, nil), seal(t, 3, nil)
	withdrawal := &draft.Draft{Operation: declaration.Withdraw, Subject: declaration.Subject{Kind: declaration.Commitment, Number: 2}, Body: pledge(2)}
	withdrawal.Body.Reason = &pb.LocalizedText{Texts: []*pb.Text{{Lang: new("nl"), Value: new("niet meer")}}}
	gone := publishEach(t, c, first)
	goneNewest := publishEach(t, c, second, third, seal(t, 4, nil))
	publishEach(t, c, seal(t, 1, headOf(first, 1)), sealErasure(t, 1, gone), sealErasure(t, 2, goneNewest),
		sealed(t, withdrawal, draft.Place{Log: origin, City: owner, Revision: 2, Previous: headOf(second, 1).Leaf}),
		seal(t, 3, headOf(third, 1), 2), seal(t, 5, nil, 2))

	ended, unlisted := *c.trust, *c.trust
	ended.Publishers = slices.Clone(ended.Publishers)
	ended.Publishers[1].ToSize = new(uint64(1))
	unlisted.Publishers = unlisted.Publishers[:1]
	noBundles := &logFront{path: "/log/bodies/bundle/", change: func(r *http.Response, _ []byte) []byte { r.StatusCode = http.StatusNotFound; return nil }}
	otherBodies := &logFront{path: "/log/bodies/bundle/", change: func(_ *http.Response, b []byte) []byte {
		return bytes.ReplaceAll(b, []byte("Besluit"), []byte("Beschik"))
	}}

	var shared client.Replica // Other keys must not find it judged by the last ones.
	for _, tc := range []struct {
		name string
		opts client.Options
		in   *client.Replica
	}{
		{"all keys count", client.Options{Node: c.http, Trust: c.trust}, &shared},
		{"a key has ended", client.Options{Node: c.http, Trust: &ended}, &shared},
		{"a key is not listed", client.Options{Node: c.http, Trust: &unlisted}, &shared},
		{"nothing is trusted", client.Options{Node: c.http}, &shared},
		{"no bundle of bodies is served", client.Options{Node: noBundles.start(t, c), Trust: c.trust}, &client.Replica{}},
		{"a bundle has other bodies", client.Options{Node: otherBodies.start(t, c), Trust: c.trust}, &client.Replica{}},
	} {
		node := dial(t, tc.opts)
		node.KeepIn(tc.in)
		log, err := node.ReadAll(t.Context(), nil)
		must(t, err)
		if diff := cmp.Diff(answersOf(t, node), answersOf(t, log)); diff != "" {
			t.Errorf("%s: the answers differ (-node +replica):\n%s", tc.name, diff)
		}
	}
}

func TestReplicaReadsOnlyWhatIsNewAndDropsWhatIsErased(t *testing.T) {
	const n = 270 // The entries fill more than one bundle.
	c, front, replica := townWithPledges(t, n), &logFront{}, &client.Replica{}
	node := dial(t, client.Options{Node: front.start(t, c), Trust: c.trust})
	node.KeepIn(replica)
	read := func(want int32) *client.Record {
		t.Helper()
		front.requests.Store(0)
		log, err := node.ReadAll(t.Context(), nil)
		must(t, err)
		rec, err := log.Newest(t.Context(), "com/7", "")
		must(t, err)
		if got := front.requests.Load(); got != want {
			t.Errorf("reading takes %d requests, want %d", got, want)
		}
		return rec
	}

	read(5)
	rec := read(1)
	body, raw := weak.Make(rec.Body), weak.Make(&rec.Raw[0])
	publishEach(t, c, sealErasure(t, 1, rec))
	if rec = read(3); rec.Body != nil || rec.ErasedBy == nil || replica.Drops() != 1 {
		t.Errorf("after its notice the record is %+v, with %d drops", rec, replica.Drops())
	}
	if runtime.GC(); body.Value() != nil || raw.Value() != nil {
		t.Error("the erased text is still in memory")
	}
	runtime.KeepAlive(node)
}

func TestReplicaKeepsNoEntryThatTheHeadLacks(t *testing.T) {
	c := startTown(t)
	publishEach(t, c, seal(t, 1, nil), seal(t, 2, nil))
	front := &logFront{path: "/log/tile/entries/", change: func(_ *http.Response, b []byte) []byte {
		return bytes.Replace(b, []byte("payloadType"), []byte("payloadTyp_"), 1) // That would hide the first record.
	}}

	replica := &client.Replica{}
	node := dial(t, client.Options{Node: front.start(t, c), Trust: c.trust})
	node.KeepIn(replica)
	if _, err := node.ReadAll(t.Context(), nil); !errors.As(err, new(*client.UnverifiedError)) || replica.Head().Size != 0 {
		t.Errorf("ReadAll = %v with %d entries kept, want UnverifiedError and none", err, replica.Head().Size)
	}
}

func TestReplicaBeginsAnewIfTheLogIsAnother(t *testing.T) {
	replica := &client.Replica{}
	for _, keys := range [][]int{{1, 1}, {2, 2, 2}, {2, 1, 1}, {1}} { // larger, as large, and smaller than the one before
		c := startTown(t)
		for i, key := range keys {
			publishEach(t, c, seal(t, i+1, nil, key))
		}
		node := dial(t, client.Options{Node: c.http, Trust: c.trust})
		node.KeepIn(replica)
		log, err := node.ReadAll(t.Context(), nil)
		must(t, err)

		rec, err := log.Newest(t.Context(), "com/1", "")
		must(t, err)
		want, err := node.Newest(t.Context(), "com/1", "")
		must(t, err)
		if rec.Hash != want.Hash || replica.Head() != want.Head {
			t.Errorf("signed by %v: the replica is at %v, want %v", keys, replica.Head(), want.Head)
		}
	}
}

func TestReplicaKeepsWhatItHasProvenOfALongLog(t *testing.T) {
	testenv.Long(t)
	const round, n = 8192, 8200
	c, replica := townWithPledges(t, n), &client.Replica{}
	var isBroken atomic.Bool
	front := &logFront{path: "/log/tile/entries/032", change: func(r *http.Response, b []byte) []byte {
		if isBroken.Load() {
			r.StatusCode = http.StatusForbidden
		}
		return b
	}}
	node := dial(t, client.Options{Node: front.start(t, c), Trust: c.trust})
	node.KeepIn(replica)

	isBroken.Store(true)
	if _, err := node.ReadAll(t.Context(), nil); err == nil || replica.Head().Size != round {
		t.Errorf("ReadAll = %v with %d entries kept, want an error and %d", err, replica.Head().Size, round)
	}
	isBroken.Store(false)
	front.requests.Store(0)
	if _, err := node.ReadAll(t.Context(), nil); err != nil || replica.Head().Size != n || front.requests.Load() != 3 {
		t.Errorf("ReadAll = %v with %d entries after %d requests, want %d after 3", err, replica.Head().Size, front.requests.Load(), n)
	}
}
