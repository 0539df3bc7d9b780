package manners

import (
	"net/http"
	"slices"
	"strings"
)

// RestartedHeader marks the first part of a list, where it is given in place of a later one.
const RestartedHeader = "Cityproof-List-Restarted"

const (
	allowOrigin   = "Access-Control-Allow-Origin"
	exposeHeaders = "Access-Control-Expose-Headers"

	// exposed are the headers of an answer that a browser would otherwise hide from a script.
	exposed = "Accept-Ranges, Allow, Content-Disposition, Content-Range, ETag, Link, Retry-After, " + UnknownHeader + ", " + RestartedHeader

	// askable are the headers that a script may add to a request. Content-Type is not among them,
	// because a browser would remember that permission, and then use it for a POST.
	askable = "Accept, Accept-Language, Cache-Control, If-Match, If-Modified-Since, If-None-Match, If-Range, Pragma, Range, X-Requested-With"
)

// Methods is implemented by a handler that takes all requests below a path, and tells them apart
// itself.
type Methods interface {
	// Takes reports whether the request's address takes the request's method, which is GET or POST.
	Takes(r *http.Request) bool
}

// WithMethods returns h with takes as its implementation of [Methods].
func WithMethods(h http.Handler, takes func(*http.Request) bool) http.Handler {
	return withMethods{h, takes}
}

type withMethods struct {
	http.Handler
	takes func(*http.Request) bool
}

func (h withMethods) Takes(r *http.Request) bool { return h.takes(r) }

// Handler serves the routes of mux with the manners that the package describes. Like a mux, it sets
// the Pattern of the request.
func Handler(mux *http.ServeMux) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Content-Type-Options", "nosniff")
		allowed := methods(mux, r)
		switch {
		case r.Method == http.MethodOptions:
			serveOptions(w, r, allowed)
		case allowed != nil && !slices.Contains(allowed, r.Method):
			if !slices.Contains(allowed, http.MethodPost) {
				open(w)
			}
			w.Header().Set("Allow", strings.Join(allowed, ", "))
			http.Error(w, "this address takes only "+w.Header().Get("Allow"), http.StatusMethodNotAllowed)
		case r.Method == http.MethodHead:
			open(w)
			serveHead(mux, w, r)
		case r.Method == http.MethodGet:
			open(w)
			mux.ServeHTTP(w, r)
		default:
			mux.ServeHTTP(w, r)
		}
	})
}

// methods returns the methods that the request's address takes, or nil if no route claims it. It
// stops at GET for a request that only reads, as nearly all do.
func methods(mux *http.ServeMux, r *http.Request) (allowed []string) {
	if claims(mux, r, http.MethodGet) {
		allowed = []string{http.MethodGet, http.MethodHead}
	}
	if !slices.Contains(allowed, r.Method) && claims(mux, r, http.MethodPost) {
		allowed = append(allowed, http.MethodPost)
	}
	return allowed
}

func claims(mux *http.ServeMux, r *http.Request, method string) bool {
	r = withMethod(r, method)
	h, pattern := mux.Handler(r)
	if m, ok := h.(Methods); ok {
		return m.Takes(r)
	}
	return strings.HasPrefix(pattern, method+" ")
}

func withMethod(r *http.Request, method string) *http.Request {
	other := *r
	other.Method = method
	return &other
}

// serveHead passes the request on as a GET, and the server leaves the body out. A route that was
// added for GET sees the HEAD, as usual with a mux, so that a large download can spare its work.
func serveHead(mux *http.ServeMux, w http.ResponseWriter, r *http.Request) {
	_, r.Pattern = mux.Handler(r)
	if !strings.HasPrefix(r.Pattern, "GET ") {
		r = withMethod(r, http.MethodGet)
	}
	mux.ServeHTTP(w, r)
}

// serveOptions answers OPTIONS. Browsers need no permission for the method POST, only for its
// headers, so they must get no permission at all when they ask about one.
func serveOptions(w http.ResponseWriter, r *http.Request, allowed []string) {
	if allowed != nil {
		w.Header().Set("Allow", strings.Join(allowed, ", "))
	}
	var passes bool
	switch r.Header.Get("Access-Control-Request-Method") {
	case http.MethodGet, http.MethodHead:
		passes = allowed == nil || slices.Contains(allowed, http.MethodGet) // A script may read a 404 too.
	case "":
		passes = !slices.Contains(allowed, http.MethodPost)
	}
	if passes {
		open(w)
		w.Header().Set("Access-Control-Allow-Methods", "GET, HEAD")
		w.Header().Set("Access-Control-Allow-Headers", askable)
		w.Header().Set("Access-Control-Max-Age", "86400")
	}
	w.WriteHeader(http.StatusNoContent)
}

// open does not look at the header Origin, so a shared cache needs only one copy of an answer.
func open(w http.ResponseWriter) {
	w.Header().Set(allowOrigin, "*")
	w.Header().Set(exposeHeaders, exposed)
}

// OpenToOtherSites lets scripts on any site read the answers of a handler to every method. It is for
// requests that carry their own signature, and in which the sender's network counts for nothing.
func OpenToOtherSites(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		open(w)
		next.ServeHTTP(w, r)
	})
}

// KeepFromOtherSites forbids scripts on other sites to read an answer. Call it before the first
// byte is written.
func KeepFromOtherSites(w http.ResponseWriter) {
	w.Header().Del(allowOrigin)
	w.Header().Del(exposeHeaders)
}
