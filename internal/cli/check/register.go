package check

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Register holds the flags of the commands that ask the local index, which is built from verified logs.
type Register struct {
	AsOf string // empty: now

	node, trust, root, workspace string
	only                         string     // if set, gaps in the bodies and heads of other cities don't count
	from                         []string   // more places like node
	fresh                        bool       // build a new index for the rules alone, and delete it afterwards
	found                        *foundLogs // while it is in use
}

// AllianceRegister returns the register of the alliance with a root file, or of the user's own if that is empty.
func AllianceRegister(a *app.App, rootFile string) (*Register, error) {
	if !a.UsesAlliance(rootFile, "") {
		return nil, app.Usage(errors.New("this needs an alliance"), "run cityproof use HOST, or give --root root.json")
	}
	return &Register{root: rootFile}, nil
}

// RegisterAt returns the register that a connection's node belongs to: its alliance's, or that of its lone log.
func RegisterAt(a *app.App, c app.Connection) *Register {
	r := &Register{trust: c.Trust, root: c.Root, workspace: c.Workspace}
	if !a.UsesAlliance(c.Root, c.Trust) {
		r.node = c.Node
	}
	return r
}

// Only says that the answer is about one city, so that gaps in other logs don't count. An empty id stands for all.
func (r *Register) Only(city string) { r.only = city }

// AboutIndex ends the help of those commands.
const AboutIndex = `

The answer comes from an index on this machine, which is first brought up to
date: from the final heads of all members of your alliance, or with --trust from
one city's log. Every entry is verified, so no server has to be trusted. If a
log can't be read, the rest is shown and the exit code is 3. The index is kept
in $XDG_CACHE_HOME/cityproof and may be deleted.`

// Flags adds the flags to cmd.
func (r *Register) Flags(cmd *cobra.Command) {
	r.SourceFlags(cmd)
	cmd.Flags().StringVar(&r.AsOf, "as-of", "", "answer for the end of this `day` (default: now)")
}

// SourceFlags is like Flags, but leaves out --as-of.
func (r *Register) SourceFlags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&r.node, "node", "", "read only from this `address` or folder")
	cmd.Flags().StringVar(&r.trust, "trust", "", "trust `file` of a city in no alliance")
	cmd.Flags().StringVar(&r.workspace, "workspace", "", "workspace `file` that names that city's node")
	app.RootFlag(cmd, &r.root)
}

// view is Use for typed queries.
func (r *Register) view(ctx context.Context, a *app.App, f func(*index.View) error) error {
	return r.Use(ctx, a, func(x *index.Index) error { return x.Read(ctx, r.AsOf, f) })
}

// Use updates the local index and calls f with it. If f succeeds but the index has gaps, it returns an error that names them.
func (r *Register) Use(ctx context.Context, a *app.App, f func(*index.Index) error) error {
	return r.useLogs(ctx, a, func(x *index.Index, _ *foundLogs) error { return f(x) })
}

// UseLogs is like Use, and also passes the logs that the index was built from.
func (r *Register) UseLogs(ctx context.Context, a *app.App, f func(*index.Index, []index.Log) error) error {
	return r.useLogs(ctx, a, func(x *index.Index, found *foundLogs) error { return f(x, found.logs) })
}

// Incomplete reports whether some log could not be read to its end. Call it only from a function that was passed to UseLogs.
func (r *Register) Incomplete() bool { return len(r.found.gaps) > 0 }

// Attachment returns an attachment of a city's log, and checks its hash. Call it only from a function that was passed to UseLogs.
func (r *Register) Attachment(ctx context.Context, city string, sum [sha256.Size]byte) ([]byte, error) {
	i := slices.IndexFunc(r.found.logs, func(l index.Log) bool { return l.City == city })
	if i < 0 {
		return nil, fmt.Errorf("there is no log of %s", city)
	}
	return r.found.copies[i].Attachment(ctx, sum)
}

