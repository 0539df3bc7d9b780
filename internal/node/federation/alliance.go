package federation

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/peers/evidencestore"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/crowd"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Alliance is what this node knows of its alliance, for all logs that it keeps: the versions of
// root.json, the registry, the places of other nodes.
type Alliance struct {
	// Crossing is its part in the end of a pilot.
	Crossing Crossing

	local locals

	follower    *registry.Follower
	versions    versions
	learned     learned
	nodes       *remote.Nodes
	dial        func(ctx context.Context, network, address string) (net.Conn, error)
	collector   *cosigning.Collector
	gossip      *gossipnet.Engine // nil: the first member has no TLS key
	certificate tls.Certificate   // of gossip
	evidence    *evidencestore.Store
	newEvidence chan struct{} // signals a proof that the registry may not have
	unkept      sync.Map      // an unkeptProof by each accused log
	news        wake.Signal   // wakes the indexer
	alert       func(subject, text string)

	cfg    *config.Config
	poll   time.Duration
	logger *slog.Logger

	// turn selects which witness is asked for the registry's newest head and for a new root.json
	turn atomic.Uint64

	// looking has an element while the registry is asked for news; guards the following
	looking    chan struct{}
	lastPoll   time.Time         // when the last poll ended
	polled     int64             // the version of root.json at the last poll
	unknownKey declaration.KeyID // the key that caused the last poll

	silent    sync.Map    // by URL: whether a witness failed to show the registry when it was last asked
	unchecked chan []byte // see checkLater
	hurry     wake.Signal // brings the next poll forward
	saving    sync.Mutex  // held while finalFile is written

	stopped   chan struct{}                 // closed when the node stops
	lastHeads takeover.Questions            // see askSignedLast
	replayed  atomic.Pointer[roster.Roster] // see replayTo
	beats     heartbeats
	clock     clockCheck
	last      lastFinals
	contact   contact
	finals    finals                     // final heads of other members' logs
	claims    chan *cosigning.AheadError // witnesses' reports that they have signed a larger head
}

// Options are what an alliance gets from its node. All fields but Store are required.
type Options struct {
	// First is the first member with this root.json. Its state directory keeps the later versions
	// and the evidence.
	First  config.Member
	Config *config.Config
	Store  RootStore
	// Client and Dial reach the other members, by HTTP and for gossip.
	Client *http.Client
	Dial   func(ctx context.Context, network, address string) (net.Conn, error)
	// Alert tells the operator of an event that is no condition. It must not block.
	Alert  func(subject, text string)
	Logger *slog.Logger
}

// RootStore keeps the versions of root.json for the next writer of a log that several machines
// share.
type RootStore interface {
	// ShareRoots makes a directory and the store hold the same versions.
	ShareRoots(dir string) error
	// PutRoot stores a new version under its file name.
	PutRoot(name string, file []byte) error
}

// Open reads root.json, and the later versions and evidence in the first member's state directory.
func Open(opts Options) (a *Alliance, err error) {
	a = &Alliance{
		cfg:         opts.Config,
		poll:        time.Duration(opts.Config.Peers.Poll),
		logger:      opts.Logger,
		alert:       opts.Alert,
		dial:        opts.Dial,
		nodes:       remote.New(client.HTTPOptions{Transport: mirror.Metered(opts.Client.Transport), Tries: 1}),
		collector:   cosigning.New(opts.Client, 0),
		claims:      make(chan *cosigning.AheadError, 16),
		looking:     make(chan struct{}, 1),
		newEvidence: make(chan struct{}, 1),
		unchecked:   make(chan []byte, 1),
		news:        wake.New(),
		hurry:       wake.New(),
		stopped:     make(chan struct{}),
	}
	a.Crossing.alliance, a.Crossing.files = a, folder.CrossingOf(opts.First)
	a.Crossing.SetStage(a.Crossing.files.Stage())
	if a.follower, err = a.versions.open(opts.First, opts.Store); err != nil {
		return nil, err
	}
	a.registryCache().Load(a.follower)
	a.evidence, err = evidencestore.Open(opts.First.State)
	return a, err
}

// Connect reads the registry from this node's disk and prepares gossip, once all local logs are
// open. Call it before the ports open. Until the registry is read, trust.json decides who may
// publish, and it may still list a key that was retired long ago.
func (a *Alliance) Connect(ctx context.Context) error {
	a.readStoredRegistry(ctx)
	a.cacheRegistry()
	return a.openGossip()
}

