package keeper

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Keeper runs the alliance's registry: it appends submitted files, versions of root.json and the
// ends of stopped keys.
type Keeper struct {
	origin   string
	ledger   *ledger.Ledger
	alliance *federation.Alliance
	poll     time.Duration
	wake     func()
	logger   *slog.Logger

	door     *registry.Door
	requests *requests
	changes  changes
	parsing  chan struct{} // has an element for each submitted file that is being parsed

	start    atomic.Pointer[checkpoint.Checkpoint] // the head with which a moved registry begins
	searched time.Time                             // when FindBeginning first asked for it

	// Only the goroutine that calls EndStopped uses these.
	ends   time.Time           // when to search again for the last valid heads of stopped keys
	tried  map[act.Hash]endTry // by the act that stopped the key
	ending sync.WaitGroup      // searches under way
}

// Options say which log is the registry. All fields are required.
type Options struct {
	Member   config.Member
	Origin   string
	Ledger   *ledger.Ledger
	Alliance *federation.Alliance
	// Poll is how often the nodes of the alliance look for news.
	Poll time.Duration
	// Wake is called when the registry has grown and must be cosigned. It must not block.
	Wake   func()
	Now    func() time.Time
	Logger *slog.Logger
}

// Open replays the registry's log from the node's cached roster on, so that its door knows the members.
func Open(ctx context.Context, opts Options) (*Keeper, error) {
	k := &Keeper{
		origin:   opts.Origin,
		ledger:   opts.Ledger,
		alliance: opts.Alliance,
		poll:     opts.Poll,
		wake:     opts.Wake,
		logger:   opts.Logger,
		door:     registry.NewDoor(registryLog{opts.Ledger, opts.Ledger}, opts.Alliance.CachedRoster()),
		parsing:  make(chan struct{}, parsing),
		tried:    map[act.Hash]endTry{},
	}
	k.requests = newRequests(opts.Member, opts.Now, k.judgeRequest, opts.Logger)
	return k, k.door.Update(ctx)
}

// Routes adds the registry's door below base, and the place for acts that need more signatures.
func (k *Keeper) Routes(mux *http.ServeMux, base string) {
	mux.HandleFunc("POST "+base+"/submit", k.submit)
	k.requests.routes(mux, base)
}

// Append enters a file that comes from this node itself, such as an anchor.
func (k *Keeper) Append(ctx context.Context, file []byte) error {
	_, err := k.door.Submit(ctx, file)
	return err
}

// AdoptEntered makes this node follow the newest version of root.json that the registry holds,
// although no head over it is final. Call it after a round has failed: the witnesses that this
// version replaces may be gone.
func (k *Keeper) AdoptEntered() error {
	v := k.door.Roster().Root()
	if v == nil {
		return nil
	}
	return k.alliance.Adopt(v)
}

// registryLog is the registry's ledger as its door uses it.
type registryLog struct {
	ledger.Stored
	ledger *ledger.Ledger
}

// File implements registry.Source.
func (l registryLog) File(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return l.Body(sum)
}

// Checkpoint implements registry.Log.
func (l registryLog) Checkpoint(context.Context) ([]byte, error) {
	if p := l.ledger.Published(); p != nil {
		return p.Note, nil
	}
	return nil, nil
}

// Append implements registry.Log.
func (l registryLog) Append(ctx context.Context, entry, file []byte) (uint64, error) {
	out, err := l.ledger.Append(ctx, entry, [][]byte{file})
	if err != nil {
		return 0, err
	}
	return out.Placed[0].Index, nil
}

const (
	// maxSubmitted is the largest file that the registry takes: root.json.
	maxSubmitted = root.MaxFile
	// submitTimeout limits the time of an upload.
	submitTimeout = 10 * time.Second
	// parsing is how many submitted files are parsed at once: some take a hundred times their size
	// in memory.
	parsing = 4
	// versionWait is how long a submitted act waits for the newest root.json, and versionPoll how
	// often it looks.
	versionWait = 3 * time.Second
	versionPoll = 100 * time.Millisecond
)

