package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Connection holds the flags of a command that talks to a node.
type Connection struct{ Node, grpc, Trust, Workspace, Root string }

// Flags adds the flags to cmd.
func (c *Connection) Flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&c.Node, "node", "", "`address` of the city's node (default: the workspace's)")
	cmd.Flags().StringVar(&c.grpc, "grpc", "", "host:port of its gRPC service (default: use its web port)")
	cmd.Flags().StringVar(&c.Trust, "trust", "", "trust `file` of a city in no alliance (default: trust.json in your settings folder)")
	cmd.Flags().StringVar(&c.Workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above)")
	RootFlag(cmd, &c.Root)
}

// Dial connects to the node that the flags or the workspace name. It checks the node's answers with the first of
// these that applies: the --trust file, the log's keys in the alliance's registry, the trust file in the user's
// settings.
func (a *App) Dial(ctx context.Context, c Connection, ws shorthand.Workspace) (*client.Client, error) {
	node, _, err := a.dial(ctx, c, ws)
	return node, err
}

func (a *App) dialNamed(ctx context.Context, c Connection, ws shorthand.Workspace) (node *client.Client, log KnownLog, err error) {
	a.use("node")
	opts := client.Options{Node: cmp.Or(c.Node, ws.Node), GRPC: c.grpc, City: ws.City, Now: a.Now}
	if opts.Node == "" && c.grpc == "" {
		return nil, log, Usage(errors.New("which node?"), "give --node URL, or write node: URL into cityproof.yaml")
	}
	if c.Trust == "" && a.Profile().UsesAlliance(c.Root, "") {
		if log, err = a.memberAt(ctx, c.Root, &opts); err == nil && log.Member != nil {
			opts.Trust, err = receipt.TrustIn(log.Member)
		}
		if err != nil {
			return nil, log, err
		}
	}
	if opts.Trust == nil {
		if opts.Trust, err = a.Profile().Trust(c.Trust); err != nil {
			return nil, log, err
		}
		a.CheckTrust(ctx, opts.Trust, opts.Node)
	}
	log.Trust = opts.Trust
	node, err = client.Dial(ctx, opts)
	return node, log, err
}

// memberAt returns what the alliance knows of a node's log. Member is nil if it belongs to none. It sets
// opts.City, so that the node can't name another city when it is asked again.
func (a *App) memberAt(ctx context.Context, rootFile string, opts *client.Options) (log KnownLog, err error) {
	c, err := client.Dial(ctx, *opts)
	if err != nil {
		return log, err
	}
	origin, city := c.Known().Origin, c.Known().City
	c.Close()
	opts.City = city
	v, err := a.Profile().NewestRoot(ctx, rootFile, opts.Node)
	if err != nil {
		return log, err
	}
	head, err := a.Nodes.NewestFinal(ctx, v, origin)
	if err != nil {
		return log, err
	}
	if opts.Node != "" { // the city's node learns of key changes first, and cannot forge them
		own, err := a.Nodes.VerifiedFinalAt(ctx, opts.Node, v, origin)
		if err == nil && own.City != nil && (head == nil || own.City.Registry.Head.Size > head.City.Registry.Head.Size) {
			head = own
		}
	}
	if head == nil || head.City == nil {
		m, err := a.memberWithoutHead(ctx, v, origin, city, rootFile != "")
		return KnownLog{Root: v, Member: m}, err
	}
	return KnownLog{Root: v, Member: a.Nodes.NewestStanding(ctx, v, head), Final: head.Trimmed.Checkpoint}, nil
}

// memberWithoutHead is memberAt for a log of which nothing is final. A stranger's log is an error if it claims a member's
// name, or if the user has named the alliance.
func (a *App) memberWithoutHead(ctx context.Context, v *root.Root, origin, city string, named bool) (*roster.Member, error) {
	in, err := a.Profile().AwaitRegistry(ctx, v, 1)
	if err != nil {
		return nil, err
	}
	const hint = "cityproof alliance show CITY prints a member's address; for a log outside the alliance, give --trust"
	switch m := in.Member(city); {
	case m != nil && m.Origin() == origin:
		return m, nil
	case m != nil:
		return nil, Refused(fmt.Errorf("this node claims to be %s, but that city's log is %s, not %s", city, m.Origin(), origin), hint)
	case named:
		return nil, Unknown(fmt.Errorf("%s is no member of this alliance", city), hint)
	}
	return nil, nil
}

// FindWorkspace reads the workspace that was named, or the nearest cityproof.yaml
// in dir or above. Without one it returns the zero workspace.
func FindWorkspace(file, dir string) (shorthand.Workspace, error) {
	named := file != ""
	if !named {
		file = NearestWorkspace(dir)
	}
	if file == "" {
		return shorthand.Workspace{}, nil
	}
	b, err := userfile.ReadText(file, draft.MaxDocument)
	if err != nil {
		return shorthand.Workspace{}, Usage(fmt.Errorf("reading workspace: %w", err), "name it with --workspace FILE")
	}
	return shorthand.ParseWorkspace(b)
}

// NearestWorkspace returns the path of the first cityproof.yaml in dir or above, or "".
func NearestWorkspace(dir string) string {
	dir, err := filepath.Abs(dir)
	for err == nil {
		file := filepath.Join(dir, shorthand.WorkspaceFile)
		if st, err := os.Stat(file); err == nil && st.Mode().IsRegular() {
			return file
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return ""
		}
		dir = parent
	}
	return ""
}

// RootFlag adds the flag --root to cmd.
func RootFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "root", "", "root.json of the alliance (default: the one that cityproof use saved)")
}
