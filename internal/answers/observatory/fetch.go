package observatory

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"
)

// Limits of one request.
const (
	fetchTimeout = 10 * time.Minute
	maxRetry     = 7 * 24 * time.Hour
	maxRedirects = 10
)

func (o Observer) userAgent() string {
	return fmt.Sprintf("%s (%s; %s)", productToken, o.Name, o.Contact)
}

// fetcher makes the requests of one download.
//
// The target of a redirect may be a signed address, which is a password until it expires. Errors
// are stored in state.json, so they name only the host of such a target.
type fetcher struct {
	client http.Client
	agent  string
	now    time.Time
	robots map[string]robots // by scheme and host
}

func newFetcher(f *fence, o Observer, now time.Time) *fetcher {
	return &fetcher{
		client: http.Client{
			Transport:     f.transport(),
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
			Timeout:       fetchTimeout,
		},
		agent:  o.userAgent(),
		now:    now,
		robots: map[string]robots{},
	}
}

// reply is a server's answer with status 200 or 304.
type reply struct {
	data       []byte
	header     http.Header
	address    *url.URL // after redirects; relative links start from here
	unchanged  bool
	redirected bool
}

// busyError says that a server wants to be asked later.
type busyError struct {
	host   string
	status int
	wait   time.Duration
}

func (e *busyError) Error() string { return fmt.Sprintf("%s is busy (status %d)", e.host, e.status) }

var errRedirects = fmt.Errorf("it redirects more than %d times", maxRedirects)

// get reads an address, of which at most room bytes are taken. robots.txt must allow it, and the
// target of each redirect too.
func (f *fetcher) get(ctx context.Context, address *url.URL, header http.Header, room int) (*reply, error) {
	resp, err := f.follow(ctx, address, header, func(next *url.URL) error {
		if address.Scheme == "https" && next.Scheme != "https" {
			return fmt.Errorf("it redirects to %s without https; if you trust that address, add it as the source", next.Host)
		}
		rules, err := f.robotsOf(ctx, next)
		if err == nil && !rules.allows(next) {
			what := "the address to which it redirects"
			if next == address {
				what = address.Path
			}
			err = fmt.Errorf("%s://%s/%w %s", next.Scheme, next.Host, ErrRobots, what)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }() // only read
	r := &reply{header: resp.Header, address: resp.Request.URL}
	r.redirected = r.address.String() != address.String()
	switch {
	case resp.StatusCode == http.StatusNotModified && len(header) > 0:
		r.unchanged = true
	case resp.StatusCode != http.StatusOK:
		err = fmt.Errorf("the server answers with status %d", resp.StatusCode)
	default:
		r.data, err = readAtMost(resp.Body, resp.ContentLength, room)
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = fmt.Errorf("the download breaks off after %d bytes: %w", len(r.data), err)
	}
	return r, err
}

// robotsOf returns the rules of an address's server. It asks each server once.
func (f *fetcher) robotsOf(ctx context.Context, address *url.URL) (robots, error) {
	file := &url.URL{Scheme: address.Scheme, User: address.User, Host: address.Host, Path: "/robots.txt"}
	name := file.Scheme + "://" + file.Host + file.Path
	rules, known := f.robots[name]
	if known {
		return rules, nil
	}
	rules, err := f.readRobots(ctx, file)
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", name, err)
	}
	f.robots[name] = rules
	return rules, nil
}

// readRobots follows RFC 9309, section 2.3.1: a file that is not there allows everything, and a
// server that fails allows nothing.
func (f *fetcher) readRobots(ctx context.Context, file *url.URL) (robots, error) {
	resp, err := f.follow(ctx, file, nil, func(*url.URL) error { return nil })
	if errors.Is(err, errRedirects) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }() // only read
	switch {
	case resp.StatusCode >= http.StatusInternalServerError:
		return nil, fmt.Errorf("the server answers with status %d, which does not allow reading anything until it is mended", resp.StatusCode)
	case resp.StatusCode >= http.StatusMultipleChoices:
		return nil, nil
	}
	text, err := io.ReadAll(io.LimitReader(resp.Body, maxRobots+1))
	return parseRobots(text), err
}

// follow requests an address and the targets of its redirects. It calls may before each request.
func (f *fetcher) follow(ctx context.Context, address *url.URL, header http.Header, may func(*url.URL) error) (*http.Response, error) {
	redirects := []int{http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther,
		http.StatusTemporaryRedirect, http.StatusPermanentRedirect}
	for range maxRedirects + 1 {
		if err := may(address); err != nil {
			return nil, err
		}
		resp, err := f.send(ctx, address, header)
		if err != nil || !slices.Contains(redirects, resp.StatusCode) {
			return resp, err
		}
		_ = resp.Body.Close() // not read
		if address, err = resp.Location(); err != nil {
			return nil, errors.New("the server redirects, and names no valid address")
		}
	}
	return nil, errRedirects
}

// send makes one request.
func (f *fetcher) send(ctx context.Context, address *url.URL, header http.Header) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
	if err != nil {
		return nil, fmt.Errorf("an address at %s is not valid", address.Host)
	}
	maps.Copy(req.Header, header)
	req.Header.Set("User-Agent", f.agent)
	resp, err := f.client.Do(req)
	if whole, ok := errors.AsType[*url.Error](err); ok {
		err = whole.Err // without the address
	}
	if err != nil {
		return nil, fmt.Errorf("asking %s: %w", address.Host, err)
	}
	if resp.StatusCode != http.StatusTooManyRequests && resp.StatusCode != http.StatusServiceUnavailable {
		return resp, nil
	}
	_ = resp.Body.Close() // not read
	busy := &busyError{host: address.Host, status: resp.StatusCode}
	if seconds, err := strconv.ParseInt(resp.Header.Get("Retry-After"), 10, 32); err == nil {
		busy.wait = time.Duration(seconds) * time.Second
	} else if t, err := http.ParseTime(resp.Header.Get("Retry-After")); err == nil {
		busy.wait = t.Sub(f.now)
	}
	busy.wait = min(busy.wait, maxRetry)
	return nil, busy
}