// EnterRoot appends the versions of root.json that the registry lacks. Version 1 is entry 0, and
// the witnesses of a later version sign no head without it.
func (k *Keeper) EnterRoot(ctx context.Context) error {
	if loss, _ := k.ledger.Lost(); loss != ledger.NotLost {
		return nil
	}
	if err := k.door.Update(ctx); err != nil { // The log may have been restored since.
		return err
	}
	for {
		known := int64(0)
		if v := k.door.Roster().Root(); v != nil {
			known = v.Version
		}
		next := k.alliance.Version(known + 1)
		if next == nil {
			return nil
		}
		b, err := next.Format()
		if err != nil {
			return err
		}
		if _, err := k.door.Submit(ctx, b); err != nil {
			return fmt.Errorf("entering version %d of root.json into the registry: %w", next.Version, err)
		}
	}
}

// awaitFreshness waits a few seconds for federation.Freshness.MayEnterAct, and reports whether it
// agrees.
func (k *Keeper) awaitFreshness(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, versionWait)
	defer cancel()
	for k.alliance.Freshness().MayEnterAct(k.door.Roster().Root().Version, k.ledger.Final() != nil) != nil {
		k.alliance.Hurry()
		wake.Wait(ctx, versionPoll, nil)
		if ctx.Err() != nil {
			return false
		}
	}
	return true
}

// submit takes a file into the registry: POST REGISTRY/submit.
func (k *Keeper) submit(w http.ResponseWriter, r *http.Request) {
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(submitTimeout))
	file, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxSubmitted))
	if err != nil {
		http.Error(w, fmt.Sprintf("the file was cut, or has more than %d bytes", maxSubmitted), http.StatusBadRequest)
		return
	}
	k.Enter(w, r, file)
}

// IsAtRest reports whether all entries are final, and no stopped key waits for its end.
func (k *Keeper) IsAtRest() bool {
	r := k.door.Roster()
	return r.Size() == k.alliance.Roster().Size() && len(r.Waiting()) == 0
}

// HasMember reports whether the registry has ever admitted an id, also if that is not final yet.
func (k *Keeper) HasMember(id string) bool { return k.door.Roster().Member(id) != nil }

// Enter takes a file into the registry, and answers the request that brought it.
func (k *Keeper) Enter(w http.ResponseWriter, r *http.Request, file []byte) {
	if why := k.ledger.ReadOnly(); why != "" {
		http.Error(w, "the registry is read-only: "+why, http.StatusServiceUnavailable)
		return
	}
	select {
	case k.parsing <- struct{}{}:
		defer func() { <-k.parsing }()
	case <-time.After(submitTimeout):
		w.Header().Set("Retry-After", "10")
		http.Error(w, "the registry is busy: try again", http.StatusServiceUnavailable)
		return
	case <-r.Context().Done():
		return
	}
	event, err := k.door.Check(file)
	// A stopped key's end must follow the newest anchor. Submitted anchors could delay it for ever.
	if err == nil && event.What == "anchor" {
		err = &registry.RefusedError{Err: errors.New("the registry's node writes the anchors itself")}
	}
	if next, _ := root.Parse(file); err == nil && next != nil && next.IsCrossing() {
		err = &registry.RefusedError{Err: errors.New("the pilot's operator enters a crossing, with cityproof-node grow --finish")}
	}
	if err == nil && event.What == "end" {
		file, err = k.trimEnd(file)
	}
	if err == nil && event.What == act.Word(act.Move) {
		err = k.checkErasures(file)
	}
	if err == nil && event.Decided && !k.awaitFreshness(r.Context()) {
		w.Header().Set("Retry-After", "10")
		http.Error(w, "the registry does not know yet whether there is a newer root.json: try again when a quorum of witnesses answers", http.StatusServiceUnavailable)
		return
	}
	if err == nil && !k.changes.may(event) {
		w.Header().Set("Retry-After", "3600")
		http.Error(w, event.Member+" has changed its entry too often today: try again in an hour", http.StatusTooManyRequests)
		return
	}
	if err == nil && k.alliance.Crossing.Stage() != folder.Open {
		err = &registry.RefusedError{Err: errors.New(client.InviteSealed)}
	}
	var index uint64
	if err == nil {
		index, err = k.door.Submit(r.Context(), file)
	}
	var refused *registry.RefusedError
	switch {
	case errors.As(err, &refused):
		http.Error(w, refused.Err.Error(), http.StatusUnprocessableEntity)
		return
	case err != nil:
		k.logger.Error("taking a file into the registry", slog.Any("err", err))
		http.Error(w, "internal error: see the node's log", http.StatusInternalServerError)
		return
	}
	k.wake()
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(client.Submitted{Index: index, What: event.What, Member: event.Member})
}

