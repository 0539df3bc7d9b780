package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/office"
)

// Register is the local index, which is built from verified logs.
type Register struct {
	// Source says where the logs are. If it names a node or a folder, nothing else is read.
	Source Options
	// Organisations is the operator's file with their other names, or empty.
	Organisations string
	AsOf          string // empty: now
	// Repeatable and Held are as in local.Options.
	Repeatable bool
	Held       *local.Held
	// Keep is how many bytes of the log of Only stay in memory, for a command that reads it again.
	Keep int
	// SkipIdle is as in audit.AllianceOptions. A command that may sign a scorecard or a finding must not set it.
	SkipIdle bool

	only     string   // if set, gaps in the bodies and heads of other cities don't count
	from     []string // more places like Source.Node
	fresh    bool     // build a new index for the rules alone, and delete it afterwards
	need     local.Need
	verified *audit.Verified
}

// RegisterAt returns the register that a connection's node belongs to: its alliance's, or that of its lone log.
func (s *Session) RegisterAt(c Options) *Register {
	r := &Register{Source: c}
	if s.UsesAlliance(c.Root, c.Trust) {
		r.Source.Node = ""
	}
	return r
}

// FreshRegister returns an alliance's register on a day, read from some places or else from all. Its
// index is built anew and deleted afterwards, so that an audit rests on nothing that was kept.
func FreshRegister(rootFile, asOf string, from []string, verified *audit.Verified) *Register {
	return &Register{AsOf: asOf, Source: Options{Root: rootFile}, from: from, fresh: true, verified: verified}
}

// Unkept has the index built anew for the rules alone, and deleted afterwards.
func (r *Register) Unkept() { r.fresh = true }

// Only says that the answer is about one city, so that gaps in other logs don't count. An empty id stands for all.
func (r *Register) Only(city string) { r.only = city }

// Narrow is like Only, and also leaves out the logs that the answer does not need.
func (r *Register) Narrow(city string, need local.Need) { r.only, r.need = city, need }

// directory reads the file of organisations, if one is named.
func (r *Register) directory() (index.Directory, error) {
	if r.Organisations == "" {
		return index.Directory{}, nil
	}
	d, err := index.ReadDirectory(r.Organisations)
	if err != nil {
		return d, office.Misuse.Of(err, "cityproof help reference/organisations shows such a file")
	}
	return d, nil
}

