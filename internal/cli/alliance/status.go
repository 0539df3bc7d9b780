package alliance

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/rootsummary"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/membership"
)

func allianceShowCommand(a *app.App) *cobra.Command {
	var rootFile string
	var asJSON bool
	cmd := &cobra.Command{
		Use: "show CITY", Short: "Show what the registry says of a member: keys, addresses, doubts", Args: cobra.ExactArgs(1),
		Example: "  cityproof alliance show nl-kanaalstad",
	}
	app.RootFlag(cmd, &rootFile)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		in, m, err := membership.FindMember(cmd.Context(), a.Profile(), rootFile, args[0])
		if err != nil {
			return err
		}
		if asJSON {
			b, err := m.Format()
			if err != nil {
				return err
			}
			return a.PrintResult(json.RawMessage(b))
		}
		a.Say("%s: %s", m.ID(), standingOf(in, m))
		term.Table(a.Out, append(membership.Rows(membership.Facts(m.Member)), history(m)...), a.Width())
		return nil
	}
	return cmd
}

// standingOf returns a member's status in a few words.
func standingOf(in *remote.Registry, m *roster.Member) string {
	var out []string
	switch w := in.Newest.Witness(m.ID()); {
	case m.Left:
		if m.Act.GetKind() == act.Remove {
			out = append(out, "was removed")
		} else {
			out = append(out, "has left")
		}
	case w != nil:
		out = append(out, "member and witness")
	default:
		out = append(out, "member")
	}
	if len(m.Doubts) > 0 {
		out = append(out, "IN DOUBT")
	}
	return strings.Join(out, ", ")
}

// accusedOf names what the open proofs of a member are against. A town does not answer for its host's keys.
func accusedOf(m *roster.Member) string {
	for _, d := range m.Doubts {
		if m.Operators(d.Key) != nil {
			return "the log of " + m.ID()
		}
	}
	return m.ID()
}

// history returns a member's stopped keys, earlier logs, open proofs and last act as table rows.
func history(m *roster.Member) (rows [][]string) {
	add := func(what, format string, args ...any) {
		rows = append(rows, []string{"  " + what, fmt.Sprintf(format, args...)})
	}
	for _, s := range m.Stopped {
		switch {
		case s.Officer != nil && s.End == nil:
			add("stopped", "officer's key %s; the registry has not yet recorded its last entry", membership.KeyName(s.Officer))
		case s.Officer != nil:
			add("stopped", "officer's key %s: it counts for entries below %d", membership.KeyName(s.Officer), *s.End)
		case s.End == nil:
			add("stopped", "log key %s; the registry has not yet recorded its last size", membership.KeyName(s.Log[0].Key))
		default:
			add("stopped", "log key %s: it counts up to size %d", membership.KeyName(s.Log[0].Key), *s.End)
		}
	}
	for _, e := range m.Earlier {
		if add("before", "the log %s, with which this one begins", e.Origin); e.Named {
			add("", "The root holders chose its end, at size %d. Any later entries were dropped.", e.End.Size)
		}
	}
	for _, d := range m.Doubts {
		add("DOUBT", "there is proof that the key %s signed two things that contradict each other: proof %x%s", membership.KeyName(d.Key.Key), d.Proof[:8], m.Operators(d.Key).Remark())
	}
	if m.InDoubt() {
		add("", "What was final stays true. Nothing newer in its log counts until the key is changed and the root holders settle the proof.")
	}
	add("last act", "%s, %s %s", act.Word(m.Act.GetKind()), m.Act.GetDeclaredAt(), term.Line(m.Act.GetReason()))
	return rows
}

// problem is an item on the to-do list of alliance status.
type problem struct {
	What string `json:"what"`
	Hint string `json:"hint"`
}

// shownStatus is the output of alliance status.
type shownStatus struct {
	Name         string            `json:"name"`
	Fingerprint  string            `json:"fingerprint"` // of the newest root.json
	RootVersion  int64             `json:"root_version"`
	RootExpires  time.Time         `json:"root_expires"`
	RegistrySize uint64            `json:"registry_size"`
	Members      map[string]string `json:"members"` // by id: what each is now
	Forked       []string          `json:"forked"`  // origins of the logs that signed two histories
	Quorum       bool              `json:"quorum"`  // enough witnesses sign
	ToDo         []problem         `json:"to_do"`

	Witnesses   map[string]shownWitness `json:"witnesses"`   // by id
	Secretariat string                  `json:"secretariat"` // its id, or empty if no member is one

	RootHolders membership.Holders `json:"root_holders,omitempty"` // of those root keys whose holder is known
	// AllBegun is set once a grown alliance has changed its witnesses: each has signed a head of every log since.
	AllBegun *bool `json:"all_begun,omitempty"`
}

