package client_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// front returns a client behind a web proxy, which serves the node below a path and names grpcAddr as
// its gRPC address. If post is not nil, it gets each POST with the handler that would pass it on.
func front(t *testing.T, c *town, grpcAddr string, post func(http.ResponseWriter, *http.Request, http.Handler)) *client.Client {
	t.Helper()
	node, err := url.Parse(c.http)
	must(t, err)
	pass := httputil.NewSingleHostReverseProxy(node)
	pass.ModifyResponse = func(r *http.Response) error {
		b, err := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(bytes.ReplaceAll(b, []byte(c.grpc), []byte(grpcAddr))))
		r.Header.Del("Content-Length")
		return err
	}
	server := httptest.NewServer(http.StripPrefix("/town", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if post != nil && r.Method == http.MethodPost {
			post(w, r, pass)
			return
		}
		pass.ServeHTTP(w, r)
	})))
	t.Cleanup(server.Close)
	return dial(t, client.Options{Node: server.URL + "/town", Trust: c.trust})
}

// story makes calls that succeed and calls that are refused, and returns what a caller learns of each.
func story(t *testing.T, cl *client.Client) (told []string) {
	t.Helper()
	tell := func(_ any, err error) {
		for errors.Unwrap(err) != nil {
			err = errors.Unwrap(err)
		}
		if stale, ok := errors.AsType[*client.StaleError](err); ok {
			clear(stale.Leaf[:]) // It depends on the second of signing.
		}
		told = append(told, fmt.Sprintf("%#v", err))
	}
	ctx := t.Context()
	broken := &draft.Draft{Operation: declaration.Publish, Body: pledge(4), Subject: declaration.Subject{Kind: declaration.Commitment, Number: 4}}
	broken.Body.GetCommitment().Negative.Term.Code = new("NoSuchTerm")
	for _, batch := range [][]draft.Submission{
		{seal(t, 1, nil)}, {seal(t, 2, nil), seal(t, 3, nil)}, {seal(t, 4, nil, 9)}, {seal(t, 4, nil, 9), seal(t, 5, nil)},
		{seal(t, 4, nil), seal(t, 1, &declaration.Head{Revision: 1, Leaf: [32]byte{1}})}, {sealed(t, broken, draft.Place{Log: origin, City: owner, Revision: 1})},
	} {
		tell(cl.Publish(ctx, batch))
	}
	file := make([]byte, declaration.MaxAttachment)
	for _, key := range []int{9, 1, 1} { // The first and the last are answered before the file has come.
		tell(cl.UploadAttachment(ctx, bytes.NewReader(file), uint32(len(file)), sha256.Sum256(file), officer(key)))
	}
	for _, name := range []string{"com/1", "besluit-2", "com/9", "a&kind=b c?#%+é"} {
		tell(cl.Newest(ctx, name, ""))
		tell(cl.History(ctx, name, declaration.Commitment))
	}
	tell(cl.Receipt(ctx, 0))
	tell(cl.Receipt(ctx, 1<<63))
	tell(nil, cl.List(ctx, "", true, func(r *client.Record) error { told = append(told, r.Statement.Subject.String()); return nil }))
	if _, err := cl.Newest(ctx, "com/x", ""); !client.IsMissing(err) {
		t.Errorf("Newest(com/x) at %s = %v, want that it is missing", cl, err)
	}
	return told
}

func TestEveryWayAnswersAsGRPCDoes(t *testing.T) {
	testenv.Variant(t)
	direct, closed := startTown(t), startTown(t)
	want := strings.Join(story(t, dial(t, client.Options{GRPC: direct.grpc, Trust: direct.trust})), "\n")
	for _, part := range []string{"StaleError", "RuleError", "NodeError", "com/3"} {
		if !strings.Contains(want, part) {
			t.Errorf("the story has no %s:\n%s", part, want)
		}
	}
	for name, cl := range map[string]*client.Client{
		"the web port alone":     front(t, startTown(t), "", nil),
		"a web port for readers": front(t, closed, closed.grpc, answering(http.StatusForbidden, "")),
	} {
		if got := strings.Join(story(t, cl), "\n"); got != want {
			t.Errorf("%s answers\n%s\nwant\n%s", name, got, want)
		}
	}
}

func answering(status int, body string) func(http.ResponseWriter, *http.Request, http.Handler) {
	return func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		w.Header().Set("Location", "/town"+r.URL.Path)
		http.Error(w, body, status)
	}
}

func TestProxyDoesNotSpeakForTheNode(t *testing.T) {
	c := startTown(t)
	for i, status := range []int{200, 302, 400, 401, 403, 404, 405, 413, 500} {
		batch := []draft.Submission{seal(t, i+1, nil)}
		_, err := front(t, c, "", answering(status, "<html>")).Publish(t.Context(), batch)
		want := client.Filter
		if status == http.StatusRequestEntityTooLarge {
			want = client.Size
		}
		if client.ObstacleOf(err) != want || errors.As(err, new(*client.NodeError)) {
			t.Errorf("status %d: Publish = %v, want an error that blames the proxy", status, err)
		}
		if out, err := front(t, c, c.grpc, answering(status, "<html>")).Publish(t.Context(), batch); err != nil || out.Placed[0].Repeat {
			t.Fatalf("status %d, and gRPC is open: Publish = %v, %v", status, out, err)
		}
	}
}

func TestWebPortIsAskedAgain(t *testing.T) {
	c := startTown(t)
	for i, fault := range []struct {
		name, grpcAddr string
		do             func(http.ResponseWriter, *http.Request, http.Handler)
	}{
		{"a standby", c.grpc, answering(http.StatusServiceUnavailable, "this node is a standby")},
		{"a rate limit", c.grpc, answering(http.StatusTooManyRequests, "")},
		{"a slow line", "", answering(http.StatusBadRequest, `{"code":3,"message":"read tcp: i/o timeout"}`)},
		{"a lost answer", "", func(_ http.ResponseWriter, r *http.Request, pass http.Handler) {
			pass.ServeHTTP(httptest.NewRecorder(), r)
			panic(http.ErrAbortHandler)
		}},
	} {
		var posts atomic.Int32
		out, err := front(t, c, fault.grpcAddr, func(w http.ResponseWriter, r *http.Request, pass http.Handler) {
			if posts.Add(1) == 1 {
				fault.do(w, r, pass)
				return
			}
			pass.ServeHTTP(w, r)
		}).Publish(t.Context(), []draft.Submission{seal(t, i+1, nil)})
		if err != nil || posts.Load() != 2 || out.Placed[0].Index != uint64(i) {
			t.Errorf("%s: Publish = %v, %v after %d requests, want entry %d after 2", fault.name, out, err, posts.Load(), i)
		}
	}
}
