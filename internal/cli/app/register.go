package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Register holds the flags of the commands that ask the local index, which is built from verified logs.
type Register struct {
	AsOf string // empty: now
	// Repeatable and Held are as in local.Options.
	Repeatable bool
	Held       *local.Held
	// Keep is how many bytes of the log of Only stay in memory, for a command that reads it again.
	Keep int

	node, trust, root, workspace string
	organisations                string   // the operator's file
	only                         string   // if set, gaps in the bodies and heads of other cities don't count
	from                         []string // more places like node
	ownsFlags                    bool     // no other part of the command reads SourceFlags
	fresh                        bool     // build a new index for the rules alone, and delete it afterwards
	need                         local.Need
	verified                     *audit.Verified
}

// AllianceRegister returns the register of the alliance with a root file, or of the user's own if that is empty.
func AllianceRegister(a *App, rootFile string) (*Register, error) {
	if !a.Profile().UsesAlliance(rootFile, "") {
		return nil, Usage(errors.New("this needs an alliance"), "run cityproof use HOST, or give --root root.json")
	}
	return &Register{root: rootFile}, nil
}

// RegisterAt returns the register that a connection's node belongs to: its alliance's, or that of its lone log.
func RegisterAt(a *App, c Connection) *Register {
	r := &Register{trust: c.Trust, root: c.Root, workspace: c.Workspace}
	if !a.Profile().UsesAlliance(c.Root, c.Trust) {
		r.node = c.Node
	}
	return r
}

// RegisterIn is like RegisterAt, but reads only the connection's node or folder if it names one.
func RegisterIn(c Connection) *Register {
	return &Register{trust: c.Trust, root: c.Root, workspace: c.Workspace, node: c.Node}
}

// FreshRegister returns an alliance's register on a day, read from some places or else from all. Its
// index is built anew and deleted afterwards, so that an audit rests on nothing that was kept.
func FreshRegister(rootFile, asOf string, from []string, verified *audit.Verified) *Register {
	return &Register{AsOf: asOf, root: rootFile, from: from, fresh: true, verified: verified}
}

// AllianceFlag returns the flag with which cityproof audit trusts the same alliance.
func (r *Register) AllianceFlag() string {
	if r.root == "" {
		return "--alliance"
	}
	return "--root " + ShellWord(r.root)
}

// Unkept has the index built anew for the rules alone, and deleted afterwards.
func (r *Register) Unkept() { r.fresh = true }

// Only says that the answer is about one city, so that gaps in other logs don't count. An empty id stands for all.
func (r *Register) Only(city string) { r.only = city }

// Narrow is like Only, and also leaves out the logs that the answer does not need.
func (r *Register) Narrow(city string, need local.Need) { r.only, r.need = city, need }

// AboutIndex ends the help of those commands.
const AboutIndex = `

The answer comes from an index on this machine, which is first brought up to
date: from the final heads of all members of your alliance, or with --trust from
one city's log. All that it rests on is verified, so no server is trusted. If a
log can't be read, the rest is shown and the exit code is 3. The index is kept
in $XDG_CACHE_HOME/cityproof and may be deleted. If that can't be written, it is
built anew in $TMPDIR each time. The heads that you have seen are kept in
$XDG_STATE_HOME/cityproof, so a log that went back or forked is noticed.`

// Flags adds the flags to cmd.
func (r *Register) Flags(cmd *cobra.Command) {
	r.SourceFlags(cmd)
	r.OrganisationsFlag(cmd)
	cmd.Flags().StringVar(&r.AsOf, "as-of", "", "answer for the end of this `day` (default: now)")
}

// OrganisationsFlag adds the flag --organisations-file, which is among Flags.
func (r *Register) OrganisationsFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&r.organisations, "organisations-file", "", "`file` with organisations' other names, kinds and regions")
}

// directory reads the file of organisations, if one is named.
func (r *Register) directory() (index.Directory, error) {
	if r.organisations == "" {
		return index.Directory{}, nil
	}
	d, err := index.ReadDirectory(r.organisations)
	if err != nil {
		return d, Usage(err, "docs/observing.md shows such a file")
	}
	return d, nil
}

