package observatory

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/cityproof/cityproof/internal/register/importer"
	"github.com/cityproof/cityproof/internal/register/words"
)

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

// download fetches a register. It obeys robots.txt and Retry-After.
func (s *Store) download(ctx context.Context, address string, o Observer, now time.Time) ([]byte, error) {
	if now.Before(s.Cache.RetryAfter) {
		return nil, fmt.Errorf("the server asked not to be read before %s", words.English().Time(s.Cache.RetryAfter))
	}
	first, err := url.Parse(address)
	if err != nil {
		return nil, err
	}
	f := newFetcher(&fence{source: first.Host}, o, now)
	defer f.client.CloseIdleConnections()
	data, err := s.fetch(ctx, f, first, address)
	if busy, ok := errors.AsType[*busyError](err); ok {
		s.Cache.RetryAfter = now.Add(busy.wait)
	}
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", first.Redacted(), err)
	}
	return data, nil
}

func (s *Store) fetch(ctx context.Context, f *fetcher, first *url.URL, address string) ([]byte, error) {
	r, err := f.get(ctx, first, s.conditions(address), importer.MaxInput)
	if err != nil {
		return nil, err
	}
	if r.unchanged {
		return readFile(s.file(s.Cache.SHA256))
	}
	sum, err := s.Keep(r.data)
	s.Cache = Cache{URL: address, SHA256: sum, Whole: true, ETag: r.header.Get("ETag")}
	if !r.redirected { // The next redirect may lead to another file, which may well be older.
		s.Cache.LastModified = r.header.Get("Last-Modified")
	}
	return r.data, err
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
