package gate

import (
	"slices"
	"sync"
	"time"
)

// A person gets so many mails, and so many wrong passphrases, in a window. An office shares its network.
const (
	window        = 15 * time.Minute
	maxTries      = 5
	maxPerNetwork = 100
)

// recent drops the times that are out of the window.
func recent(times []time.Time, now time.Time) []time.Time {
	return slices.DeleteFunc(times, func(t time.Time) bool { return now.Sub(t).Abs() >= window })
}

// limits counts attempts.
type limits struct {
	now func() time.Time

	mu    sync.Mutex // guards tries
	tries map[string][]time.Time
}

// allow counts an attempt, unless its key has had the most in the window.
func (l *limits) allow(key string, most int) bool {
	const maxKeys = 50_000
	l.mu.Lock()
	defer l.mu.Unlock()
	for other := range l.tries { // It forgets any key, because a full table must not shut everybody out.
		if len(l.tries) < maxKeys {
			break
		}
		delete(l.tries, other)
	}
	key = hashOf(key)
	if l.tries[key] = recent(l.tries[key], l.now()); len(l.tries[key]) >= most {
		return false
	}
	l.tries[key] = append(l.tries[key], l.now())
	return true
}
