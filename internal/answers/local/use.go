package local

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Options say where the index is kept, and who hears of the work. The zero value works.
type Options struct {
	// Dir keeps the index between runs. If it is empty or can't be written, the index is built in
	// a temporary folder, and deleted afterwards.
	Dir string
	// Held, if set, keeps the index in Dir open after a Use without an error.
	Held *Held
	// Unkept is called if Dir can't be written.
	Unkept func()
	// Need has an effect only if the Logs were found for one city.
	Need Need
	// Repeatable says that the function given to Use has no effect until it has read all that it needs.
	// If it meets damage in the kept index, it is then called again with a new one.
	Repeatable bool
	// NoSearch, NoFacets, Now and Directory are those of index.Options.
	NoSearch  bool
	NoFacets  bool
	Now       func() time.Time
	Directory index.Directory
	// Progress is called when indexing begins. It returns a function that hears how many entries
	// are done of those that the index lacked, and one that is called at the end.
	Progress func() (report func(done, total uint64), end func())
	// Remark is called with each line that a reader should know, but that is no gap.
	Remark func(line string)
}

// Folder returns a name for Options.Dir that differs for each alliance and each lone log.
func (l *Logs) Folder() string { return fmt.Sprintf("index-%.8x", sha256.Sum256([]byte(l.name))) }

// FalseDataError says that a log's entries do not lead to its head, or that the head does not
// extend the one in the index.
type FalseDataError struct{ Err error }

func (e *FalseDataError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *FalseDataError) Unwrap() error { return e.Err }

// Use brings the index up to date, and calls f with it. A log that can't be read is no error, but
// is added to l.Gaps. Use returns f's error, a *FalseDataError, or an error of the index.
func (l *Logs) Use(ctx context.Context, opts Options, f func(*index.Index) error) error {
	if opts.Remark == nil {
		opts.Remark = func(string) {}
	}
	if opts.Unkept == nil {
		opts.Unkept = func() {}
	}
	if opts.Progress == nil {
		opts.Progress = func() (func(_, _ uint64), func()) { return func(_, _ uint64) {}, func() {} }
	}
	gaps, asked := len(l.Gaps), false
	err := l.use(ctx, opts, func(x *index.Index) error {
		asked = true
		return f(x)
	})
	if index.IsDamage(err) && (!asked || opts.Repeatable) {
		opts.Remark("note: the index was damaged, so the logs are read again")
		l.Gaps = l.Gaps[:gaps]
		for _, c := range l.Copies {
			c.Rewind()
		}
		return l.use(ctx, opts, f)
	}
	return err
}

func (l *Logs) use(ctx context.Context, opts Options, f func(*index.Index) error) error {
	kept := opts.Dir != ""
	if !kept {
		dir, err := os.MkdirTemp("", "cityproof-index")
		if err != nil {
			return fmt.Errorf("%w: %w", index.ErrUnavailable, err)
		}
		defer func() { _ = os.RemoveAll(dir) }()
		opts.Dir = dir
		opts.Held = nil
	}
	x, err := l.build(ctx, opts)
	if errors.Is(err, index.ErrUnavailable) && !index.IsDamage(err) && kept {
		_ = x.Close()
		opts.Unkept()
		opts.Dir = ""
		return l.use(ctx, opts, f)
	}
	var next *Held // While it is nil, put closes the index.
	defer func() { next.put(x) }()
	if errors.Is(err, proof.ErrMismatch) {
		return &FalseDataError{err}
	}
	if _, unread := errors.AsType[*index.LogError](err); unread {
		l.Gaps = append(l.Gaps, err)
	} else if err != nil {
		return err
	}
	if err := x.Read(ctx, "", func(v *index.View) error { return l.review(ctx, v, opts.Remark) }); err != nil {
		return err
	}
	if err := f(x); err != nil {
		return err
	}
	next = opts.Held
	return nil
}

// build opens the index and updates it. The caller closes it, also after an error.
func (l *Logs) build(ctx context.Context, opts Options) (*index.Index, error) {
	report, end := opts.Progress()
	defer end()
	var x *index.Index
	var done, total uint64
	logs := l.needed(opts.Need)
	worked := func(ctx context.Context, _ time.Duration, n uint64) {
		if done += n; done > total { // At first, and if a log must be read anew.
			total = done + unread(ctx, x, logs)
		}
		if n > 0 {
			report(done, total)
		}
	}
	x = opts.Held.open(ctx, opts.Dir, index.Options{Now: opts.Now, NoSearch: opts.NoSearch, NoFacets: opts.NoFacets, Directory: opts.Directory, Worked: worked})
	if err := l.update(ctx, x, logs); err != nil || opts.Need != Records {
		return x, err
	}
	var copies bool
	err := x.Read(ctx, "", func(v *index.View) (err error) {
		copies, err = v.HasCopies(ctx, l.only)
		return err
	})
	if err != nil || !copies || len(l.All) == 1 {
		return x, err
	}
	logs = l.All // A copy is about an organisation, whose name is spelled as in the first log that has it.
	return x, l.update(ctx, x, logs)
}

