package backup

import (
	"context"
	"errors"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/rescue"
)

const (
	// poll is the time between two rounds.
	poll = 3 * time.Second
	// A part rests for restFactor times as long as a run takes, but at most for maxRest. So a small
	// node is saved within seconds, and a large one is not kept busy.
	restFactor = 20
	maxRest    = 5 * time.Minute
	// shortRest bounds the rest of the keys and the complaints, and of a part that has failed.
	shortRest   = 15 * time.Second
	scrubPeriod = 24 * time.Hour
	// lastRoundTimeout bounds each of the two rounds at a stop: that of the logs, and that of the other parts.
	lastRoundTimeout = 10 * time.Second
	// wholeFolder is the subject of a failure that stops all parts.
	wholeFolder = "folder"
)

// Options are what a Runner gets from its node.
type Options struct {
	// Config is the node's at its start. The runner reads the file again when it changes.
	Config *config.Config
	Logs   Logs
	Desks  Desks
}

// Runner backs a running node up if its settings name a folder. Otherwise it reports that there is none.
// Call Open, Run and Close one after the other. The other methods are safe at any time.
type Runner struct {
	opts     Options
	first    *config.Config // as at the start
	saver    saver
	presence presence
	reading  <-chan readHeads // of a look that has not ended, or nil
	scrubbed time.Time
	rest     map[string]time.Time     // until when, by part
	took     map[string]time.Duration // by its last run
	isAhead  bool                     // A round has found the node behind its backup.

	isHeld   atomic.Bool // Open has failed.
	requests chan request
	ended    chan struct{} // is closed when Run has returned

	mu         sync.Mutex // guards the following
	folder     string
	isDeclined bool               // The operator wants no folder.
	started    time.Time          // with that folder
	listed     time.Time          // the logs' time in its list
	parts      map[string]outcome // by part, and for wholeFolder
}

// request asks Run for a round, which may wait for the folder until the channel abandoned is closed.
type request struct {
	abandoned <-chan struct{}
	answer    chan<- error
}

// outcome is how a part has fared.
type outcome struct {
	good     time.Time
	err      error
	failures int // in a row
}

// NewRunner returns a runner for the node of opts.Config.
func NewRunner(opts Options) *Runner {
	cfg := opts.Config
	s := saver{
		desks: opts.Desks, now: cfg.Now,
		keptKeys: &kept[string]{}, keptComplaints: &kept[string]{}, keptDesks: &kept[string]{},
		keptSettings: &kept[*config.Config]{}, keptRoot: &kept[*root.Root]{},
	}
	return &Runner{
		opts: opts, first: cfg, saver: s, rest: map[string]time.Time{}, took: map[string]time.Duration{},
		requests: make(chan request), ended: make(chan struct{}),
		folder: cfg.Backup.Folder, isDeclined: cfg.Backup.IsDeclined, started: cfg.Now(), parts: map[string]outcome{},
	}
}

// Run saves each part soon after it changes, until ctx ends. The node must stop if it returns an error. That is
// ErrReadable, or wraps rescue.ErrAhead.
func (r *Runner) Run(ctx context.Context) error {
	defer close(r.ended)
	if r.isHeld.Load() {
		return r.awaitFolder(ctx)
	}

	err := r.round(ctx, 0, allParts()...)
	for ctx.Err() == nil && !r.isAhead {
		select {
		case <-ctx.Done():
		case <-time.After(poll):
			err = r.round(ctx, 0, allParts()...)
		case asked := <-r.requests:
			err = r.answer(ctx, asked)
		}
	}
	if r.isAhead {
		return err
	}
	return nil
}

// Save has Run save the logs, the keys with the cards and stop lists, and the complaints, in a round that begins after the
// call. It waits for the folder while ctx lasts. It returns nil if the folder then has all that, or the node has none.
func (r *Runner) Save(ctx context.Context) error {
	if r.isHeld.Load() {
		return errors.New("the node has not been able to read its backup since it started")
	}

	answer := make(chan error, 1)
	select {
	case r.requests <- request{ctx.Done(), answer}:
	case <-r.ended:
		return errors.New("the node is stopping")
	case <-ctx.Done():
		return ctx.Err()
	}

	select {
	case err := <-answer:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// answer runs the round of a request. Once it has the folder, it finishes although the caller may have gone.
func (r *Runner) answer(ctx context.Context, asked request) (err error) {
	defer func() { asked.answer <- err }()
	r.forgetRests()

	const patience = time.Second
	for {
		err = r.round(ctx, patience, partLogs, partKeys, partComplaints)
		if !errors.Is(err, errBusy) || ctx.Err() != nil {
			break
		}
		select {
		case <-asked.abandoned:
			return err
		default:
		}
	}
	return err
}

// forgetRests makes the next round look at everything.
func (r *Runner) forgetRests() {
	clear(r.rest)
	r.saver.forgetKept()
	r.saver.logsGrowth = Growth{}
}

// Close saves all parts once more, if the node has run, and gives the folder up. The node calls it when it takes no
// more requests, and its logs are still open.
func (r *Runner) Close(ctx context.Context) {
	defer r.presence.release()
	defer r.saver.forgetKept()
	select {
	case <-r.ended:
	default:
		return
	}

	clear(r.rest)
	r.saver.forgetKept()
	for _, parts := range [][]string{{partLogs}, allParts()[1:]} {
		if r.isHeld.Load() || r.isAhead {
			return
		}
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastRoundTimeout)
		_ = r.round(last, lastRoundTimeout/2, parts...) // Nobody is left to tell.
		cancel()
	}
}

// Folder returns the backup's, or "".
func (r *Runner) Folder() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.folder
}