// shownWitness is what alliance status has seen of a witness.
type shownWitness struct {
	Answers    bool      `json:"answers"`
	Signs      bool      `json:"signs"`                // it has just signed the registry's newest head
	LastSigned time.Time `json:"last_signed,omitzero"` // before this command asked it to
}

func allianceStatusCommand(a *app.App) *cobra.Command {
	var rootFile string
	var th app.Thresholds
	var asJSON bool
	cmd := &cobra.Command{
		Use: "status", Short: "List the members, and any problems with their remedies", Args: cobra.NoArgs,
		Long: `Lists the members, and any problems with their remedies. It asks each witness to
sign the registry's newest head again, so it notices one that still answers but
has stopped signing. Exits with 3 if too few witnesses sign.`,
	}
	app.RootFlag(cmd, &rootFile)
	th.Flags(cmd)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		in, err := a.Profile().ReadRegistry(cmd.Context(), rootFile)
		if err != nil {
			return err
		}
		s := statusOf(cmd.Context(), a, in, th)
		s.RootHolders = knownHolders(a, rootFile, in.Roster).In(in.Newest)
		if !s.Quorum {
			err = app.Unknown(errors.New("too few witnesses answer and sign, so this status may be old"), "try again when their nodes run")
		}
		if asJSON {
			return cmp.Or(a.PrintResult(s), err)
		}
		for _, origin := range s.Forked {
			heldBy := in.ByOrigin(origin).ForkOperators().Remark()
			a.Say("%s\n", a.Red(term.Hang("FORK: ", "there is proof that the log "+origin+" signed two histories"+heldBy+". Do not rely on its new entries.", a.Width())))
		}
		rootsummary.SayVersion(a, in.Newest)
		rootsummary.SayHolders(a, in.Newest, s.RootHolders)
		a.Say("\n%d members, registry at size %d:", len(slices.DeleteFunc(slices.Clone(in.Members()), func(m *roster.Member) bool { return m.Left })), s.RegistrySize)
		var rows [][]string
		for _, m := range in.Members() {
			rows = append(rows, []string{"  " + m.ID(), s.Members[m.ID()], term.Line(m.Entry.GetName())})
		}
		term.Table(a.Out, rows, a.Width())
		if s.Secretariat != "" {
			a.Say("The secretariat is %s.", s.Secretariat)
		} else if len(rows) > 0 {
			a.Say("No member is the secretariat, so nobody can ask for yearly reports;\n%s.", namingGuide)
		}
		if s.AllBegun != nil && *s.AllBegun {
			a.Say(allBegun)
		}
		sayProblems(a, s.ToDo)
		return err
	}
	return cmd
}

func sayProblems(a *app.App, list []problem) {
	if len(list) == 0 {
		a.Say("\nAll is well.")
		return
	}
	a.Say("\nTo do:")
	for _, p := range list {
		a.Say("%s\n      %s", term.Hang("  ! ", term.Line(p.What), a.Width()), term.Line(p.Hint))
	}
}