// changes limits how often members change their entries. If the registry outgrew the mirrors' daily
// limit, it would stop becoming final.
type changes struct {
	mu sync.Mutex // guards of
	of map[string]*rate.Limiter
}

// changesAtOnce is the burst limit for changes of a member's entry. After that, one an hour is
// allowed.
const changesAtOnce = 30

// may reports whether an event is within its member's limit, and counts it.
func (c *changes) may(e roster.Event) bool {
	return e.What != act.Word(act.Change) || c.allow(e.Member)
}

func (c *changes) allow(member string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.of == nil {
		c.of = map[string]*rate.Limiter{}
	}
	if c.of[member] == nil {
		c.of[member] = rate.NewLimiter(rate.Every(time.Hour), changesAtOnce)
	}
	return c.of[member].Allow()
}

// RefusalReason says why this registry refuses all files, or returns "".
func (k *Keeper) RefusalReason() string {
	v := k.alliance.Root()
	switch {
	case k.origin != v.Terms.Registry.Origin:
		return fmt.Sprintf("by version %d of root.json the registry is %s, and this one is %s", v.Version, v.Terms.Registry.Origin, k.origin)
	case k.waitsForEntries(v):
		return "it is waiting for the previous registry's entries"
	}
	return ""
}

// waitsForEntries reports whether v moved the registry here and the old entries have not arrived
// yet.
func (k *Keeper) waitsForEntries(v *root.Root) bool {
	if k.origin != v.Terms.Registry.Origin || k.origin == v.Terms.Alliance {
		return false
	}
	if begun := k.door.Roster().Root(); begun != nil && begun.Terms.Registry.Origin == k.origin {
		return false
	}
	start := k.start.Load()
	size, _, _ := k.ledger.State()
	return start == nil || size < start.Size
}

// waitForAll is how many polls a moved registry waits for all witnesses to name the old registry's
// last head. A witness that has not heard of the move may still sign the old one.
const waitForAll = 30

// FindBeginning asks the witnesses for the last head of the previous registry, if the registry has
// moved here and still waits for its entries. Call it again and again, from one goroutine.
func (k *Keeper) FindBeginning(ctx context.Context) error {
	if !k.waitsForEntries(k.alliance.Root()) {
		return nil
	}
	if k.searched.IsZero() {
		k.searched = time.Now()
	}
	start, allAnswered, err := k.alliance.RegistryBeginning(ctx, k.origin)
	switch {
	case err != nil:
		return err
	case !allAnswered && time.Since(k.searched) < waitForAll*k.poll:
		return fmt.Errorf("some witnesses have not reported the previous registry's last head; it goes on without them %v after the first try", waitForAll*k.poll)
	}
	k.start.Store(&start)
	return nil
}

// Beginning returns the head with which a moved registry must begin, or nil if none is known.
func (k *Keeper) Beginning() *checkpoint.Checkpoint { return k.start.Load() }
