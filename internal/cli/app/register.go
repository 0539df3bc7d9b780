package app

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Register holds the flags of the commands that ask the local index, which is built from verified logs.
type Register struct {
	connect.Register
	ownsFlags bool // no other part of the command reads SourceFlags
}

// RegisterAt returns the register that a connection's node belongs to: its alliance's, or that of its lone log.
func RegisterAt(a *App, c Connection) *Register {
	return &Register{Register: *a.Session().RegisterAt(connect.Options(c))}
}

// RegisterIn is like RegisterAt, but reads only the connection's node or folder if it names one.
func RegisterIn(c Connection) *Register {
	return &Register{Register: connect.Register{Source: connect.Options(c)}}
}

// FreshRegister is connect.FreshRegister.
func FreshRegister(rootFile, asOf string, from []string, verified *audit.Verified) *Register {
	return &Register{Register: *connect.FreshRegister(rootFile, asOf, from, verified)}
}

// AllianceRegister returns the register of the alliance with a root file, or of the user's own if that is empty.
func AllianceRegister(a *App, rootFile string) (*Register, error) {
	if !a.Profile().UsesAlliance(rootFile, "") {
		return nil, Usage(errors.New("this needs an alliance"), "run cityproof use HOST, or give --root root.json")
	}
	return &Register{Register: connect.Register{Source: connect.Options{Root: rootFile}}}, nil
}

// AllianceFlag returns the flag with which cityproof audit trusts the same alliance.
func (r *Register) AllianceFlag() string {
	if r.Source.Root == "" {
		return "--alliance"
	}
	return "--root " + ShellWord(r.Source.Root)
}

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
	cmd.Flags().StringVar(&r.Organisations, "organisations-file", "", "`file` with organisations' other names, kinds and regions")
}

// SourceFlags adds only the flags that say where the logs are.
func (r *Register) SourceFlags(cmd *cobra.Command) {
	r.ownsFlags = true
	cmd.Flags().StringVar(&r.Source.Node, "node", "", "read only from this `address` or folder")
	cmd.Flags().StringVar(&r.Source.Trust, "trust", "", "trust `file` of a city in no alliance")
	cmd.Flags().StringVar(&r.Source.Workspace, "workspace", "", "workspace `file` that names that city's node")
	RootFlag(cmd, &r.Source.Root)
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

// View is Use for typed queries.
func (r *Register) View(ctx context.Context, a *App, f func(*index.View) error) error {
	return r.Use(ctx, a, func(x *index.Index) error { return x.Read(ctx, r.AsOf, f) })
}

// Use is UseLogs for a function that needs only the index.
func (r *Register) Use(ctx context.Context, a *App, f func(*index.Index) error) error {
	return r.UseLogs(ctx, a, func(x *index.Index, _ *local.Logs) error { return f(x) })
}

// UseLogs is connect.Register.UseLogs for a command.
func (r *Register) UseLogs(ctx context.Context, a *App, f func(*index.Index, *local.Logs) error) error {
	r.noteIdleFlags(a)
	return r.Register.UseLogs(ctx, a.Session(), f)
}

// FindLogs is connect.Register.FindLogs for a command.
func (r *Register) FindLogs(ctx context.Context, a *App) (logs *local.Logs, done func(), err error) {
	r.noteIdleFlags(a)
	return r.Register.FindLogs(ctx, a.Session())
}

func (r *Register) noteIdleFlags(a *App) {
	switch {
	case !r.ownsFlags:
	case a.Profile().UsesAlliance(r.Source.Root, r.Source.Trust):
		a.NoEffect("trust workspace", "root.json names the logs and keys of an alliance")
	case r.Source.Node != "":
		a.NoEffect("workspace", "--node names the log")
	}
}