// useLogs is like Use, and also passes the logs. f may add gaps.
func (r *Register) useLogs(ctx context.Context, a *app.App, f func(*index.Index, *foundLogs) error) error {
	if _, err := time.Parse(time.DateOnly, r.AsOf); r.AsOf != "" && err != nil {
		return app.Usage(fmt.Errorf("--as-of %q is not a day", r.AsOf), "write it like 2026-12-31")
	}
	if r.AsOf > a.Now().UTC().Format(time.DateOnly) {
		a.Note("warning: %s has not begun in UTC, so this is the answer for today", r.AsOf)
	}
	found, err := r.findLogs(ctx, a)
	if err != nil {
		return err
	}
	defer found.close()
	r.found = found
	dir := a.CacheFile(fmt.Sprintf("index-%.8x", sha256.Sum256([]byte(found.name))))
	if dir == "" || r.fresh {
		if dir, err = os.MkdirTemp("", "cityproof-index"); err != nil {
			return err
		}
		defer func() { _ = os.RemoveAll(dir) }()
	}
	report, end := a.Progress("indexing")
	done, total := uint64(0), found.size()
	x := index.Open(dir, index.Options{Now: a.Now, NoSearch: r.fresh, Worked: func(_ context.Context, _ time.Duration, n uint64) {
		done += n
		report(done, max(done, total, 1))
	}})
	defer func() { _ = x.Close() }()
	err = found.update(ctx, x)
	end()
	if errors.Is(err, proof.ErrMismatch) {
		return app.Refused(err, "a server sent false data, or the log was rewritten: run cityproof audit. The heads seen before are in "+dir)
	}
	if _, ok := errors.AsType[*index.LogError](err); ok {
		found.gaps, err = append(found.gaps, err), nil
	}
	if err == nil {
		err = x.Read(ctx, "", func(v *index.View) error { return found.review(ctx, a, v, r.only) })
	}
	if err == nil {
		err = f(x, found)
	}
	switch {
	case errors.Is(err, index.ErrBadQuery):
		return app.Usage(err, "--help shows examples")
	case errors.Is(err, index.ErrUnavailable):
		return app.Unknown(err, "check that the disk has room, and try again; you may delete "+dir)
	case err == nil && len(found.gaps) > 0:
		return app.Unknown(fmt.Errorf("the answer may be incomplete: %w", errors.Join(found.gaps...)), "what is shown was verified; try again later, or run cityproof audit")
	}
	return err
}

// foundLogs are the logs of one index.
type foundLogs struct {
	name   string            // of the alliance or the lone log
	heads  *audit.FinalHeads // nil for a lone log
	logs   []index.Log
	copies []*copies // their sources
	gaps   []error   // why an answer may be incomplete
	close  func()
}

func (r *Register) findLogs(ctx context.Context, a *app.App) (*foundLogs, error) {
	if a.UsesAlliance(r.root, r.trust) {
		return r.allianceLogs(ctx, a)
	}
	return r.loneLog(ctx, a)
}

func (r *Register) allianceLogs(ctx context.Context, a *app.App) (*foundLogs, error) {
	known, err := a.KnownRoot(r.root)
	if err != nil {
		return nil, err
	}
	opts := audit.AllianceOptions{Root: known, Open: a.Nodes.Open, AsOf: a.Now(), From: r.from}
	if r.node != "" {
		opts.From = []string{r.node}
	}
	heads, err := audit.Heads(ctx, opts)
	if err != nil {
		return nil, err
	}
	found := &foundLogs{name: known.Terms.Alliance, heads: heads, close: func() {}}
	for _, why := range heads.Registry.Reasons {
		found.gaps = append(found.gaps, errors.New(why))
	}
	if heads.Registry.Verdict == audit.False {
		return nil, app.Refused(errors.Join(found.gaps...), "cityproof audit --json has the proof")
	}
	if heads.Roster.Root() == nil {
		return nil, app.Unknown(errors.Join(found.gaps...), "check your network, or name a member's node with --node")
	}
	for _, h := range heads.Members {
		c := copiesAt(ctx, a, h.Nodes, h.Member.Origin())
		if h.Checkpoint == nil && !h.Empty && cmp.Or(r.only, h.Member.ID()) == h.Member.ID() {
			found.gaps = append(found.gaps, fmt.Errorf("no node shows a final head of %s", h.Member.ID()))
		}
		if h.Unconfirmed && cmp.Or(r.only, h.Member.ID()) == h.Member.ID() {
			found.gaps = append(found.gaps, fmt.Errorf("too few witnesses confirm the head of %s, so later records may be hidden", h.Member.ID()))
		}
		found.logs = append(found.logs, index.Log{City: h.Member.ID(), Roster: heads.Roster, Checkpoint: h.Checkpoint, Source: c, InDoubt: h.InDoubt})
		found.copies = append(found.copies, c)
	}
	return found, nil
}

