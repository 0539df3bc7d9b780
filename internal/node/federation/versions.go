package federation

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/register/canonical"
)

// versions is where a node keeps the versions of root.json that it has seen. It starts from the
// file that its operator compared, follows each next one, and never goes back.
type versions struct {
	first config.Member
	store RootStore // gets them too; may be nil

	mu   sync.Mutex // guards kept, and is held while files are written
	kept int64      // the newest that is there

	taking sync.Mutex // lets strangers have one version checked at a time

	came sync.Map // from each version that is new since the start to the time at which it was kept
	old  int64    // the newest version at the start
}

// open reads the configured root.json and all later versions that were kept.
func (v *versions) open(cfg config.Member, store RootStore) (*registry.Follower, error) {
	first, err := folder.ReadRoot(cfg.Root)
	if err != nil {
		return nil, fmt.Errorf("the alliance's root.json: %w", err)
	}
	f, err := registry.NewFollower(first)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", cfg.Root, err)
	}
	v.first = cfg
	v.kept = first.Version
	v.store = store
	if store != nil {
		if err := store.ShareRoots(v.dir()); err != nil {
			return nil, fmt.Errorf("sharing the versions of root.json: %w", err)
		}
	}
	if err := v.openOlder(f, first); err != nil {
		return nil, err
	}
	for {
		file := v.file(v.kept + 1)
		next, err := folder.ReadRoot(file)
		if errors.Is(err, fs.ErrNotExist) {
			v.old = v.kept
			adoptGiven(f, cfg)
			return f, os.MkdirAll(v.dir(), 0o700)
		}
		if err == nil {
			err = f.AdoptConfirmed(next)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		v.kept++
	}
}

// adoptGiven takes a pilot's node through the versions that its operator has given it, up to a crossing.
// A sealed pilot takes that only here, because it must start with its new keys.
func adoptGiven(f *registry.Follower, cfg config.Member) {
	for f.Root().IsPilot() {
		before := f.Root()
		next, err := folder.ReadRoot(folder.VersionFile(cfg, before.Version+1))
		if err != nil || f.AdoptConfirmed(next) != nil || f.Root() == before { // findVersions reports a bad file.
			return
		}
	}
}

// openOlder stores the configured version, which the operator may later replace, and reads the
// versions before it.
func (v *versions) openOlder(f *registry.Follower, first *root.Root) error {
	b, err := first.Format()
	if err == nil {
		err = os.MkdirAll(v.dir(), 0o700)
	}
	if err == nil {
		err = durable.WriteFile(v.file(first.Version), b, 0o600)
	}
	// If one is missing, spoilt or an abandoned draft, findOlder will fetch them.
	_, _ = f.Precede(func(version int64) (*root.Root, error) { return folder.ReadRoot(v.file(version)) })
	return err
}

// findOlder asks current and former witnesses for the versions before the oldest known one.
func (a *Alliance) findOlder(ctx context.Context) {
	first := a.follower.Versions()[0]
	if first.Version == 1 {
		return
	}
	urls := a.remoteURLs(slices.Concat(a.follower.Root().Witnesses, first.Witnesses))
	for chain, err := range remote.AskAll(ctx, a.nodes, urls, askTimeout, func(ctx context.Context, web *client.Web) ([]*root.Root, error) {
		return a.follower.Precede(func(version int64) (*root.Root, error) { return client.GetRoot(ctx, web, version) })
	}) {
		if err != nil {
			continue
		}
		for _, v := range chain {
			b, err := v.Format()
			if err == nil {
				err = durable.WriteFile(a.versions.file(v.Version), b, 0o600)
			}
			if err != nil {
				a.logger.Error("keeping a version of root.json", slog.Any("err", err))
			}
		}
		return
	}
}

func (a *Alliance) askRoot(ctx context.Context, urls []string, version int64) iter.Seq2[*root.Root, error] {
	return remote.AskAll(ctx, a.nodes, urls, askTimeout, func(ctx context.Context, web *client.Web) (*root.Root, error) {
		return client.GetRoot(ctx, web, version)
	})
}

// dir holds the versions that came after the first.
func (v *versions) dir() string { return filepath.Dir(v.file(1)) }

func (v *versions) file(version int64) string {
	return folder.KeptVersionFile(v.first, version)
}

// keep writes what is new to the disk.
func (v *versions) keep(all []*root.Root, logger *slog.Logger) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, r := range all {
		if r.Version <= v.kept {
			continue
		}
		b, err := r.Format()
		if err == nil && v.store != nil {
			err = v.store.PutRoot(filepath.Base(v.file(r.Version)), b)
		}
		if err != nil {
			return err
		}
		if err := durable.WriteFile(v.file(r.Version), b, 0o600); err != nil {
			return err
		}
		v.kept = r.Version
		v.came.Store(r.Version, time.Now())
		logger.Info("a new version of root.json", slog.Int64("version", r.Version), slog.String("fingerprint", r.ID.String()))
	}
	return nil
}