// unread returns how many entries of the logs with a Source the index lacks.
func unread(ctx context.Context, x *index.Index, logs []index.Log) (n uint64) {
	var have map[string]uint64
	_ = x.Read(ctx, "", func(v *index.View) (err error) { // Only the progress depends on it.
		have, err = v.Entries(ctx)
		return err
	})
	for _, log := range logs {
		if head, err := checkpoint.Unverified(log.Checkpoint); err == nil && log.Source != nil {
			n += head.Size - min(head.Size, have[log.City])
		}
	}
	return n
}

// update indexes the logs. While one can't be read, it tries again with the next copy of each.
func (l *Logs) update(ctx context.Context, x *index.Index, logs []index.Log) error {
	var worst error
	for more := true; more; {
		err := x.Update(ctx, logs)
		if _, unread := errors.AsType[*index.LogError](err); !unread {
			return err
		}
		if worst == nil || errors.Is(err, proof.ErrMismatch) {
			worst = err
		}
		more = false
		for _, c := range l.Copies {
			more = c.Next() || more
		}
	}
	return worst
}

// review warns of forks and of names in the directory that no record has, and collects the gaps of
// the index.
func (l *Logs) review(ctx context.Context, v *index.View, remark func(string)) error {
	unnamed, err := v.Unnamed(ctx)
	if err != nil {
		return err
	}
	for _, line := range unnamed {
		remark("warning: in the file of organisations, " + line)
	}
	cities, err := v.Cities(ctx)
	for _, c := range cities {
		if c.Missing > 0 {
			l.addUnread(c.ID, fmt.Errorf("no node has %s of %s", count(c.Missing, "body", "bodies"), c.ID))
		}
		if !l.counts(c.ID) {
			continue
		}
		l.reviewHead(ctx, &c, remark)
		if c.InDoubt {
			remark("warning: the log of " + c.ID + " signed two histories" + l.ForkOperators(c.ID).Remark() + "; this is the witnessed one")
		}
		if c.Erased > 0 {
			remark(fmt.Sprintf("note: %s erased %s, which no answer can include", c.ID, count(c.Erased, "text", "texts")))
		}
		// A void entry was read and declares nothing. As a gap, it would spoil the exit code of
		// every later question.
		if c.Void > 0 {
			remark(fmt.Sprintf("warning: %s has %s, which no answer includes; cityproof audit says why", c.ID, count(c.Void, "void entry", "void entries")))
		}
		if c.Void > 0 && l.Outdated {
			l.addGap(c.ID, fmt.Errorf("%s has entries that are void by your trust file", c.ID))
		} else if c.Void > 0 && l.Heads == nil {
			remark("note: " + receipt.OutdatedAdvice + ". If the city is in an alliance, use --root")
		}
		if c.Incomplete || c.Behind {
			l.addGap(c.ID, fmt.Errorf("the log of %s is indexed only in part", c.ID))
		}
	}
	return err
}

// reviewHead notices a log that went back before the memory began, as only the index can.
func (l *Logs) reviewHead(ctx context.Context, c *index.City, remark func(string)) {
	i := slices.IndexFunc(l.All, func(log index.Log) bool { return log.City == c.ID })
	j := slices.IndexFunc(l.Recalled, func(r audit.Continuation) bool { return r.Member == c.ID && r.Outcome != audit.Behind })
	if i < 0 || j < 0 || l.Recalled[j].Folder == "" {
		return
	}
	head, err := checkpoint.Unverified(l.Recalled[j].Note)
	if err != nil || head.Size >= c.Size {
		return
	}
	if root, _ := tile.Root(ctx, l.All[i].Source, c.Size); root == c.Root { // Another command has just indexed more.
		return
	}
	says := fmt.Sprintf("%s has size %d, and your index has size %d: the sources are behind, or the log went back", c.ID, head.Size, c.Size)
	if l.Recalled[j].OfCopy {
		remark("note: " + says)
		return
	}
	l.WentBack = true
	l.addGap(c.ID, errors.New(says))
}

func count[N int | uint64](n N, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
