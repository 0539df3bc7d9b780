package ledger

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/ledger/recheck"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// PublisherFunc returns the key of an id if it may sign the leaf at index.
type PublisherFunc func(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool)

// Options say whose log it is. City, DB, Log, Bodies, Signer and Publisher are required.
type Options struct {
	// Obey says whether to obey the erasure notice at an index now, or never. If it says neither, the owner calls
	// FinishErasures again later. Default: now.
	Obey func(notice *declaration.Signed, index uint64) (now, never bool)

	// AwaitSecond, if it is set, makes a batch need two signatures if it changes, replaces or erases
	// a record, or gives a new record the name of a withdrawn one. It is given the batches that lack
	// the second, and keeps them for another officer.
	AwaitSecond func([]Submission) error
	// Vet must be set with AwaitSecond. It is given the new statements of every batch, and may refuse them.
	Vet func([]Submission) error
	// StopList returns the digest of the city's stop list, or "" if that can't be read. The log's writer calls it.
	// Default: every digest passes.
	StopList func() string

	// City is the member id of the log's owner.
	City string
	// DB holds the log, bodies and live records.
	DB *pebbledb.DB
	// Log is the engine over DB.
	Log *logstore.Log
	// Bodies is the store of bodies and attachments over DB.
	Bodies *bodystore.Store
	// Signer signs the log's checkpoints; its origin is the log's.
	Signer *signingkey.LogSigner
	// State is the signer's state directory, where erasures are listed for a restore. Default: nowhere.
	State string
	// Publisher says which keys may publish.
	Publisher PublisherFunc
	// FirstNumber is the lowest that NextNumber returns. Lower ones may be those of lost records.
	FirstNumber uint32
	// Quota bounds each publisher; the zero value is the default.
	Quota Quota
	// Now is the clock; default time.Now.
	Now func() time.Time
	// RefusalReason returns a reason to refuse all declarations, such as damaged data, or "". Default: always "".
	RefusalReason func() string
	// Known means that this log existed before: if nothing was signed here, its state was lost.
	Known bool
	// Backend, if it is set, gets every entry before a checkpoint covers it.
	Backend Backend
	// Unconfirmed means that the backend may have lost a head that the witnesses know. Nothing is signed until Resume.
	Unconfirmed bool
	// Held, if it is not empty, says why the log must sign nothing while it is open. It then only serves readers.
	Held string
	// OnPublish is called when there is a new published checkpoint, and must not
	// block. Default: nobody is told.
	OnPublish func()
	// Logger gets what an operator must know; default: none.
	Logger *slog.Logger
}

// Ledger is one city's log. It is safe for concurrent use.
type Ledger struct {
	obey             func(*declaration.Signed, uint64) (now, never bool)
	awaitSecond, vet func([]Submission) error
	stopList         func() string
	city             string
	origin           string
	state            string
	db               *pebbledb.DB
	log              *logstore.Log
	bodies           *bodystore.Store
	signer           *signingkey.LogSigner
	publisher        PublisherFunc
	quotas           *quotas
	now              func() time.Time
	refusalReason    func() string
	onPublish        func()
	logger           *slog.Logger
	known            bool
	firstNumber      uint32
	source           Source // of a copy; nil otherwise

	published atomic.Pointer[Published]
	readOnly  atomic.Pointer[string] // why no declarations are taken; nil: they are
	lost      atomic.Int32           // a Loss

	signing    sync.Mutex       // held while a checkpoint is made, so that one signature serves many callers
	secondPath *recheck.Checker // used under signing; nil where nothing may be signed
	backend    Backend          // nil: this disk alone holds the log
	replica    replica          // used under signing

	erasing  sync.RWMutex  // held while bodies are erased
	erasures atomic.Uint64 // see Erasures
	obeyed   atomic.Uint64 // see ObeyedSize

	finalizing sync.Mutex // held while a final head is stored
	final      atomic.Pointer[Published]
}