// SourceFlags adds only the flags that say where the logs are.
func (r *Register) SourceFlags(cmd *cobra.Command) {
	r.ownsFlags = true
	cmd.Flags().StringVar(&r.node, "node", "", "read only from this `address` or folder")
	cmd.Flags().StringVar(&r.trust, "trust", "", "trust `file` of a city in no alliance")
	cmd.Flags().StringVar(&r.workspace, "workspace", "", "workspace `file` that names that city's node")
	RootFlag(cmd, &r.root)
}

// View is Use for typed queries.
func (r *Register) View(ctx context.Context, a *App, f func(*index.View) error) error {
	return r.Use(ctx, a, func(x *index.Index) error { return x.Read(ctx, r.AsOf, f) })
}

// Use updates the local index and calls f with it. If f succeeds but the index has gaps, it returns an error that names them.
func (r *Register) Use(ctx context.Context, a *App, f func(*index.Index) error) error {
	return r.UseLogs(ctx, a, func(x *index.Index, _ *local.Logs) error { return f(x) })
}

// UseLogs is like Use, and also passes the logs that the index was built from. f may add gaps.
func (r *Register) UseLogs(ctx context.Context, a *App, f func(*index.Index, *local.Logs) error) error {
	if _, err := time.Parse(time.DateOnly, r.AsOf); r.AsOf != "" && err != nil {
		return Usage(fmt.Errorf("--as-of %q is not a day", r.AsOf), "write it like 2026-12-31")
	}
	if r.AsOf > a.Now().UTC().Format(time.DateOnly) {
		a.Note("warning: %s has not begun in UTC, so this is the answer for today", r.AsOf)
	}
	directory, err := r.directory()
	if err != nil {
		return err
	}
	logs, done, err := r.FindLogs(ctx, a)
	if err != nil {
		return err
	}
	defer done()
	recalled := a.objection(logs.Recalled)
	code, wayOut := Explain(recalled)
	if recalled != nil && (code == ExitFalse || logs.Heads == nil && logs.All[0].Checkpoint == nil) {
		return recalled
	}
	for i, log := range logs.All {
		if log.City == r.only {
			logs.Copies[i].Keep(r.Keep)
		}
	}
	opts := local.Options{
		NoSearch:   r.fresh,
		NoFacets:   r.fresh,
		Directory:  directory,
		Repeatable: r.Repeatable,
		Held:       r.Held,
		Now:        r.clock(a, logs),
		Progress:   func() (func(done, total uint64), func()) { return a.Progress("indexing") },
		Remark:     func(line string) { a.Note("%s", a.Fit(line)) },
	}
	if r.organisations == "" { // That file's names are looked for in all logs.
		opts.Need = r.need
	}
	if !r.fresh {
		folder := logs.Folder()
		if directory.Merges() { // Other merges have an index built anew.
			folder += "-merged"
		}
		opts.Dir = a.Profile().CacheFile(folder)
	}
	kept := opts.Dir
	opts.Unkept = func() {
		a.Note("%s", a.Fit("warning: "+kept+" can't be written, so the index is built anew each time. "+
			"To keep it, set XDG_CACHE_HOME to a folder that you can write, on a disk with room."))
		kept = ""
	}
	err = logs.Use(ctx, opts, func(x *index.Index) error { return f(x, logs) })
	_, falsified := errors.AsType[*local.FalseDataError](err)
	accept := ""
	if kept != "" && (falsified || logs.WentBack) {
		accept = ". Your index holds what you read before, which an audit does not compare. " + audit.AcceptHint(kept)
	}
	switch {
	case falsified:
		return Refused(err, "a server sent false data, or the log was rewritten: run cityproof audit"+accept)
	case index.IsDamage(err):
		return Unknown(err, "it has been deleted: run the command again, and the logs are read anew")
	case errors.Is(err, index.ErrBadQuery):
		return Usage(err, "--help shows examples")
	case errors.Is(err, index.ErrUnavailable) && kept == "":
		return Unknown(err, "the index needs a folder: set XDG_CACHE_HOME or TMPDIR to one that you can write, on a disk with room")
	case errors.Is(err, index.ErrUnavailable):
		return Unknown(err, "check that the disk has room, and try again; you may delete "+kept)
	case err == nil && len(logs.Gaps) > 0:
		if wayOut == "" && r.readsFolder() {
			wayOut = archiveHint
		}
		return Unknown(fmt.Errorf("the answer may be incomplete: %w", errors.Join(logs.Gaps...)), "what is shown was verified; "+cmp.Or(wayOut, "try again later, or run cityproof audit")+accept)
	}
	return Both(recalled, err)
}