func statusOf(ctx context.Context, a *app.App, in *remote.Registry, th app.Thresholds) *shownStatus {
	v := in.Newest
	s := &shownStatus{
		Name: v.Terms.Name, Fingerprint: v.ID.String(), RootVersion: v.Version, RootExpires: v.Expires, RegistrySize: in.Size(),
		Members: map[string]string{}, Witnesses: map[string]shownWitness{}, Forked: forkedLogs(ctx, a, in), ToDo: []problem{},
		Secretariat: secretariatOf(in.Members()),
	}
	todo := func(hint, format string, args ...any) {
		s.ToDo = append(s.ToDo, problem{fmt.Sprintf(format, args...), hint})
	}
	for _, origin := range s.Forked {
		if m := in.ByOrigin(origin); m == nil || !m.InDoubt() {
			todo("cityproof watch --once", "a witness holds proof against %s that the registry does not list", origin)
		}
	}
	if v.ExpiredAt(a.Now().Add(root.RenewBefore)) {
		todo("cityproof alliance next-root", "root.json is good until %s: the root key holders must sign the next version by then", v.Expires.Format(time.DateOnly))
	}
	if v.Version > in.Root().Version {
		todo(fmt.Sprintf("cityproof alliance submit root.%d.json", v.Version), "version %d of root.json is not in the registry yet", v.Version)
	}
	for _, w := range v.Witnesses {
		if m := in.Member(w.Member); m == nil {
			todo("cityproof alliance admit "+w.Member+".join.json --key SECRETARIAT.key", "the witness %s is no member yet", w.Member)
		} else if m.Left {
			todo(membership.ReplaceWitnesses(in), "the witness %s has left", w.Member)
		} else if !isAsNamed(v, m) {
			todo("cityproof alliance next-root --update "+w.Member, "the witness %s has another key or address than root.json says", w.Member)
		}
	}
	var alone []string
	for _, m := range in.Members() {
		s.Members[m.ID()] = standingOf(in, m)
		if len(m.Doubts) > 0 {
			todo("cityproof alliance show "+m.ID(), "there is proof against %s that is not settled", accusedOf(m))
		}
		if len(m.Officers()) < 2 && !m.Left {
			alone = append(alone, m.ID())
		}
	}
	for _, m := range in.Waiting() {
		todo("cityproof alliance show "+m.ID(), "a stopped key of %s has no end yet: the registry's node enters it once the log has a final head", m.ID())
	}
	var roll remote.RollCall
	witnesses := a.Nodes.Signers(ctx, in, &roll)
	signing := 0
	for id, w := range witnesses {
		s.Witnesses[id] = shownWitness{Answers: w.Answers, Signs: w.Err == nil, LastSigned: w.Last}
		if w.Err == nil {
			signing++
		}
	}
	s.Quorum = signing >= v.Terms.Quorum
	if !s.Quorum {
		todo("start with the nodes below", "nothing can become final: it takes %d witnesses, and only %d can be seen to sign", v.Terms.Quorum, signing)
	}
	s.ToDo = append(s.ToDo, lags(ctx, a, in, &roll, witnesses, th.Thresholds)...)
	if v.HasOtherWitnessesThanItsCrossing() {
		unbegun := a.Nodes.Unbegun(ctx, v)
		s.AllBegun = new(haveAllBegun(v, unbegun))
		s.ToDo = append(s.ToDo, unbegunProblems(unbegun)...)
	}
	if len(alone) > 0 {
		todo(fmt.Sprintf("cityproof key request --label %s --city %s", membership.FreeLabel(in.Member(alone[0])), alone[0]),
			"a member with one officer can't publish if that key is lost: %s", strings.Join(alone, ", "))
	}
	return s
}

// isAsNamed reports whether a witness's entry agrees with root.json. A pilot's has other keys once it has prepared a crossing.
func isAsNamed(v *root.Root, m *roster.Member) bool {
	w := v.Witness(m.ID())
	return m.Entry.GetHttp() == w.URL && (v.IsPilot() || m.Witness.Equal(w.Key.Key()) && m.Entry.GetMirrorVkey() == w.Mirror)
}

// forkedLogs returns the origins of the logs that are proven to have signed two histories. It also
// asks the witnesses, because the registry may be down, or may be the log that forked.
func forkedLogs(ctx context.Context, a *app.App, in *remote.Registry) []string {
	origins, current := []string{}, slices.Clone(in.Newest.Log[:])
	for _, m := range in.Members() {
		if m.InDoubt() {
			origins = append(origins, m.Origin())
		}
		current = append(current, m.Log[:]...)
	}
	// The error is dropped because lags reports the witnesses that do not answer.
	kept, _ := remote.AskWitnesses(ctx, in.Newest, func(ctx context.Context, address string) ([]client.KnownEvidence, error) {
		node, err := a.Nodes.Open(address)
		if err != nil {
			return nil, err
		}
		return client.Evidence(ctx, node)
	})
	for _, k := range slices.Concat(kept...) {
		if e, err := evidence.Parse(k.Evidence); err == nil {
			if f, err := e.Verify(in.EvidenceKeys()); err == nil && f.Against(current...) {
				origins = append(origins, f.Origin)
			}
		}
	}
	slices.Sort(origins)
	return slices.Compact(origins)
}