// Published is a checkpoint that anybody may see.
type Published struct {
	Checkpoint checkpoint.Checkpoint
	Note       []byte
}

// Open checks that the data and the signer's state belong together, signs what a
// crash left unsigned, and finishes erasures that were cut short. Where data and
// state contradict each other, or the second path finds the data wrong, it returns
// a ledger that only reads, and says why (ReadOnly); it returns an error only where nothing can be read either.
func Open(ctx context.Context, opts Options) (*Ledger, error) {
	l := &Ledger{
		city:      opts.City,
		origin:    opts.Signer.Origin(),
		state:     opts.State,
		db:        opts.DB,
		log:       opts.Log,
		bodies:    opts.Bodies,
		signer:    opts.Signer,
		publisher: opts.Publisher, obey: opts.Obey, awaitSecond: opts.AwaitSecond, vet: opts.Vet,
		stopList:      opts.StopList,
		now:           opts.Now,
		refusalReason: opts.RefusalReason,
		onPublish:     opts.OnPublish,
		logger:        opts.Logger,
		known:         opts.Known,
		backend:       opts.Backend,
		firstNumber:   opts.FirstNumber,
	}
	if l.now == nil {
		l.now = time.Now
	}
	if l.onPublish == nil {
		l.onPublish = func() {}
	}
	if l.logger == nil {
		l.logger = slog.New(slog.DiscardHandler)
	}
	l.quotas = newQuotas(opts.Quota, l.now)
	l.listErased(ctx) // An earlier release kept no list, and a crash may have come before it was written.
	if err := l.start(ctx, opts.Unconfirmed, opts.Held); err != nil {
		return nil, fmt.Errorf("opening ledger %s: %w", l.origin, err)
	}
	return l, nil
}

// start publishes the last signed checkpoint if the data bear it out, and then
// signs the head.
func (l *Ledger) start(ctx context.Context, unconfirmed bool, held string) error {
	size, root := l.log.Head()
	last, note, signed := l.signer.Last()
	if why, loss, err := l.contradiction(ctx, last, signed, size); err != nil {
		return err
	} else if why != "" {
		l.lost.Store(int32(loss))
		l.setReadOnly(why)
		if loss == LostData {
			l.eraseListed(ctx)
		}
		return l.publishStored(ctx, size)
	}
	if signed {
		l.published.Store(&Published{last, note})
	}
	if err := l.openFinal(ctx); err != nil {
		return err
	}
	if l.db.ReadOnly() {
		l.setReadOnly("the database is open for reading only")
		return nil
	}
	if held != "" {
		l.setReadOnly(held)
		return l.FinishErasures(ctx)
	}
	if unconfirmed {
		l.lost.Store(int32(Unconfirmed))
		l.SayRecovering("this node has just become its writer, and asks the witnesses for the newest head")
		return nil
	}
	err := l.openSecondPath(last)
	if err == nil && l.backend != nil {
		return nil // Flush does the rest, so that a backend that is down stops no reader.
	}
	if err == nil {
		_, err = l.cover(ctx, size)
	}
	switch {
	case err == nil:
		return l.FinishErasures(ctx)
	case errors.Is(err, signingkey.ErrHalted) && l.Published() != nil:
		return nil // what is signed is served, and ReadOnly says why there is no more
	}
	return fmt.Errorf("signing size %d, root %s: %w", size, root, err)
}