// FindLogs returns the logs that the flags name, without indexing them. Call done after use.
func (r *Register) FindLogs(ctx context.Context, a *App) (logs *local.Logs, done func(), err error) {
	inAlliance := a.Profile().UsesAlliance(r.root, r.trust)
	if r.ownsFlags && inAlliance {
		a.NoEffect("trust workspace", "root.json names the logs and keys of an alliance")
	} else if r.ownsFlags && r.node != "" {
		a.NoEffect("workspace", "--node names the log")
	}
	if done = func() {}; inAlliance {
		logs, err = r.allianceLogs(ctx, a)
	} else {
		logs, done, err = r.loneLog(ctx, a)
	}
	if err == nil {
		_ = a.Recalled(logs.Recalled...) // That is for UseLogs to judge: a complaint must reach even a city that has forked.
	}
	return logs, done, err
}

func (r *Register) allianceLogs(ctx context.Context, a *App) (*local.Logs, error) {
	known, err := a.Profile().KnownRoot(r.root)
	if err != nil {
		return nil, err
	}
	a.noteGrown(known)
	opts := audit.AllianceOptions{Root: known, Open: a.Nodes.Open, AsOf: a.Now(), From: r.from, Verified: r.verified}
	if r.node != "" {
		opts.From = []string{r.node}
	}
	if !r.fresh {
		opts.Memory, opts.Cache = a.Heads(), a.Nodes.Cache
	}
	logs, err := local.OfAlliance(ctx, opts, r.only)
	if unusable, ok := errors.AsType[*local.RegistryError](err); ok && unusable.False {
		return nil, Refused(err, "cityproof audit --json has the proof")
	} else if ok && r.readsFolder() {
		return nil, Unknown(fmt.Errorf("%s is no whole archive of %s: %w", r.node, term.Line(known.Terms.Name), cmp.Or(a.brokenChain(ctx, r.node, known), err)),
			"name the folder that holds root.json and roots, or try another copy. For another alliance's archive, give its --root")
	} else if ok {
		return nil, Unknown(err, "check your network, or name a member's node or an archive's folder with --node. "+remote.StrandedAdvice)
	}
	if err == nil && !r.fresh {
		a.Profile().KeepNewer(r.root, known, logs.Heads.Roster.Roots())
	}
	return logs, err
}

func (r *Register) loneLog(ctx context.Context, a *App) (logs *local.Logs, done func(), err error) {
	ws, err := FindWorkspace(r.workspace, ".")
	if err != nil {
		return nil, nil, err
	}
	place := cmp.Or(r.node, ws.Node)
	if place == "" {
		return nil, nil, Usage(errors.New("which register?"), "run cityproof use HOST for an alliance, or give --node URL and --trust FILE for one city")
	}
	trust, err := a.Profile().NeedTrust(r.trust)
	if err != nil {
		return nil, nil, err
	}
	log, err := OpenLog(ctx, place)
	if err != nil {
		return nil, nil, err
	}
	outdated := a.CheckTrust(ctx, trust, place)
	logs, err = local.OfCity(ctx, log.LogReader, place, trust, a.Heads(), r.only)
	switch {
	case err == nil:
		logs.Outdated = outdated
		return logs, log.Close, nil
	case errors.Is(err, local.ErrNotWitnessed):
		err = Unknown(err, "try again later; cityproof audit says what is missing")
	case errors.Is(err, local.ErrHead):
		err = Refused(err, "give --trust with the trust.json of this city")
	}
	log.Close()
	return nil, nil, err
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
		err = Usage(fmt.Errorf("the register has no city %q on %s", wanted, v.Day),
			"the cities are: "+term.Clip(strings.Join(slices.Sorted(maps.Keys(names)), ", "), 300))
	}
	return names, err
}
