package client_test

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/protojson"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// listFront is a web proxy that counts what a list asks for, and can spoil tiles and pages.
type listFront struct {
	tile func(answer *http.Response, hashes []byte) // may be nil
	page func([]*ledgerv1.Declaration)              // may be nil

	receipts, tiles atomic.Int32
}

func (f *listFront) start(t *testing.T, c *town) string {
	t.Helper()
	node, err := url.Parse(c.http)
	must(t, err)

	pass := httputil.NewSingleHostReverseProxy(node)
	pass.ModifyResponse = func(r *http.Response) error {
		data, err := io.ReadAll(r.Body)
		if err != nil {
			return err
		}

		switch path := r.Request.URL.Path; {
		case strings.HasPrefix(path, "/api/v1/receipts/"):
			f.receipts.Add(1)
		case strings.HasPrefix(path, "/log/tile/"):
			f.tiles.Add(1)
			if f.tile != nil {
				f.tile(r, data)
			}
		case path == "/api/v1/declarations" && f.page != nil:
			page := &ledgerv1.ListDeclarationsResponse{}
			if err := protojson.Unmarshal(data, page); err != nil {
				return err
			}
			f.page(page.GetDeclarations())
			data, err = protojson.Marshal(page)
		}

		r.Body = io.NopCloser(bytes.NewReader(data))
		r.Header.Del("Content-Length")
		return err
	}
	server := httptest.NewServer(pass)
	t.Cleanup(server.Close)
	return server.URL
}

// townWithPledges has published so many commitments. The second key has signed the last.
func townWithPledges(t *testing.T, n int) *town {
	t.Helper()
	c := startTown(t)
	var subs []draft.Submission
	for i := 1; i < n; i++ {
		subs = append(subs, seal(t, i, nil))
	}
	subs = append(subs, seal(t, n, nil, 2))

	_, err := dial(t, client.Options{Node: c.http, Trust: c.trust}).Publish(t.Context(), subs)
	must(t, err)
	return c
}

// listedReceipts returns the receipt file of each record that a list gives.
func listedReceipts(t *testing.T, opts client.Options) (files []string, err error) {
	t.Helper()
	err = dial(t, opts).List(t.Context(), "", true, func(rec *client.Record) error {
		if !rec.Trusted || rec.Body == nil {
			t.Errorf("%s: trusted %v, body %v", rec.Statement.Subject, rec.Trusted, rec.Body)
		}
		file, err := rec.Receipt().Format()
		files = append(files, string(file))
		return err
	})
	return files, err
}

func TestListProvesByTilesWhatReceiptsWould(t *testing.T) {
	const n, pages = 270, 3 // The entries fill more than one tile.
	c := townWithPledges(t, n)
	want, err := listedReceipts(t, client.Options{GRPC: c.grpc, Trust: c.trust})
	must(t, err)
	if len(want) != n {
		t.Fatalf("gRPC lists %d records, want %d", len(want), n)
	}

	for name, tc := range map[string]struct {
		front               *listFront
		receipts, mostTiles int32
	}{
		"a true node gives one receipt for a page": {&listFront{}, pages, 3},
		"wrong tiles prove nothing":                {&listFront{tile: func(_ *http.Response, hashes []byte) { clear(hashes) }}, n, 3},
		"a refused tile is the last one asked for": {&listFront{tile: func(r *http.Response, _ []byte) { r.StatusCode = http.StatusForbidden }}, n, 1},
		"another body is not taken":                {&listFront{page: func(p []*ledgerv1.Declaration) { p[5].Body = p[6].GetBody() }}, 2 * pages, 3},
		"a missing body is fetched":                {&listFront{page: func(p []*ledgerv1.Declaration) { p[5].Body = nil }}, 2 * pages, 3},
		"another entry is not taken": {&listFront{page: func(p []*ledgerv1.Declaration) {
			p[5].Envelope = p[6].GetEnvelope()
			p[5].Body = p[6].GetBody()
		}}, 2 * pages, 3},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := listedReceipts(t, client.Options{Node: tc.front.start(t, c), Trust: c.trust})
			must(t, err)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("the records differ from those of receipts (-want +got):\n%s", diff)
			}
			if receipts, tiles := tc.front.receipts.Load(), tc.front.tiles.Load(); receipts != tc.receipts || tiles > tc.mostTiles {
				t.Errorf("it asked for %d receipts and %d tiles, want %d and at most %d", receipts, tiles, tc.receipts, tc.mostTiles)
			}
		})
	}
}

func TestListByTilesRefusesWhatReceiptsWould(t *testing.T) {
	c := townWithPledges(t, 20)
	firstKeyAlone := *c.trust
	firstKeyAlone.Publishers = c.trust.Publishers[:1]
	swapped := &listFront{page: func(p []*ledgerv1.Declaration) { p[5].Subject = p[6].GetSubject() }}

	for name, opts := range map[string]client.Options{
		"a key that the trust file lacks": {Node: c.http, Trust: &firstKeyAlone},
		"another subject":                 {Node: swapped.start(t, c), Trust: c.trust},
	} {
		_, err := listedReceipts(t, opts)
		if _, ok := errors.AsType[*client.UnverifiedError](err); !ok {
			t.Errorf("%s: List = %v, want UnverifiedError", name, err)
		}
	}
}