// contradiction tells the operator how the data disagrees with what this machine signed, and which of the two is lost.
// It returns "" if they agree.
func (l *Ledger) contradiction(ctx context.Context, last checkpoint.Checkpoint, signed bool, size uint64) (string, Loss, error) {
	stored, err := l.storedNote()
	if err != nil {
		return "", NotLost, err
	}
	if foreign := l.signer.Foreign(); foreign != nil && (stored == nil || !errors.Is(foreign, signingkey.ErrUnmade)) {
		return foreign.Error(), NotLost, nil
	}
	switch {
	case !signed && stored != nil:
		return "state/lastsigned is missing, but this log has signed checkpoints before. Signing from here could make a second history. " +
			"A node in an alliance now recovers by itself. If the state directory was only moved or is not mounted, put it back, but never from a backup. If it is lost, a lone city goes on with cityproof-node restore", LostState, nil
	case !signed && l.known:
		return "nothing is signed here yet, and the alliance's root.json is in the configuration: this log may have a history that this disk has lost. " +
			"The witnesses are asked. Only if this log has never run anywhere: start the node once without root.json, so that it signs its first checkpoint", LostState, nil
	case !signed:
		return "", NotLost, nil
	case last.Size > size:
		return fmt.Sprintf("the data end at size %d, but size %d is signed: the data were lost, or an old copy of the data directory was put back. "+
			"The node refills itself from its backup, and in an alliance also from the mirrors. "+
			"Nothing is signed until the data reach size %d again. If no copy has them, see cityproof-node help runbook#when-something-is-lost", size, last.Size, last.Size), LostData, nil
	}
	root, err := l.log.Root(ctx, last.Size)
	if err != nil {
		return "", NotLost, err
	}
	if root != last.Root {
		return fmt.Sprintf("the data have root %s at size %d, but root %s is signed: the data directory belongs to another history, or is damaged. "+
			"Put back the data directory that was signed, or run fsck --deep; do not delete state/", root, last.Size, last.Root), NotLost, nil
	}
	why, err := staleState(last, stored)
	if why != "" {
		return why, LostState, err
	}
	return "", NotLost, err
}

// publishStored shows the newest checkpoint that the data themselves hold, so
// that a ledger that may not sign still serves its readers.
func (l *Ledger) publishStored(ctx context.Context, size uint64) error {
	note, err := l.storedNote()
	if err != nil || note == nil {
		return err
	}
	c, err := parseStoredNote(note)
	if err != nil {
		return err
	}
	if c.Size > size {
		return nil
	}
	if root, err := l.log.Root(ctx, c.Size); err != nil || root != c.Root {
		return err
	}
	l.published.Store(&Published{c, note})
	return nil
}

// metaSigned is the key of the newest signed note as the data know it.
var metaSigned = append([]byte{pebbledb.PrefixMeta}, "signed"...)

func (l *Ledger) storedNote() ([]byte, error) { return StoredNote(l.db) }

// StoredNote returns the last signed head in a log's data, or nil. Nothing has verified it.
func StoredNote(db *pebbledb.DB) ([]byte, error) {
	note, err := db.Get(metaSigned)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	return note, err
}

func (l *Ledger) setReadOnly(why string) {
	if l.readOnly.CompareAndSwap(nil, &why) {
		l.logger.Error("log is read-only", slog.String("origin", l.origin), slog.String("reason", why))
	}
}

// ReadOnly says why no declarations are taken; empty when they are.
func (l *Ledger) ReadOnly() string {
	if why := l.readOnly.Load(); why != nil {
		return *why
	}
	if err := l.log.Halted(); err != nil {
		return "its storage has failed" + pebbledb.Remedy(err)
	}
	if err := l.signer.Halted(); durable.IsFull(err) {
		return "its storage has failed" + pebbledb.Remedy(err)
	} else if err != nil {
		return err.Error()
	}
	if l.refusalReason != nil {
		return l.refusalReason()
	}
	return ""
}

// City is the member id of the log's owner.
func (l *Ledger) City() string { return l.city }

// Origin is the log's name.
func (l *Ledger) Origin() string { return l.origin }

// VKeys are the keys that all sign each checkpoint.
func (l *Ledger) VKeys() []string { return l.signer.VKeys() }

// Published returns the newest published checkpoint; nil before the first.
func (l *Ledger) Published() *Published { return l.published.Load() }
