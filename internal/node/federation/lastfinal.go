package federation

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// lastFinals keeps each log's last final head with its authority, in one file for each log. Making
// such a pair takes a living quorum, so without these files nothing could be proved once too many
// witnesses are gone. A pair proves its entries, and says nothing about today.
type lastFinals struct {
	logs sync.Map // *lastFinal by origin
}

// lastFinal describes one file. The pair itself is read from the disk each time.
type lastFinal struct {
	mu       sync.Mutex        // guards the following, and the file
	sum      [sha256.Size]byte // of the file, which was verified
	reach    reach
	registry uint64 // the size of the authority's registry

	wanted reach // what refreshLast has been looking for since, and will again at next
	since  time.Time
	next   time.Time
}

// reach says what a pair is about. It is zero for none.
type reach struct {
	version  int64 // the first root.json that names its signers
	size     uint64
	standing [sha256.Size]byte
}

func reachOf(known *registry.Follower, v *root.Root, size uint64, m *roster.Member) reach {
	for before := v; before != nil && before.SameSigners(v); before = known.Version(v.Version - 1) {
		v = before
	}
	standing, _ := m.Format() // The roster has hashed these bytes.
	return reach{v.Version, size, sha256.Sum256(standing)}
}

func (r reach) covers(other reach) bool {
	return r.version >= other.version && r.size >= other.size && r.standing == other.standing
}

func (a *Alliance) lastFile(origin string) string {
	return filepath.Join(a.versions.dir(), fmt.Sprintf("%x.final", originHash(origin)))
}

// lockLast locks a log's entry, and brings it up to date with its file. file is nil if there is none.
// A damaged one is reported and removed, so that it is made again.
func (a *Alliance) lockLast(origin string) (last *lastFinal, file []byte) {
	entry, _ := a.last.logs.LoadOrStore(origin, &lastFinal{})
	last = entry.(*lastFinal)
	last.mu.Lock()
	file, err := userfile.Read(a.lastFile(origin), client.MaxFinal)
	if err == nil && sha256.Sum256(file) == last.sum {
		return last, file
	}
	last.sum, last.reach, last.registry = [sha256.Size]byte{}, reach{}, 0
	if err != nil && !errors.As(err, new(*userfile.TooLargeError)) { // It may only be unreadable for now.
		return last, nil
	}
	if f, err := client.ParseFinal(file); err == nil {
		if again, r, registrySize := verifyLast(a.follower, origin, f); again != nil && bytes.Equal(again, file) {
			last.sum, last.reach, last.registry = sha256.Sum256(file), r, registrySize
			return last, file
		}
	}
	if a.follower.Versions()[0].Version > 1 { // It may be true by a version that has not arrived yet.
		return last, nil
	}
	a.logger.Error("the file of a log's last final head is damaged, and will be made again", slog.String("log", origin), slog.String("file", a.lastFile(origin)))
	_ = os.Remove(a.lastFile(origin)) // If it stays, it is reported again.
	return last, nil
}

// verifyLast returns the file for a pair that is true by any version of root.json, or nil.
func verifyLast(known *registry.Follower, origin string, f *client.Final) (file []byte, r reach, registrySize uint64) {
	for _, v := range slices.Backward(known.Versions()) {
		if h, err := f.Verify(v); err == nil && h.City != nil && h.Head.Origin == origin {
			if all := known.Versions(); v.IsPilot() && (root.IsBeyondSeal(all, h.Head) || root.IsBeyondSeal(all, h.City.Registry.Head)) {
				break
			}
			file, _ = h.Trimmed.Format() // It has just been parsed.
			return file, reachOf(known, v, h.Head.Size, h.City.Member), h.City.Registry.Head.Size
		}
	}
	return nil, r, 0
}

