package observatory

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Limits of one download, with all its pages. importer.MaxInput bounds their bytes.
const (
	maxPages        = 5000
	downloadTimeout = time.Hour
	pagePause       = 200 * time.Millisecond
	longestRest     = time.Minute
	maxRests        = 3 // before one page
)

var errTooSlow = errors.New("the pages take longer than the limit of one hour; ask the register for larger ones")

// Cache is what a web server said last.
type Cache struct {
	URL          string `json:"url,omitempty"`
	SHA256       string `json:"sha256,omitempty"`
	ETag         string `json:"etag,omitempty"`
	LastModified string `json:"last_modified,omitempty"`
	// Whole says that the reply was the whole register. Only then may the next request be
	// conditional, because a first page stays the same when a later one changes.
	Whole      bool      `json:"whole,omitempty"`
	RetryAfter time.Time `json:"retry_after,omitzero"`
}

// download fetches a register, with all its pages. It obeys robots.txt and Retry-After.
func (s *Store) download(ctx context.Context, source Source, o Observer, now time.Time) ([]byte, error) {
	if now.Before(s.Cache.RetryAfter) {
		return nil, fmt.Errorf("the server asked not to be read before %s", words.English().Time(s.Cache.RetryAfter))
	}
	address, err := url.Parse(source.From)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, downloadTimeout, errTooSlow)
	defer cancel()
	f := newFetcher(&fence{source: address.Host}, o, now)
	defer f.client.CloseIdleConnections()
	data, err := s.fetch(ctx, f, source, firstPage(address))
	if busy, ok := errors.AsType[*busyError](err); ok {
		s.Cache.RetryAfter = now.Add(busy.wait)
	}
	if err != nil {
		// A job's log may be public, and a user's name or a query may be a key.
		return nil, fmt.Errorf("reading %s://%s%s: %w", address.Scheme, address.Host, address.EscapedPath(), err)
	}
	return data, nil
}

// fetch returns all pages as one file, and notes what the server said of it.
func (s *Store) fetch(ctx context.Context, f *fetcher, source Source, address *url.URL) ([]byte, error) {
	first, err := f.get(ctx, address, s.conditions(source.From), importer.MaxInput)
	if err == nil && first.unchanged {
		if nextLink(first.header) == "" {
			return readFile(s.file(s.Cache.SHA256))
		}
		first, err = f.get(ctx, address, nil, importer.MaxInput)
	}
	if err != nil {
		return nil, err
	}
	all := &pages{options: source.tableOptions()}
	next, err := all.add(address, first)
	for err == nil && next != nil {
		if s.Progress != nil {
			s.Progress(all.rows, all.total)
		}
		var r *reply
		if r, err = s.laterPage(ctx, f, next, all); err != nil {
			return nil, fmt.Errorf("page %d: %w", all.count+1, err)
		}
		next, err = all.add(next, r)
	}
	if err != nil {
		return nil, fmt.Errorf("page %d: %w", all.count, err)
	}
	sum, err := s.Keep(all.data)
	whole := all.count == 1 && totalIn(first.header) == 0 // A total in the header can grow while the body stays.
	s.Cache = Cache{URL: source.From, SHA256: sum, Whole: whole, ETag: first.header.Get("ETag")}
	if !first.redirected { // The next redirect may lead to another file, which may well be older.
		s.Cache.LastModified = first.header.Get("Last-Modified")
	}
	return all.data, err
}

// laterPage pauses, and then reads a page. It waits for a server that asks for a short rest,
// because a register that allows few requests a minute could otherwise never be read to its end.
func (s *Store) laterPage(ctx context.Context, f *fetcher, address *url.URL, before *pages) (*reply, error) {
	if before.count == maxPages {
		return nil, fmt.Errorf("the register has more than the limit of %d pages; ask it for larger ones", maxPages)
	}
	wait := s.pause
	for rests := 0; ; rests++ {
		select {
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		case <-time.After(wait):
		}
		r, err := f.get(ctx, address, nil, importer.MaxInput-len(before.data)-1)
		busy, ok := errors.AsType[*busyError](err)
		if !ok || busy.wait <= 0 || busy.wait > longestRest || rests == maxRests {
			return r, err
		}
		wait = busy.wait
	}
}

// conditions returns the headers that let a server answer that nothing has changed.
func (s *Store) conditions(address string) http.Header {
	header := http.Header{}
	if !s.Cache.Whole || s.Cache.URL != address || !s.has(s.Cache.SHA256) {
		return header
	}
	if s.Cache.ETag != "" {
		header.Set("If-None-Match", s.Cache.ETag)
	}
	if s.Cache.LastModified != "" {
		header.Set("If-Modified-Since", s.Cache.LastModified)
	}
	return header
}
