package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/growing"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

const (
	// townsPoll is how often a pilot looks into its folder of cities.
	townsPoll = 500 * time.Millisecond
	// townsRetry is how often it tries a folder that could not be opened.
	townsRetry = 10 * time.Second
)

// errTownGone ends a pilot's node, which is then opened again. A city seldom leaves, so nothing in a
// node has to expect that.
var errTownGone = errors.New("a city's folder is no longer to be served")

// towns opens the cities in a pilot's folder, each by itself, while the others are served.
type towns struct {
	node *node
	// launch routes an open city, and starts its work.
	launch func(*site) error

	mu    sync.Mutex       // held while a city is opened; guards the following
	sites map[string]*site // by folder
	stray []string         // at the last look

	closed sync.Map // a closedTown by the name of each folder that could not be opened

	settings growing.List[*townSettings] // of those that are open
}

type closedTown struct {
	why   string
	mend  string // if a file is another user's
	tried time.Time
}

// keep opens new folders until ctx ends or a city is gone.
func (ts *towns) keep(ctx context.Context) error {
	for {
		wake.Wait(ctx, townsPoll, nil)
		if ctx.Err() != nil {
			return nil
		}
		if err := ts.look(ctx); errors.Is(err, errTownGone) || errors.Is(err, rescue.ErrAhead) {
			return err
		}
	}
}

// look opens the folders that are not served yet. Only the folder of all cities can fail it, and a town that is
// behind the backup.
func (ts *towns) look(ctx context.Context) error {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	folders, err := ts.node.cfg.CityFolders()
	if err != nil {
		return err
	}
	for _, dir := range folders.Stray {
		if !slices.Contains(ts.stray, dir) {
			ts.node.opts.Logger.Warn("a folder is no city's, and is left alone", slog.String("folder", dir))
		}
	}
	ts.stray = folders.Stray
	present := map[string]bool{}
	for _, dir := range folders.Served {
		present[filepath.Base(dir)] = true
	}
	for dir := range ts.sites {
		if !present[filepath.Base(dir)] {
			return errTownGone
		}
	}
	for _, name := range ts.closedNames() {
		if !present[name] {
			ts.closed.Delete(name)
		}
	}
	for _, dir := range folders.Served {
		if ts.sites[dir] != nil || time.Since(ts.whyClosed(dir).tried) < townsRetry {
			continue
		}
		err := ts.open(ctx, dir)
		if errors.Is(err, rescue.ErrAhead) { // reportClosed tells the operator of any other.
			return err
		}
	}
	return nil
}

// serve opens a folder now or, if it is served, reads its addresses for reminders again.
func (ts *towns) serve(ctx context.Context, dir string) error {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	s := ts.sites[dir]
	if s == nil {
		return ts.open(ctx, dir)
	}
	cfg, err := ts.node.cfg.ReadCity(dir)
	if err != nil {
		return err
	}
	s.setRemind(cfg.Remind)
	return nil
}

// open notes the cause for which a folder stays closed. The caller holds mu.
func (ts *towns) open(ctx context.Context, dir string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	name := filepath.Base(dir)
	err := ts.openSite(ctx, dir)
	if err == nil {
		ts.closed.Delete(name)
		return nil
	}
	ts.closed.Store(name, closedTown{err.Error(), owner.Remedy(err), time.Now()})
	return err
}

func (ts *towns) openSite(ctx context.Context, dir string) error {
	modified := modTime(filepath.Join(dir, "node.yaml")) // before it is read, so that no change is missed
	cfg, err := ts.node.cfg.ReadCity(dir)
	if err != nil {
		return err
	}
	for other, s := range ts.sites {
		if s.cfg.City == cfg.City {
			return fmt.Errorf("%s is served from %s", cfg.City, other)
		}
	}
	if err := admin.CheckCity(cfg); err != nil {
		return err
	}
	m, err := ts.node.members.open(ctx, cfg, nil)
	if err != nil {
		return err
	}
	ts.sites[dir] = m.site
	ts.settings.Add(&townSettings{site: m.site, digest: cfg.Digest(), modified: modified})
	return ts.launch(m.site)
}

// whyClosed returns the zero value for a folder that is served or new.
func (ts *towns) whyClosed(dir string) closedTown {
	value, _ := ts.closed.Load(filepath.Base(dir))
	closed, _ := value.(closedTown)
	return closed
}

func (ts *towns) closedNames() (names []string) {
	for name := range ts.closed.Range {
		names = append(names, name.(string))
	}
	slices.Sort(names)
	return names
}

func (ts *towns) reportClosed(r *condition.Report) {
	for _, name := range ts.closedNames() {
		dir := filepath.Join(ts.node.cfg.Cities, name)
		if closed := ts.whyClosed(dir); closed.why != "" {
			r.Add(condition.CityClosed, name, fmt.Sprintf("Its folder can't be opened: %s.\nThe other cities go on. Mend the folder %s, or move it away if it is no city's. The pilot tries it every ten seconds. %s",
				closed.why, dir, closed.mend))
		}
	}
}

// explainClosed answers at the address of a city that could not be opened. Its cause may name files,
// so only the operator gets that.
func (ts *towns) explainClosed(host config.Member, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for _, name := range ts.closedNames() {
			if declaration.CheckMemberID(name) == nil && below(r.URL.Path, host.BasePath+"/"+name) {
				http.Error(w, fmt.Sprintf("The server can't open the log of %s, so nothing can be published there for now. That is no fault of the city.\n"+
					"What it has published is at %s/cities/%[1]s", name, strings.TrimSuffix(host.URL, "/")), http.StatusServiceUnavailable)
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}

// redirectMoved leads from the address of a town that has moved to a node of its own, once its folder is
// gone. Signs in the street have that address.
func (ts *towns) redirectMoved(host *site, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		id, rest, _ := strings.Cut(strings.TrimPrefix(r.URL.RequestURI(), host.cfg.BasePath+"/"), "/")
		m := host.alliance.Roster().Member(id)
		if m == nil || m.Earlier == nil || below(m.Entry.GetHttp(), strings.TrimSuffix(host.cfg.URL, "/")) || ts.hasFolder(m.ID()) {
			next.ServeHTTP(w, r)
			return
		}
		http.Redirect(w, r, m.Entry.GetHttp()+"/"+rest, http.StatusTemporaryRedirect) //nolint:gosec // The registry gives the host.
	})
}

func (ts *towns) hasFolder(id string) bool {
	_, err := os.Lstat(filepath.Join(ts.node.cfg.Cities, id)) //nolint:gosec // a member's id
	return err == nil
}
