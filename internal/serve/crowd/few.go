package crowd

import (
	"net/http"
	"net/netip"
	"sync"
)

// AtMost answers 429 to a network that already has n requests under way. It keeps one client from taking all places of a
// handler whose answers take long.
func AtMost(n int, next http.Handler) http.Handler {
	var mu sync.Mutex // guards running
	running := map[netip.Prefix]int{}
	count := func(from netip.Prefix, delta int) int {
		mu.Lock()
		defer mu.Unlock()
		if running[from] += delta; running[from] == 0 {
			delete(running, from)
		}
		return running[from]
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		from := Network(r.RemoteAddr)
		defer count(from, -1)
		if count(from, 1) > n {
			w.Header().Set("Retry-After", "60")
			http.Error(w, "Too many of these requests from your network are under way. Try again in a minute.", http.StatusTooManyRequests)
			return
		}
		next.ServeHTTP(w, r)
	})
}
