package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/ledger/scrub"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/outbox"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// member runs one log, whatever its role.
type member struct {
	rounds *semaphore.Weighted // nil unless it is a pilot's town

	cfg     config.Member
	whole   *config.Config // of the node
	logger  *slog.Logger
	network network.Network
	origin  string
	role    role
	outbox  *outbox.Outbox
	site    *site // nil for a registry
	store   pebbledb.Options
	backup  backupAtStart

	ledger  *ledger.Ledger
	db      *pebbledb.DB
	log     *logstore.Log
	bodies  *bodystore.Store
	waiting waiting
	state   *signingkey.State
	signer  *signingkey.LogSigner
	shared  *shared        // nil unless the log is in a store
	stores  []haltingStore // of the witness and the mirror, in the order of their opening

	damages *scrub.Damages
	scrub   *scrub.Scrubber // nil if scrubbing is off

	changed wake.Signal // the log has a new head, or others must sign it
	news    wake.Signal // wakes its indexer

	roundFailure atomic.Pointer[string]    // why the last round made nothing final; nil if it did, or had nothing to do
	madeFinal    atomic.Pointer[time.Time] // when a round last made a head final
	sawForeign   atomic.Bool               // a foreign head was shown since the start

	stateLost bool // the state directory was lost, and the witnesses have not answered yet
	// headsLost says that the city has the keys of a witness and a mirror, but not the heads that they
	// signed.
	headsLost bool
}

// wake starts a round of cosigning.
func (m *member) wake() { m.changed.Tell() }

// lost reports whether a part of the log is lost on this disk and is being recovered.
func (m *member) lost() bool {
	loss, _ := m.ledger.Lost()
	return loss != ledger.NotLost
}

// hasLeftHost reports whether this is a hosted town whose membership has ended, or whose log has moved
// to another node. Its log is still served, and it is no fault that it takes nothing.
func (m *member) hasLeftHost() bool {
	if m.cfg.Folder == "" {
		return false
	}
	standing := m.site.alliance.Known().Member(m.cfg.City)
	return standing != nil && (standing.Left || standing.Ended(m.origin))
}

// publishedNote returns the log's newest signed head, or nil.
func (m *member) publishedNote() []byte {
	if p := m.ledger.Published(); p != nil {
		return p.Note
	}
	return nil
}

// fit returns an error while this machine must not use the member's keys.
func (m *member) fit() error {
	if m.shared.inDoubt() {
		return errors.New(m.shared.trouble())
	}
	return errors.Join(m.state.InPlace(), m.foreign(), m.backup.unread)
}

// open opens everything that belongs to one log. After an error the caller must close it.
func (m *member) open(ctx context.Context, logs map[string]*shared, chooseRole func(*member) (role, error)) (err error) {
	if m.origin, err = m.cfg.Origin(); err != nil {
		return err
	}
	m.shared = logs[m.origin]
	m.watchDamage(m.logger)
	if m.signer, err = m.openSigner(); err != nil {
		return err
	}
	if m.role, err = chooseRole(m); err != nil {
		return err
	}
	if err = m.openLog(ctx); err != nil {
		return err
	}
	m.openScrub(m.whole.Scrub, m.logger)
	return m.role.open(ctx)
}

// refusalReason says why the log refuses all declarations, or returns "".
func (m *member) refusalReason() string {
	if why := cmp.Or(m.damages.Reason(), m.shared.trouble()); why != "" {
		return why
	}
	return m.role.refusalReason()
}

// openLog opens the member's log. It reads the stored foreign heads first, so that a halted log
// signs nothing.
func (m *member) openLog(ctx context.Context) (err error) {
	// What an earlier release has left there would keep erased bodies on disk.
	if err = os.RemoveAll(folder.CheckpointDir(m.cfg)); err != nil {
		return err
	}
	if m.db, err = pebbledb.Open(m.cfg.Data, m.store); err != nil {
		return err
	}
	// An entry's identity is computed from the entry (package declaration).
	if m.log, err = logstore.Open(m.db, logstore.Options{PureIdentity: true, OnDamage: m.foundDamage, Logger: m.logger}); err != nil {
		return err
	}
	if err = m.findForeign(m.logger); err != nil {
		return err
	}
	if err = m.checkSavedHead(ctx); err != nil {
		return err
	}
	var awaitSecond func([]ledger.Submission) error
	m.waiting = newWaiting(m.cfg, m.whole.Now)
	if m.cfg.TwoSignatures {
		awaitSecond = m.waiting.awaitSecond
	}
	opts := ledger.Options{
		AwaitSecond:   awaitSecond,
		Vet:           m.waiting.vet,
		StopList:      stopfile.InTray(m.cfg.Tray, m.cfg.City).Digests(),
		City:          m.cfg.City,
		DB:            m.db,
		Log:           m.log,
		Bodies:        m.openBodies(),
		Signer:        m.signer,
		FirstNumber:   m.cfg.FirstNumber,
		State:         m.cfg.State,
		Publisher:     m.role.publisher,
		Obey:          m.role.obey,
		Quota:         ledger.Quota{StatementsPerHour: m.whole.Limits.StatementsPerHour, BytesPerDay: m.whole.Limits.BytesPerDay},
		Now:           m.whole.Now,
		RefusalReason: m.refusalReason,
		Known:         m.stateLost,
		OnPublish: func() {
			m.wake()
			m.news.Tell()
		},
		Logger: m.logger,
	}
	if m.shared != nil {
		opts.Backend, opts.Unconfirmed = m.shared, m.shared.askFirst
	}
	if m.backup.unread != nil {
		opts.Held = m.backup.unread.Error()
	}
	m.ledger, err = ledger.Open(ctx, opts)
	return err
}

// openSigner reads the log keys and locks the state directory: from then on no
// other process signs for this log on this disk.
func (m *member) openSigner() (*signingkey.LogSigner, error) {
	ed, pq, err := folder.LogKeys(m.cfg.Keys)
	if err != nil {
		return nil, err
	}
	if err := m.openState(); err != nil {
		return nil, err
	}
	nextEd, nextPQ, err := folder.NextLogKeys(m.cfg.Keys)
	if err != nil {
		return nil, err
	}
	return signingkey.NewTurningLogSigner(m.origin, ed, pq, nextEd, nextPQ, m.state)
}

// close closes everything that is open, users before what they use.
func (m *member) close() error {
	var errs []error
	if m.log != nil {
		m.log.Close()
	}
	if m.db != nil {
		errs = append(errs, m.db.Close())
	}
	for _, store := range slices.Backward(m.stores) {
		errs = append(errs, store.Close())
	}
	if m.state != nil {
		errs = append(errs, m.state.Close())
	}
	return errors.Join(errs...)
}

// openState opens the member's state directory. In an alliance it creates a missing one and marks
// it as lost.
func (m *member) openState() error {
	state, err := signingkey.OpenState(m.cfg.State)
	if err != nil {
		if errors.Is(err, signingkey.ErrLocked) {
			err = fmt.Errorf("%w: is this node running already? Two nodes must never sign for one log", err)
		}
		return err
	}
	m.state = state
	if m.cfg.Root != "" && errors.Is(state.Foreign(), signingkey.ErrUnmade) {
		if err := errors.Join(os.WriteFile(m.lostMark(), nil, 0o600), durable.SyncDir(m.cfg.State), state.Close()); err != nil {
			return err
		}
		if m.state, err = signingkey.MakeState(m.cfg.State); err != nil {
			return err
		}
	}
	_, err = os.Stat(m.lostMark())
	m.stateLost = err == nil
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return err
}

func (m *member) lostMark() string { return folder.LostMark(m.cfg) }
