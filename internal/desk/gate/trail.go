package gate

import (
	"cmp"
	"log/slog"
	"net/http"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/serve/crowd"
)

// Strangers cause at most so many lines in a window. The rest is counted, in one line for each sweep.
const (
	maxLinesPerNetwork = 10
	maxStrangersLines  = 100
)

// The ways to log in.
const (
	byLink       = "link"
	byInvitation = "invitation"
	bySignOn     = "sign-on"
)

// trail logs who has come in, who was turned away, and who was given or has lost a desk. A line has the
// action, the city, the result, the actor and her network. It never has a link, a code or a cookie.
type trail struct {
	logger *slog.Logger
	now    func() time.Time
	folder Folder

	mu       sync.Mutex     // guards the following
	begun    time.Time      // the present window
	refused  []netip.Prefix // the network of each stranger's line in it
	unlogged int
	signedOn map[string]time.Time // when the sign-on was last logged, by Person.ID

	// editing guards people, and is held while the gate changes a city's, so that no change gets the wrong actor.
	editing sync.Mutex
	people  map[string][]Person // by city, as the log last had them
}

// begin takes the cities' people as they are.
func (t *trail) begin(opts Options) {
	t.logger, t.now, t.folder = opts.Logger, opts.Now, opts.Folder
	t.signedOn, t.people = map[string]time.Time{}, map[string][]Person{}
	cities, _ := t.folder.Cities() // Each page that needs them reports that.
	for _, city := range cities {
		s, _ := t.folder.Staff(city)
		t.people[city] = s.People
	}
}

func from(r *http.Request) slog.Attr {
	network := crowd.Sender(r)
	if network.IsSingleIP() {
		return slog.String("from", network.Addr().String())
	}
	return slog.String("from", network.String())
}

// admitted logs a login. cities are all that it opens.
func (t *trail) admitted(r *http.Request, way, person string, cities ...string) {
	for _, city := range cities {
		t.catchUp(city)
		t.logger.Info("login", slog.String("result", "admitted"), slog.String("way", way), slog.String("city", city), slog.String("person", person), from(r))
	}
}

// admittedBySignOn logs a person's first request in a login's life. The gate sees no login at a sign-on.
func (t *trail) admittedBySignOn(r *http.Request, city string, who Person) {
	t.mu.Lock()
	isNew := t.now().Sub(t.signedOn[who.ID]).Abs() >= loginLife
	if isNew {
		t.signedOn[who.ID] = t.now()
	}
	t.mu.Unlock()
	if isNew {
		t.admitted(r, bySignOn, who.Address, city)
	}
}

// turnedAway logs a refused login. person is empty unless something shows who has tried.
func (t *trail) turnedAway(r *http.Request, way, person, city string) {
	if t.hasRoomFor(r) {
		t.logger.Warn("login", slog.String("result", "refused"), slog.String("way", way), slog.String("city", city),
			slog.String("person", cmp.Or(person, "unknown")), from(r))
	}
}

// hasRoomFor reports whether a request that anybody can send may cause a line. If not, it is counted.
func (t *trail) hasRoomFor(r *http.Request) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.now().Sub(t.begun).Abs() >= window {
		t.begun, t.refused = t.now(), nil
	}
	network, lines := crowd.Sender(r), 0
	for _, other := range t.refused {
		if other == network {
			lines++
		}
	}
	if lines >= maxLinesPerNetwork || len(t.refused) >= maxStrangersLines {
		t.unlogged++
		return false
	}
	t.refused = append(t.refused, network)
	return true
}

// sweep logs what has had no line yet.
func (t *trail) sweep() {
	t.mu.Lock()
	unlogged := t.unlogged
	t.unlogged = 0
	t.mu.Unlock()
	if unlogged > 0 {
		t.logger.Warn("more logins were refused than are logged one by one", slog.Int("count", unlogged))
	}
	cities, err := t.folder.Cities()
	if err != nil {
		return
	}
	t.editing.Lock()
	defer t.editing.Unlock()
	for city := range t.people { // Its folder may be gone.
		cities = append(cities, city)
	}
	for _, city := range slices.Compact(slices.Sorted(slices.Values(cities))) {
		t.logPeople(city, byOperator()...)
	}
}

// byOperator is the actor of a change that a command has made in the gate's folder.
func byOperator() []any { return []any{slog.String("by", "operator"), slog.String("from", "server")} }

// catchUp logs what the operator has changed among a city's people.
func (t *trail) catchUp(city string) {
	t.editing.Lock()
	defer t.editing.Unlock()
	t.logPeople(city, byOperator()...)
}

// editPeople is Folder.edit for a request of the person by, and logs what it changes.
func (t *trail) editPeople(r *http.Request, city, by string, change func(*Staff) error) error {
	t.editing.Lock()
	defer t.editing.Unlock()
	t.logPeople(city, byOperator()...)
	if err := t.folder.edit(r.Context(), city, change); err != nil {
		return err
	}
	t.logPeople(city, slog.String("by", by), from(r))
	return nil
}

// logPeople logs how a city's people differ from what was last logged. The caller holds t.editing.
func (t *trail) logPeople(city string, actor ...any) {
	s, err := t.folder.Staff(city)
	if err != nil { // A damaged file removes nobody, and the city's pages report it.
		return
	}
	log := func(result string, p Person) {
		role := "colleague"
		if p.Officer {
			role = "officer"
		}
		t.logger.With(actor...).Info("a city's people have changed",
			slog.String("result", result), slog.String("city", city), slog.String("person", p.Address), slog.String("role", role))
	}
	before := t.people[city]
	for _, p := range before {
		if !hasID(s.People, p.ID) {
			log("removed", p)
		}
	}
	for _, p := range s.People {
		if !hasID(before, p.ID) {
			log("added", p)
		} else if !slices.Contains(before, p) {
			log("new role", p)
		}
	}
	t.people[city] = s.People
}

func hasID(people []Person, id string) bool {
	return slices.ContainsFunc(people, func(p Person) bool { return p.ID == id })
}