// keepLast stores a pair from anywhere, if it is true, proves more than the stored one, and this
// node has its entries. It returns what is stored then.
func (a *Alliance) keepLast(ctx context.Context, origin string, f *client.Final) reach {
	file, r, registrySize := verifyLast(a.follower, origin, f)
	head, _ := checkpoint.Unverified(f.Checkpoint)
	hash, err := a.local.rootAt(ctx, origin, head.Size)
	last, _ := a.lockLast(origin)
	defer last.mu.Unlock()
	order := cmp.Or(cmp.Compare(r.version, last.reach.version), cmp.Compare(r.size, last.reach.size), cmp.Compare(registrySize, last.registry))
	if file == nil || err != nil || hash != head.Root || order <= 0 || r == last.reach {
		return last.reach
	}
	if err := durable.WriteFile(a.lastFile(origin), file, 0o600); err != nil {
		a.logger.Error("keeping a log's last final head", slog.String("log", origin), slog.Any("err", err))
		return last.reach
	}
	last.sum, last.reach, last.registry = sha256.Sum256(file), r, registrySize
	return r
}

// LastFinal returns the stored pair of a member's log, or nil. It has the member's present standing,
// if the witnesses' signatures allow that.
func (a *Alliance) LastFinal(origin string) *client.Final {
	last, file := a.lockLast(origin)
	last.mu.Unlock()
	f, _ := client.ParseFinal(file) // Only a missing file fails.
	f, _ = f.WithStanding(a.follower.State(), a.Root())
	return f
}

// serveLastFinal answers GET /last-final/{origin}. Released readers take an answer of /final/ for a
// witness's word that the head is the newest, so the stored pair has a route of its own.
func (a *Alliance) serveLastFinal(w http.ResponseWriter, r *http.Request) {
	reply.OpenToAll(w)
	if origin, ok := a.originOf(r.PathValue("origin")); ok {
		last, file := a.lockLast(origin)
		if last.mu.Unlock(); file != nil {
			w.Header().Set("Content-Type", "application/json")
			_, _ = w.Write(file)
			return
		}
	}
	http.Error(w, "this node keeps no final head of that log", http.StatusNotFound)
}

const (
	// ownPolls is for how many polls it is left to a log's own node to make a head final.
	ownPolls = 3
	// maxLastPause is the longest pause between two searches for a head that may never be final.
	maxLastPause = 10 * time.Minute
)

// refreshLast looks for a better pair if the log on this disk, its city's standing or the witnesses
// are ahead of the stored one. It asks the log's node, then what the witnesses keep, and at last it
// has the witnesses sign.
func (l *Local) refreshLast(ctx context.Context, origin string) {
	a := l.alliance
	m, v := a.Roster().ByOrigin(origin), a.Root()
	head, err := checkpoint.Unverified(a.local.note(origin))
	if m == nil || m.Origin() != origin || err != nil {
		return
	}
	want := reachOf(a.follower, v, head.Size, m)
	last, _ := a.lockLast(origin)
	have := last.reach
	if have.covers(want) || last.wanted != want {
		last.wanted, last.since, last.next = want, time.Now(), time.Time{}
	}
	waited, due := time.Since(last.since), !have.covers(want) && time.Now().After(last.next)
	if due {
		last.next = time.Now().Add(min(waited/4, maxLastPause))
	}
	if last.mu.Unlock(); !due {
		return
	}
	asking, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	f, err := remote.FinalAt(asking, a.nodes.Web, m.Entry.GetHttp(), origin)
	if err == nil && (a.keepLast(ctx, origin, f).covers(want) || waited < a.poll/2) {
		return
	}
	for f, err := range remote.LastFinals(ctx, a.nodes.Web, a.remoteURLs(v.Witnesses), origin) {
		if err == nil && a.keepLast(ctx, origin, f.Final).covers(want) {
			return
		}
	}
	note, _ := l.witnessedNote(origin)
	signed, err := checkpoint.Unverified(note)
	if want.size = signed.Size; err == nil && v.Witness(l.cfg.City) != nil && waited >= ownPolls*a.poll && !have.covers(want) {
		if f, _ := a.Final(ctx, origin); f != nil {
			a.keepLast(ctx, origin, f)
		}
	}
}