func (r *Register) loneLog(ctx context.Context, a *app.App) (*foundLogs, error) {
	ws, err := app.FindWorkspace(r.workspace, ".")
	if err != nil {
		return nil, err
	}
	l := index.Log{URL: cmp.Or(r.node, ws.Node)}
	if l.URL == "" {
		return nil, app.Usage(errors.New("which register?"), "run cityproof use HOST for an alliance, or give --node URL and --trust FILE for one city")
	}
	if l.Trust, err = a.NeedTrust(r.trust); err != nil {
		return nil, err
	}
	log, err := openLog(ctx, l.URL)
	if err != nil {
		return nil, err
	}
	if l.Checkpoint, err = loneHead(ctx, l.Trust, log.LogReader); err == nil {
		l.City, err = ownerOf(ctx, log, l.Trust, l.Checkpoint)
	}
	if err != nil {
		log.close()
		return nil, err
	}
	c := &copies{places: []func() (*client.LogReader, error){func() (*client.LogReader, error) { return log.LogReader, nil }}}
	l.Source = c
	return &foundLogs{name: l.Trust.Origin, logs: []index.Log{l}, copies: []*copies{c}, close: log.close}, nil
}

// ownerOf verifies a lone log's head and returns its city: the one in the trust file, or else in the first valid statement.
func ownerOf(ctx context.Context, log tile.Log, trust *receipt.Trust, note []byte) (string, error) {
	head, err := checkpoint.Verify(note, trust.Log, nil)
	if err != nil {
		return "", app.Refused(fmt.Errorf("checking the log's head: %w", err), "give --trust with the trust.json of this city")
	}
	if trust.City != "" {
		return trust.City, nil
	}
	for e, err := range tile.NewTree(log, head.Checkpoint.Size, head.Checkpoint.Root).Entries(ctx, 0) {
		if err != nil {
			return "", err
		}
		if c := audit.Check(trust, nil, e); c.Signed != nil {
			return c.Signed.Statement.City, nil
		}
	}
	return trust.Origin, nil
}

func (f *foundLogs) size() (n uint64) {
	for _, l := range f.logs {
		if head, err := checkpoint.Unverified(l.Checkpoint); err == nil {
			n += head.Size
		}
	}
	return n
}

// update indexes the logs. While one can't be read, it tries again with the next copy of each.
func (f *foundLogs) update(ctx context.Context, x *index.Index) error {
	var worst error
	for more := true; more; {
		err := x.Update(ctx, f.logs)
		if _, ok := errors.AsType[*index.LogError](err); !ok {
			return err
		}
		if more = false; worst == nil || errors.Is(err, proof.ErrMismatch) {
			worst = err
		}
		for _, c := range f.copies {
			more = c.next() || more
		}
	}
	return worst
}

// review warns of forks, and collects the gaps of the index.
func (f *foundLogs) review(ctx context.Context, a *app.App, v *index.View, only string) error {
	cities, err := v.Cities(ctx)
	for _, c := range cities {
		if only != "" && c.ID != only {
			continue
		}
		if c.InDoubt {
			a.Note("%s", a.Fit("warning: "+c.ID+" signed two histories; this is the witnessed one"))
		}
		if c.Erased > 0 {
			a.Note("%s", a.Fit(fmt.Sprintf("note: %s erased %s, which no answer can include", c.ID, term.Count(c.Erased, "text", "texts"))))
		}
		if c.Missing > 0 {
			f.gaps = append(f.gaps, fmt.Errorf("no node has %s of %s", term.Count(c.Missing, "body", "bodies"), c.ID))
		}
		if c.Void > 0 { // It was read and declares nothing. As a gap, it would spoil the exit code of every later question.
			a.Note("%s", a.Fit(fmt.Sprintf("warning: %s has %s, which no answer includes; cityproof audit says why", c.ID, term.Count(c.Void, "void entry", "void entries"))))
		}
		if c.Incomplete || c.Behind {
			f.gaps = append(f.gaps, fmt.Errorf("the log of %s is indexed only in part", c.ID))
		}
	}
	return err
}

// CityNames returns the names of all cities by id. It returns an error if a wanted id is neither empty nor among them.
func CityNames(ctx context.Context, v *index.View, lang *words.Language, wanted string) (map[string]words.Phrase, error) {
	cities, err := v.Cities(ctx)
	names := map[string]words.Phrase{}
	for _, c := range cities {
		if names[c.ID] = words.Plain(c.Name); !c.Witnessed && c.Member != nil {
			names[c.ID] = lang.Own(c.Member.GetNames())
		}
	}
	if _, ok := names[wanted]; err == nil && wanted != "" && !ok {
		err = app.Usage(fmt.Errorf("the register has no city %q on %s", wanted, v.Day),
			"the cities are: "+term.Clip(strings.Join(slices.Sorted(maps.Keys(names)), ", "), 300))
	}
	return names, err
}