var errNotWriter = errors.New("another machine may have taken over the logs, and only their writer saves them")

// round saves those of some parts that don't rest. It waits for the folder for up to patience. Its error leaves out the
// damaged files, for which an earlier copy stands in.
func (r *Runner) round(ctx context.Context, patience time.Duration, parts ...string) error {
	cfg := r.settings()
	if cfg.Backup.Folder == "" {
		r.presence.release()
		return nil
	}

	s := &r.saver
	err := r.bePresent(ctx, cfg)
	if err == nil {
		err = s.begin(ctx, cfg, patience)
	}
	if err != nil {
		if !errors.Is(err, errBusy) {
			r.note(wholeFolder, err)
		}
		return err
	}
	defer s.store.close()
	if !r.opts.Logs.IsWriter() {
		return errNotWriter
	}

	if logs := s.store.list.Logs; logs != nil {
		r.mu.Lock()
		r.listed = logs.Made
		r.mu.Unlock()
	}
	untidy := errors.Join(s.tidy(), r.scrubDaily())
	err = r.saveParts(ctx, parts)
	if !r.isAhead {
		r.note(wholeFolder, errors.Join(untidy, s.dropEarlier()))
	}
	return err
}

func (r *Runner) saveParts(ctx context.Context, parts []string) (failures error) {
	for _, part := range parts {
		begun := time.Now()
		if begun.Before(r.rest[part]) || part != partLogs && r.saver.awaitsLogs() {
			continue
		}

		err := r.save(ctx, part)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		r.note(part, err)
		if errors.Is(err, rescue.ErrAhead) {
			r.isAhead = true
			return err
		}
		if !isPartial(err) {
			failures = errors.Join(failures, err)
		}

		took := time.Since(begun)
		if part == partDesks {
			took = min(took, desksWork(r.saver.store.list.newest(partDesks)))
		}
		r.rest[part] = time.Now().Add(r.restAfter(part, took, err))
	}
	return failures
}

// desksWork returns the most that a copy of the desks takes to write. The rest of a run's time is spent
// waiting for officers who send forms, and just then there is news to save.
func desksWork(last *saved) time.Duration {
	const least, perByte = 100 * time.Millisecond, 200 * time.Nanosecond // 5 MB a second
	if last == nil {
		return least
	}
	return least + time.Duration(last.Size)*perByte
}

// restAfter goes by the shorter of the last two runs. A single long one may have copied everything,
// or waited for the first heads.
func (r *Runner) restAfter(part string, took time.Duration, err error) time.Duration {
	rest := restFactor * min(took, r.took[part])
	r.took[part] = took
	if err != nil && !isPartial(err) || part == partKeys || part == partRootKeys || part == partComplaints {
		return min(rest, shortRest)
	}
	return min(rest, maxRest)
}

// settings reads node.yaml again after a change. While that is damaged the last settings hold, and the part "keys" reports it.
func (r *Runner) settings() *config.Config {
	file := r.first.File()
	if file == "" {
		return r.first
	}
	cover := func(w *watch) { w.addFolder(filepath.Dir(file)) }
	cfg, err := r.saver.keptSettings.get(r.saver.now(), cover, func() (*config.Config, error) { return config.LoadFile(file) })
	if err != nil || hostsTowns(cfg) != hostsTowns(r.first) {
		return r.opts.Config
	}
	if cfg.Backup != r.opts.Config.Backup {
		clear(r.rest)
		r.scrubbed, r.saver.signer = time.Time{}, nil
		r.reading = nil
		r.mu.Lock()
		defer r.mu.Unlock()
		r.folder, r.isDeclined, r.started = cfg.Backup.Folder, cfg.Backup.IsDeclined, r.saver.now()
		clear(r.parts)
	}
	r.opts.Config = cfg
	return cfg
}

func (r *Runner) scrubDaily() error {
	if r.saver.now().Sub(r.scrubbed).Abs() < scrubPeriod {
		return nil
	}
	if err := r.saver.scrub(); err != nil {
		return err
	}
	r.scrubbed = r.saver.now()
	return nil
}

func (r *Runner) save(ctx context.Context, part string) error {
	s := &r.saver
	switch part {
	case partKeys:
		return s.saveKeys()
	case partRootKeys:
		return s.saveRootKeys()
	case partComplaints:
		return s.saveComplaints()
	case partDesks:
		return s.saveDesks(ctx)
	}
	return s.saveLogs(ctx, r.opts.Logs)
}

func (r *Runner) note(part string, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	o := r.parts[part]
	o.err = err
	o.failures++
	if err == nil {
		o = outcome{good: r.saver.now()}
	}
	r.parts[part] = o
}
