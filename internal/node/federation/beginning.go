package federation

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// After a change of witnesses, each needs a quorum of the former ones for its first head of a log. A
// round ends at its own quorum, so it can pass a witness by, and a quiet log has no other for an hour.
// With a host's hundreds of logs, that is long enough for a former witness to go. So each witness of
// a grown alliance begins all logs by itself, under the same rule as for a head that a log shows it.

const (
	// Half of a member's quota at another node (gossipnet), so that rounds and gossip keep the rest.
	questionsPerSecond, questionsAtOnce = 5, 30
	beginsAtOnce                        = 8
	// The pause after a pass doubles between these while no further log is begun.
	shortestBeginPause, longestBeginPause = 2 * time.Second, 10 * time.Minute
)

// beginning is this node's work after one change of witnesses.
type beginning struct {
	since    int64
	answered sync.Map // the origins about which a quorum of the former witnesses has answered
	pace     *rate.Limiter
	left     int // logs that were not begun before the last pass
	pause    time.Duration
	next     time.Time
	isDone   bool
}

// beginLogs follows the changes of witnesses until ctx ends.
func (a *Alliance) beginLogs(ctx context.Context) {
	b := new(beginning)
	for ; ctx.Err() == nil && (a.Root().IsPilot() || a.Root().IsGrown()); wake.Wait(ctx, shortestBeginPause, nil) {
		v := a.Root()
		if !v.HasOtherWitnessesThanItsCrossing() { // Nobody is asked about a sealed pilot.
			continue
		}
		if b.since != v.Terms.WitnessesSince {
			b = &beginning{since: v.Terms.WitnessesSince, pace: rate.NewLimiter(questionsPerSecond, questionsAtOnce)}
		}
		if !b.isDone && !time.Now().Before(b.next) {
			a.beginAll(ctx, v, b)
		}
	}
}

func (a *Alliance) beginAll(ctx context.Context, v *root.Root, b *beginning) {
	origins, isWhole := a.unbegun(v)
	b.isDone = isWhole && len(origins) == 0
	if b.isDone && b.left > 0 {
		a.logger.Info("this witness has begun every log")
	}
	var g errgroup.Group
	g.SetLimit(beginsAtOnce)
	for _, origin := range origins {
		g.Go(func() error {
			if err := a.beginLog(ctx, v, b, origin); err != nil {
				a.logger.Debug("a log is not begun yet", slog.String("log", origin), slog.Any("err", err))
			}
			return nil
		})
	}
	_ = g.Wait() // None fails.
	if len(origins) != b.left || len(origins) == 0 {
		b.pause = 0
	}
	b.left = len(origins)
	b.next = time.Now().Add(b.pause)
	b.pause = min(max(b.pause*2, shortestBeginPause), longestBeginPause)
}

// unbegun returns the logs that may grow, and of which a witness of this node has signed no head under
// v's witnesses. isWhole is false until this node has read the registry up to that change.
func (a *Alliance) unbegun(v *root.Root) (origins []string, isWhole bool) {
	r := a.Roster()
	origins = []string{v.Terms.Registry.Origin}
	for _, m := range r.Members() {
		if !m.Left && !m.InDoubt() {
			origins = append(origins, m.Origin())
		}
	}
	origins = slices.DeleteFunc(origins, func(origin string) bool { return a.pendingTakeover(origin) == nil })
	return origins, r.Root() != nil && r.Root().Version >= v.Terms.WitnessesSince
}

// beginLog gets the former witnesses' answers about a log, which the node remembers, and then shows its
// witness a head that is final already.
func (a *Alliance) beginLog(ctx context.Context, v *root.Root, b *beginning, origin string) error {
	own := a.pendingTakeover(origin)
	if own == nil {
		return nil
	}
	if _, isAnswered := b.answered.Load(origin); !isAnswered {
		if err := b.pace.Wait(ctx); err != nil {
			return err
		}
		if a.takeover(own).AskAhead(ctx, origin, v) == nil { // If too few are left, a named head may do instead.
			b.answered.Store(origin, nil)
		}
	}
	note := a.witnessedFinal(ctx, v, origin)
	if note == nil {
		return errors.New("no quorum of the witnesses shows one head")
	}
	_, err := own.witness.AddCheckpoint(ctx, (&witness.Request{Note: note}).Format())
	return err
}

// witnessedFinal puts together the last heads of v's witnesses, and returns one that a quorum has signed, or nil.
func (a *Alliance) witnessedFinal(ctx context.Context, v *root.Root, origin string) []byte {
	log, _ := a.known(origin) // An unknown log has no keys, and so no final head.
	byText := map[string][]checkpoint.Signature{}
	for note, err := range a.witnessedHeads(ctx, origin, v.Witnesses) {
		if err != nil {
			continue
		}
		n, err := checkpoint.ParseNote(note)
		if err != nil {
			continue
		}
		for _, line := range n.Sigs {
			if !slices.ContainsFunc(byText[n.Text], func(s checkpoint.Signature) bool { return s.Name == line.Name && s.KeyID == line.KeyID }) {
				byText[n.Text] = append(byText[n.Text], line)
			}
		}
		whole, err := checkpoint.FormatNote(&checkpoint.Note{Text: n.Text, Sigs: byText[n.Text]})
		if err != nil {
			continue
		}
		if head := finalBy(v, slices.Concat(log.Keys, log.Replaced), whole); head != nil && head.Origin == origin {
			return whole
		}
	}
	return nil
}

// serveUnbegun answers GET /roots/{version}/unbegun, if this node is a witness of that version's group.
func (a *Alliance) serveUnbegun(w http.ResponseWriter, r *http.Request) {
	reply.OpenToAll(w)
	w.Header().Set("Cache-Control", "no-store")
	n, _ := strconv.ParseInt(r.PathValue("version"), 10, 64)
	v, asked := a.Root(), a.follower.Version(n)
	isWitness := slices.ContainsFunc(a.local.All(), func(l *Local) bool { return l.witness != nil && v.Witness(l.cfg.City) != nil })
	if asked == nil || asked.Terms.WitnessesSince != v.Terms.WitnessesSince || !isWitness {
		http.Error(w, "this node is no witness by that version of root.json", http.StatusNotFound)
		return
	}
	origins, isWhole := a.unbegun(v)
	if registry := v.Terms.Registry.Origin; !isWhole && !slices.Contains(origins, registry) { // It may not know all logs yet.
		origins = append(origins, registry)
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(remote.Unbegun{Origins: origins})
}
