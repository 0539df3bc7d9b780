package backup

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/rescue"
)

const (
	// poll is the time between two rounds.
	poll = 3 * time.Second
	// A part rests for restFactor times as long as a run takes, but at most for maxRest. So a small
	// pilot is saved within seconds, and a large one is not kept busy.
	restFactor = 20
	maxRest    = 5 * time.Minute
	// shortRest bounds the rest of the keys, and of a part that has failed.
	shortRest   = 15 * time.Second
	scrubPeriod = 24 * time.Hour
	// lastRoundTimeout bounds each of the two rounds at a stop: that of the logs, and that of keys and desks.
	lastRoundTimeout = 10 * time.Second
	// wholeFolder is the subject of a failure that stops all parts.
	wholeFolder = "folder"
)

// Options are what a Runner gets from its node.
type Options struct {
	// Config is the node's at its start. The runner reads the file again when it changes.
	Config *config.Config
	// Nodes reach the pilot at its public address.
	Nodes *remote.Nodes
	// Sizes returns those of the logs that the node keeps, by member, and the registry's under "".
	Sizes func() map[string]uint64
	Desks Desks
}

// Runner backs a running pilot up if its settings name a folder. Otherwise it reports that there is none.
type Runner struct {
	opts     Options
	first    *config.Config // as at the start
	saver    saver
	scrubbed time.Time
	rest     map[string]time.Time     // until when, by part
	took     map[string]time.Duration // by its last run
	// logsWanted takes a channel, which Run closes once it has tried to save the logs.
	logsWanted chan chan struct{}

	mu         sync.Mutex // guards the following
	folder     string
	isDeclined bool               // The operator wants no folder.
	started    time.Time          // with that folder
	listed     time.Time          // the logs' time in its list
	parts      map[string]outcome // by part, and for wholeFolder
}

// outcome is how a part has fared.
type outcome struct {
	good     time.Time
	err      error
	failures int // in a row
}

// NewRunner returns a runner for the pilot of opts.Config.
func NewRunner(opts Options) *Runner {
	cfg := opts.Config
	dir := filepath.Dir(filepath.Dir(cfg.Members[0].Root))
	s := saver{dir: dir, desks: opts.Desks, now: cfg.Now,
		keptKeys: &kept[string]{}, keptDesks: &kept[string]{}, keptSettings: &kept[*config.Config]{}, keptRoot: &kept[*root.Root]{}}
	return &Runner{opts: opts, first: cfg, logsWanted: make(chan chan struct{}), started: cfg.Now(), saver: s,
		rest: map[string]time.Time{}, took: map[string]time.Duration{}, folder: cfg.Backup.Folder, isDeclined: cfg.Backup.IsDeclined, parts: map[string]outcome{}}
}

// Run saves each part soon after it changes, until ctx ends.
func (r *Runner) Run(ctx context.Context) {
	for ctx.Err() == nil {
		r.round(ctx, partLogs, partKeys, partRootKeys, partDesks)
		select {
		case <-ctx.Done():
		case <-time.After(poll):
		case saved := <-r.logsWanted:
			delete(r.rest, partLogs)
			r.round(ctx, partLogs)
			close(saved)
		}
	}
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastRoundTimeout)
	defer cancel()
	clear(r.rest)
	r.saver.forgetKept()
	r.round(last, partKeys, partRootKeys, partDesks) // The logs' port is closed.
	r.saver.forgetKept()
}

// CatchUp has Run save the logs at once, and waits a while for that. The node calls it before it closes its
// port, because the backup would otherwise keep a text that was just erased for as long as the pilot is stopped.
func (r *Runner) CatchUp() {
	saved, late := make(chan struct{}), time.After(lastRoundTimeout)
	select {
	case r.logsWanted <- saved:
	case <-late:
		return
	}
	select {
	case <-saved:
	case <-late:
	}
}

func (r *Runner) round(ctx context.Context, parts ...string) {
	cfg := r.settings()
	if cfg.Backup.Folder == "" {
		return
	}
	s := &r.saver
	err := s.begin(ctx, cfg, 0)
	if errors.Is(err, errBusy) {
		return
	}
	if err != nil {
		r.note(wholeFolder, err)
		return
	}
	defer s.store.close()
	if logs := s.store.list.Logs; logs != nil {
		r.mu.Lock()
		r.listed = logs.Made
		r.mu.Unlock()
	}
	r.note(wholeFolder, errors.Join(s.tidy(), r.scrubDaily()))
	for _, part := range parts {
		begun := time.Now()
		if begun.Before(r.rest[part]) || part != partLogs && r.mustKeepCopies() {
			continue
		}
		err := r.save(ctx, part)
		if ctx.Err() != nil {
			return
		}
		r.note(part, err)
		took := time.Since(begun)
		if part == partDesks {
			took = min(took, desksWork(s.store.list.newest(partDesks)))
		}
		r.rest[part] = time.Now().Add(r.restAfter(part, took, err))
	}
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
	if err != nil && !isPartial(err) || part == partKeys || part == partRootKeys {
		return min(rest, shortRest)
	}
	return min(rest, maxRest)
}

// settings reads node.yaml again after a change. While that is damaged the last settings hold, and the part "keys" reports it.
func (r *Runner) settings() *config.Config {
	file := pilot.ConfigFile(r.saver.dir)
	cover := func(w *watch) { w.addFolder(filepath.Dir(file)) }
	cfg, err := r.saver.keptSettings.get(r.saver.now(), cover, func() (*config.Config, error) { return config.LoadFile(file) })
	if err != nil || cfg.Cities == "" {
		return r.opts.Config
	}
	if cfg.Backup != r.opts.Config.Backup {
		clear(r.rest)
		r.scrubbed, r.saver.signer = time.Time{}, nil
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

// mustKeepCopies reports whether the backup may be worth more than this pilot's folder.
func (r *Runner) mustKeepCopies() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return errors.Is(r.parts[partLogs].err, rescue.ErrAhead) || r.saver.awaitsLogs()
}

func (r *Runner) save(ctx context.Context, part string) error {
	s := &r.saver
	switch part {
	case partKeys:
		return s.saveKeys()
	case partRootKeys:
		return s.saveRootKeys()
	case partDesks:
		return s.saveDesks(ctx)
	}
	from := rescue.Source{Place: strings.TrimSuffix(s.cfg.Members[0].URL, "/"), Nodes: r.opts.Nodes, Now: s.now}
	return s.saveLogs(ctx, from, r.opts.Sizes())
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