// settled returns the newest version that this node has known for gracePolls polls, or before its
// start. A restart must not give replaced keys more time.
func (a *Alliance) settled() *root.Root {
	for n := a.versions.old; ; n++ {
		if at, ok := a.versions.came.Load(n + 1); !ok || time.Since(at.(time.Time)) < gracePolls*a.poll {
			return a.follower.Version(n)
		}
	}
}

// findVersions adopts newer versions from files beside root.json (root.2.json, root.3.json) and
// from the witnesses. It asks all witnesses until a quorum confirms the newest version, and one at
// a time after that.
func (a *Alliance) findVersions(ctx context.Context) error {
	a.findOlder(ctx)
	for {
		newest := a.follower.Root()
		next, err := a.nextVersion(ctx, newest)
		if err != nil {
			return err
		}
		if next == nil {
			return a.versions.keep(a.follower.Versions(), a.logger)
		}
		if err := a.follower.AdoptConfirmed(next); err != nil {
			return fmt.Errorf("version %d of root.json: %w", next.Version, err)
		}
	}
}

// nextVersion returns a version that the operator has given, or that the node has just adopted, or nil.
func (a *Alliance) nextVersion(ctx context.Context, newest *root.Root) (*root.Root, error) {
	file := folder.VersionFile(a.local.All()[0].cfg, newest.Version+1)
	next, err := folder.ReadRoot(file)
	if err == nil && a.Crossing.Stage() == folder.Open {
		return next, nil
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	ask := newest.Witnesses
	if a.learned.get().confirmed == newest.Version {
		i := a.turn.Load() % uint64(len(ask))
		ask = ask[i : i+1]
	}
	return a.askVersion(ctx, newest, ask), nil
}

// askVersion asks witnesses for the version after the newest one. Once a quorum says that there is
// none, this node may sign. If too few answer, it asks the other members.
func (a *Alliance) askVersion(ctx context.Context, newest *root.Root, ask []root.Witness) *root.Root {
	urls := a.remoteURLs(ask)
	own := len(ask) - len(urls)
	none := own // This node's own witnesses know no newer one.
	known := a.follower.Versions()
	for next, err := range a.askRoot(ctx, urls, newest.Version+1) {
		// One that is refused is that witness's fault, and the others still count. Without version
		// 1 it can't be judged yet.
		if err == nil && known[0].Version == 1 && next.Version == newest.Version+1 && a.Crossing.adopt(ctx, next) == nil {
			return next
		}
		if client.IsNotFound(err) {
			none++
		}
	}
	if none >= newest.Terms.Quorum {
		a.learned.note(func(f *Freshness) { f.confirmed = newest.Version })
	}
	if ctx.Err() == nil && a.contact.note(len(urls), none-own, len(ask) > 1 && none < newest.Terms.Quorum, a.poll) {
		others := append(a.follower.Directory().Addresses(), a.follower.Cached().Addresses()...)
		remote.FollowMembers(ctx, a.follower, a.nodes.Web, slices.DeleteFunc(others, newest.IsWitnessAt))
	}
	if a.Root().Version > newest.Version {
		return a.Version(newest.Version + 1)
	}
	return nil
}

// takeVersion answers POST /roots/{version}. Anybody may send the next version, because its signatures
// decide. A registry that moves needs this: its new node waits for witnesses that have heard of it.
func (a *Alliance) takeVersion(w http.ResponseWriter, r *http.Request) {
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(3 * askTimeout))
	file, err := io.ReadAll(http.MaxBytesReader(w, r.Body, root.MaxFile))
	if err == nil {
		err = a.versions.adopt(r.Context(), a, file)
	}
	if err != nil {
		http.Error(w, canonical.Clip(err.Error(), 1<<10), http.StatusUnprocessableEntity)
		return
	}
	if err := a.versions.keep(a.follower.Versions(), a.logger); err != nil {
		a.logger.Error("keeping a version of root.json", slog.Any("err", err))
		http.Error(w, "internal error: see the node's log", http.StatusInternalServerError)
	}
	a.hurry.Tell()
}

func (v *versions) adopt(ctx context.Context, a *Alliance, file []byte) error {
	v.taking.Lock()
	defer v.taking.Unlock()
	next, err := root.Parse(file)
	if err != nil {
		return err
	}
	if a.follower.Versions()[0].Version > 1 {
		return errors.New("this node lacks the earlier versions, by which it would judge this one")
	}
	return a.Crossing.adopt(ctx, next)
}

// rootJSON serves a version of root.json, or the newest one.
func (a *Alliance) rootJSON(w http.ResponseWriter, r *http.Request) {
	v := a.follower.Root()
	if name := r.PathValue("version"); name != "" {
		n, err := strconv.ParseInt(strings.TrimSuffix(name, ".json"), 10, 64)
		v = a.follower.Version(n)
		if err != nil || v == nil || name != fmt.Sprintf("%d.json", n) {
			http.Error(w, "this node knows no such version of root.json", http.StatusNotFound)
			return
		}
	}
	b, err := v.Format()
	if err != nil {
		http.Error(w, "root.json can't be written", http.StatusInternalServerError)
		return
	}
	reply.OpenToAll(w)
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(b)
}
