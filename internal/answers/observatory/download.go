package observatory

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/temoto/robotstxt"

	"github.com/cityproof/cityproof/internal/register/words"
)

// Limits of fetching.
const (
	fetchTimeout = 10 * time.Minute
	maxRobots    = 500 << 10 // bytes, as in RFC 9309
	maxRetry     = 7 * 24 * time.Hour
	maxRedirects = 5
)

// Cache is what a web server said last.
type Cache struct {
	URL          string    `json:"url,omitempty"`
	SHA256       string    `json:"sha256,omitempty"`
	ETag         string    `json:"etag,omitempty"`
	LastModified string    `json:"last_modified,omitempty"`
	RetryAfter   time.Time `json:"retry_after,omitzero"`
}

func (o Observer) userAgent() string { return fmt.Sprintf("cityproof (%s; %s)", o.Name, o.Contact) }

// download fetches a file with a conditional request. It obeys robots.txt and Retry-After.
func (s *Store) download(ctx context.Context, address string, o Observer, now time.Time) ([]byte, error) {
	if now.Before(s.Cache.RetryAfter) {
		return nil, fmt.Errorf("the server asked not to be read before %s", words.English().Time(s.Cache.RetryAfter))
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("User-Agent", o.userAgent())
	if err := s.checkRobots(req, now); err != nil {
		return nil, err
	}
	cached, err := readFile(s.file(s.Cache.SHA256))
	have := err == nil && s.Cache.URL == address
	for name, value := range map[string]string{"If-None-Match": s.Cache.ETag, "If-Modified-Since": s.Cache.LastModified} {
		if have && value != "" {
			req.Header.Set(name, value)
		}
	}
	resp, err := s.send(req, now)
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }() // only read
	if have && resp.StatusCode == http.StatusNotModified {
		return cached, nil
	}
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s answers with status %d", address, resp.StatusCode)
	}
	data, err := readAll(resp.Body)
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", address, err)
	}
	sum, err := s.Keep(data)
	s.Cache = Cache{URL: address, SHA256: sum, ETag: resp.Header.Get("ETag"), LastModified: resp.Header.Get("Last-Modified")}
	return data, err
}

// checkRobots returns an error unless the server's robots.txt allows req.
func (s *Store) checkRobots(req *http.Request, now time.Time) error {
	ask := req.Clone(req.Context())
	ask.URL = req.URL.ResolveReference(&url.URL{Path: "/robots.txt"})
	resp, err := s.send(ask, now)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }() // only read
	text, err := io.ReadAll(io.LimitReader(resp.Body, maxRobots))
	if err != nil {
		return fmt.Errorf("reading %s: %w", ask.URL, err)
	}
	robots, err := robotstxt.FromStatusAndBytes(resp.StatusCode, text)
	if err != nil {
		return fmt.Errorf("reading %s: %w", ask.URL, err)
	}
	if !robots.TestAgent(req.URL.RequestURI(), "cityproof") {
		return fmt.Errorf("%s does not allow reading %s", ask.URL, req.URL.Path)
	}
	return nil
}

// send makes a request, and notes when a busy server wants to be asked again. It follows
// redirects only within the server: what is read gets published, so a register must not be able
// to point at the observer's own network.
func (s *Store) send(req *http.Request, now time.Time) (*http.Response, error) {
	c := http.Client{CheckRedirect: func(next *http.Request, via []*http.Request) error {
		if next.URL.Host != req.URL.Host || next.URL.Scheme != req.URL.Scheme || len(via) > maxRedirects {
			return errors.New("the server redirects here; if you trust this address, add it as the source")
		}
		return nil
	}}
	resp, err := c.Do(req)
	if err != nil || resp.StatusCode != http.StatusTooManyRequests && resp.StatusCode != http.StatusServiceUnavailable {
		return resp, err
	}
	_ = resp.Body.Close() // not read
	var wait time.Duration
	if seconds, err := strconv.ParseInt(resp.Header.Get("Retry-After"), 10, 32); err == nil {
		wait = time.Duration(seconds) * time.Second
	} else if t, err := http.ParseTime(resp.Header.Get("Retry-After")); err == nil {
		wait = t.Sub(now)
	}
	s.Cache.RetryAfter = now.Add(min(wait, maxRetry))
	return nil, fmt.Errorf("%s is busy (status %d)", req.URL.Host, resp.StatusCode)
}