// UseLogs updates the index, and calls f with it and with the logs that it was built from. f may add
// gaps. If f succeeds but the index has gaps, it returns an error that names them.
func (r *Register) UseLogs(ctx context.Context, s *Session, f func(*index.Index, *local.Logs) error) error {
	if _, err := time.Parse(time.DateOnly, r.AsOf); r.AsOf != "" && err != nil {
		return office.Misuse.Of(fmt.Errorf("--as-of %q is not a day", r.AsOf), "write it like 2026-12-31")
	}
	if r.AsOf > s.Now().UTC().Format(time.DateOnly) {
		s.Note("warning: " + r.AsOf + " has not begun in UTC, so this is the answer for today")
	}
	directory, err := r.directory()
	if err != nil {
		return err
	}
	logs, done, err := r.FindLogs(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	recalled := s.objection(logs.Recalled)
	fault, wayOut := Explain(recalled)
	if recalled != nil && (fault == office.Refusal || logs.Heads == nil && logs.All[0].Checkpoint == nil) {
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
		Now:        r.clock(s, logs),
		Progress:   func() (func(done, total uint64), func()) { return s.Progress("indexing") },
		Remark:     s.Note,
	}
	if r.Organisations == "" { // That file's names are looked for in all logs.
		opts.Need = r.need
	}
	if !r.fresh {
		folder := logs.Folder()
		if directory.Merges() { // Other merges have an index built anew.
			folder += "-merged"
		}
		opts.Dir = s.CacheFile(folder)
	}
	kept := opts.Dir
	opts.Unkept = func() {
		s.Note("warning: " + kept + " can't be written, so the index is built anew each time. " +
			"To keep it, set XDG_CACHE_HOME to a folder that you can write, on a disk with room.")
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
		return office.Refusal.Of(err, "a server sent false data, or the log was rewritten: run cityproof audit"+accept)
	case index.IsDamage(err):
		return office.Outage.Of(err, "it has been deleted: run the command again, and the logs are read anew")
	case errors.Is(err, index.ErrBadQuery):
		return office.Misuse.Of(err, "--help shows examples")
	case errors.Is(err, index.ErrUnavailable) && kept == "":
		return office.Outage.Of(err, "the index needs a folder: set XDG_CACHE_HOME or TMPDIR to one that you can write, on a disk with room")
	case errors.Is(err, index.ErrUnavailable):
		return office.Outage.Of(err, "check that the disk has room, and try again; you may delete "+kept)
	case err == nil && len(logs.Gaps) > 0:
		if wayOut == "" && r.readsFolder() {
			wayOut = archiveHint
		}
		return office.Outage.Of(fmt.Errorf("the answer may be incomplete: %w", errors.Join(logs.Gaps...)), "what is shown was verified; "+cmp.Or(wayOut, "try again later, or run cityproof audit")+accept)
	}
	return Both(recalled, err)
}

// FindLogs returns the logs of r.Source, without indexing them. Call done after use.
func (r *Register) FindLogs(ctx context.Context, s *Session) (logs *local.Logs, done func(), err error) {
	inAlliance := s.UsesAlliance(r.Source.Root, r.Source.Trust)
	if done = func() {}; inAlliance {
		logs, err = r.allianceLogs(ctx, s)
	} else {
		logs, done, err = r.loneLog(ctx, s)
	}
	if err == nil {
		_ = s.Recalled(logs.Recalled...) // That is for UseLogs to judge: a complaint must reach even a city that has forked.
	}
	return logs, done, err
}

func (r *Register) allianceLogs(ctx context.Context, s *Session) (*local.Logs, error) {
	known, err := s.KnownRoot(r.Source.Root)
	if err != nil {
		return nil, err
	}
	s.UsedAlliance(known)
	opts := audit.AllianceOptions{Root: known, Open: s.Nodes.Open, AsOf: s.Now(), From: r.from, Verified: r.verified, SkipIdle: r.SkipIdle}
	if r.Source.Node != "" {
		opts.From = []string{r.Source.Node}
	}
	if !r.fresh {
		opts.Memory, opts.Cache = s.Heads(), s.Nodes.Cache
	}
	logs, err := local.OfAlliance(ctx, opts, r.only)
	if unusable, ok := errors.AsType[*local.RegistryError](err); ok && unusable.False {
		return nil, office.Refusal.Of(err, "cityproof audit --json has the proof")
	} else if ok && r.readsFolder() {
		return nil, office.Outage.Of(fmt.Errorf("%s is no whole archive of %s: %w", r.Source.Node, oneLine(known.Terms.Name), cmp.Or(s.brokenChain(ctx, r.Source.Node, known), err)),
			"name the folder that holds root.json and roots, or try another copy. For another alliance's archive, give its --root")
	} else if ok {
		return nil, office.Outage.Of(err, "check your network, or name a member's node or an archive's folder with --node. "+remote.StrandedAdvice)
	}
	if err == nil && len(logs.Heads.Late) > 0 {
		s.Note("note: went on without an answer from " + oneLine(strings.Join(logs.Heads.Late, ", ")) + ".")
	}
	if err == nil && !r.fresh {
		s.KeepNewer(r.Source.Root, known, logs.Heads.Roster.Roots())
	}
	return logs, err
}

func (r *Register) loneLog(ctx context.Context, s *Session) (logs *local.Logs, done func(), err error) {
	ws, err := FindWorkspace(r.Source.Workspace, ".")
	if err != nil {
		return nil, nil, err
	}
	place := cmp.Or(r.Source.Node, ws.Node)
	if place == "" {
		return nil, nil, office.Misuse.Of(errors.New("which register?"), "run cityproof use HOST once, with the address of a city's site; or give --node URL and --trust FILE")
	}
	trust, err := s.NeedTrust(r.Source.Trust)
	if err != nil {
		return nil, nil, err
	}
	log, err := OpenLog(ctx, s.Nodes.Network, place)
	if err != nil {
		return nil, nil, err
	}
	outdated := s.CheckTrust(ctx, trust, place)
	logs, err = local.OfCity(ctx, log.LogReader, place, trust, s.Heads(), r.only)
	switch {
	case err == nil:
		logs.Outdated = outdated
		return logs, log.Close, nil
	case errors.Is(err, local.ErrNotWitnessed):
		err = office.Outage.Of(err, "try again later; cityproof audit says what is missing")
	case errors.Is(err, local.ErrHead):
		err = office.Refusal.Of(err, "give --trust with the trust.json of this city")
	}
	log.Close()
	return nil, nil, err
}