// registryCache lies in state/, because the node believes it and data/ is not trusted so far.
func (a *Alliance) registryCache() memory.Cache { return memory.Cache(a.versions.dir()) }

// CachedRoster returns the final roster that this node has saved last, or an empty one.
func (a *Alliance) CachedRoster() *roster.Roster { return a.follower.Cached() }

// maxUncached is how many entries of the registry a start may have to replay: a day's anchors.
const maxUncached = 24

func (a *Alliance) cacheRegistry() {
	if a.Roster().Size() > a.follower.Cached().Size()+maxUncached {
		a.registryCache().Save(a.follower)
	}
}

// Routes adds what every node of an alliance serves below base. gate limits the readers of what is
// on the disk.
func (a *Alliance) Routes(mux *http.ServeMux, base string, gate func(http.Handler) http.Handler) {
	mux.HandleFunc("GET "+base+"/root.json", a.rootJSON)
	mux.HandleFunc("GET "+base+"/roots/{version}", a.rootJSON)
	mux.HandleFunc("GET "+base+"/roots/{version}/registry-before", a.serveRegistryBefore)
	mux.Handle("GET "+base+"/roots/{version}/unbegun", gate(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { a.serveUnbegun(w, r) })))
	mux.HandleFunc("GET "+base+"/final/{origin}", a.serveFinal)
	mux.Handle("GET "+base+"/"+client.OwnHeadsPath, gate(http.HandlerFunc(a.serveOwnHeads)))
	mux.Handle("GET "+base+"/last-final/{origin}", gate(http.HandlerFunc(a.serveLastFinal)))
	mux.Handle("POST "+base+"/roots/{version}", crowd.AtMost(4, http.HandlerFunc(a.takeVersion)))
	mux.HandleFunc("GET "+base+"/clock", a.serveClock)
	mux.Handle("GET "+base+"/api/v1/evidence", gate(http.HandlerFunc(a.serveEvidence)))
}

// Root returns the newest version of root.json that this node knows.
func (a *Alliance) Root() *root.Root { return a.follower.Root() }

// Version returns a version of root.json by its number, or nil.
func (a *Alliance) Version(n int64) *root.Root { return a.follower.Version(n) }

// Adopt adds the next version of root.json, if the last one's keys have signed it.
func (a *Alliance) Adopt(next *root.Root) error { return a.follower.Adopt(next) }

// Newest returns the members at the registry's newest head that is final, or that a witness of this
// node has checked.
func (a *Alliance) Newest() *roster.Roster { return a.follower.Newest() }

// Known returns Roster. A node that has reached nobody since it started has only what its witness
// checked, and gets Newest.
func (a *Alliance) Known() *roster.Roster {
	if r := a.Roster(); r.Root() != nil {
		return r
	}
	return a.follower.Newest()
}

// News is told whenever the registry or a copy of a log has grown. It can wake one reader.
func (a *Alliance) News() wake.Signal { return a.news }

// Hurry brings the next poll of the registry forward.
func (a *Alliance) Hurry() { a.hurry.Tell() }

// onOwnHead is called with heads that others show and that may be of a local log.
func (a *Alliance) onOwnHead(note []byte) {
	head, _ := checkpoint.Unverified(note) // The log verifies it.
	if l := a.local.own(head.Origin); l != nil {
		l.ownHead(note)
	}
}

// Roster returns the members at the registry's last final head.
func (a *Alliance) Roster() *roster.Roster { return a.follower.Roster() }

// registryOrigin is the name of the registry, as the newest root.json has it.
func (a *Alliance) registryOrigin() string { return a.follower.Root().Terms.Registry.Origin }

// Run takes part in the alliance until ctx ends.
func (a *Alliance) Run(ctx context.Context) {
	var g sync.WaitGroup
	g.Go(func() { a.pollRegistry(ctx) })
	if a.cfg.Debug.Listen != "" { // Only the metrics read them.
		g.Go(func() { a.watchHeartbeats(ctx) })
	}
	g.Go(func() { a.checkQueued(ctx) })
	g.Go(func() { a.checkClaims(ctx) })
	g.Go(func() { a.beginLogs(ctx) })
	g.Go(func() { a.submitEvidence(ctx) })
	if a.gossip != nil {
		g.Go(func() { a.gossip.Run(ctx) })
	}
	<-ctx.Done()
	close(a.stopped)
	g.Wait()
}

// wakeAll starts a round of cosigning for every local log.
func (a *Alliance) wakeAll() {
	for _, m := range a.local.All() {
		m.wake()
	}
}
