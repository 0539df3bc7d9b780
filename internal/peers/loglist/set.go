package loglist

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Limits of all listed logs together.
const (
	// MaxLogs is how many logs are taken over.
	MaxLogs = 4000
	// PerSecond is how many cosignatures they get, on average and at once.
	PerSecond = 10
)

const (
	// maxBurst is the most cosignatures that one log can save up.
	maxBurst = 100

	readEvery   = 24 * time.Hour
	retryAfter  = time.Hour
	readTimeout = time.Minute
)

// Options of Open.
type Options struct {
	// File keeps the logs that were taken over.
	File string
	// URLs are the lists.
	URLs []string
	// Reserved reports whether no list may speak for an origin. Required.
	Reserved  func(origin string) bool
	Transport http.RoundTripper
	Logger    *slog.Logger
}

// Set holds the logs that were taken over. It is safe for concurrent use.
type Set struct {
	opts    Options
	entries []Entry // as in the file; only Open and Run use them

	mu   sync.Mutex // guards logs and all limiters
	logs map[string]*listed
	all  *rate.Limiter
}

// listed is a log that was taken over.
type listed struct {
	key   *checkpoint.Verifier
	limit *rate.Limiter
}

// Open reads the logs that were taken over before. It reads no list.
func Open(opts Options) (*Set, error) {
	opts.Logger = cmp.Or(opts.Logger, slog.New(slog.DiscardHandler))
	s := &Set{opts: opts, logs: map[string]*listed{}, all: rate.NewLimiter(PerSecond, PerSecond)}
	b, err := os.ReadFile(opts.File)
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the listed logs: %w", err)
	}
	entries, unusable, err := Parse(b)
	if err == nil && unusable > 0 { // A list could give such a log another key.
		err = fmt.Errorf("%d of its logs are damaged", unusable)
	}
	if err == nil {
		err = s.add(entries)
	}
	if err != nil {
		return nil, fmt.Errorf("reading the listed logs in %s: %w", opts.File, err)
	}
	return s, nil
}

func (s *Set) add(entries []Entry) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, e := range entries {
		key, err := checkpoint.NewVerifier(e.Key)
		if err != nil {
			return err
		}
		s.entries = append(s.entries, e)
		s.logs[e.Key.Name] = &listed{key, rate.NewLimiter(rate.Limit(e.PerDay)/maxPerDay, min(e.PerDay, maxBurst))}
	}
	return nil
}

// Len returns how many logs were taken over.
func (s *Set) Len() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.logs)
}

func (s *Set) find(origin string) *listed {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.logs[origin]
}

// Log implements witness.Logs. An origin that was reserved after it was taken over is not found.
func (s *Set) Log(origin string) (witness.Log, bool) {
	l := s.find(origin)
	if l == nil || s.opts.Reserved(origin) {
		return witness.Log{}, false
	}
	return witness.Log{
		Keys:  [][]*checkpoint.Verifier{{l.key}},
		Limit: func(now time.Time, grown bool) time.Duration { return s.take(l, now, grown) },
	}, true
}

// take implements witness.Log.Limit. Anybody can show a log's last head again, so that uses none of the log's own rate,
// and leaves half of the common burst to new heads.
func (s *Set) take(l *listed, now time.Time, grown bool) (wait time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	until := func(limit *rate.Limiter, tokens float64) time.Duration {
		return time.Duration((tokens - limit.TokensAt(now)) / float64(limit.Limit()) * float64(time.Second))
	}
	if wait = until(s.all, PerSecond/2+1); grown {
		wait = max(until(s.all, 1), until(l.limit, 1))
	}
	if wait > 0 {
		return wait
	}
	s.all.ReserveN(now, 1)
	if grown {
		l.limit.ReserveN(now, 1)
	}
	return 0
}

// Run reads the lists now and then daily, until ctx ends. After an error it tries again in an hour.
func (s *Set) Run(ctx context.Context) {
	for {
		next := readEvery
		for _, url := range s.opts.URLs {
			if err := s.read(ctx, url); err != nil && ctx.Err() == nil {
				s.opts.Logger.Warn("a list of logs can't be read", slog.String("list", url), slog.Any("err", err))
				next = retryAfter
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(next):
		}
	}
}

// read takes over the new logs of one list. They are on the disk before they are served.
func (s *Set) read(ctx context.Context, url string) error {
	b, err := s.fetch(ctx, url)
	if err != nil {
		return err
	}
	entries, unusable, err := Parse(b)
	if err != nil {
		return err
	}
	var fresh []Entry
	var refused, beyond int
	seen, room := map[string]bool{}, MaxSize-len(Format(s.entries))
	for _, e := range entries {
		origin := e.Key.Name
		switch known := s.find(origin); {
		case known != nil && known.key.Key().Equal(e.Key):
		case known != nil || seen[origin] || s.opts.Reserved(origin):
			refused++
		case len(s.entries)+len(fresh) >= MaxLogs || len(e.format()) > room:
			beyond++
		default:
			fresh, seen[origin] = append(fresh, e), true
			room -= len(e.format())
		}
	}
	if len(fresh) > 0 {
		if err := durable.WriteFile(s.opts.File, Format(slices.Concat(s.entries, fresh)), 0o600); err != nil {
			return err
		}
		if err := s.add(fresh); err != nil {
			return err
		}
	}
	s.opts.Logger.Info("a list of logs was read", slog.String("list", url), slog.Int("new", len(fresh)),
		slog.Int("unusable", unusable), slog.Int("origin_taken", refused), slog.Int("over_limit", beyond))
	return nil
}

func (s *Set) fetch(ctx context.Context, url string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	resp, err := cmp.Or(s.opts.Transport, http.DefaultTransport).RoundTrip(req) // It follows no redirect.
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("status %d", resp.StatusCode)
	}
	return io.ReadAll(io.LimitReader(resp.Body, MaxSize+1))
}
