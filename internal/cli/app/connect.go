package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/shorthand"
)

// Connection is what a verb that talks to a node is told by its flags.
type Connection struct{ Node, grpc, Trust, Workspace, Root string }

func (c *Connection) Flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&c.Node, "node", "", "`address` of the city's node (default: the workspace's)")
	cmd.Flags().StringVar(&c.grpc, "grpc", "", "host:port of its gRPC service (default: the node says it)")
	cmd.Flags().StringVar(&c.Trust, "trust", "", "trust `file` of a city in no alliance (default: trust.json of your settings)")
	cmd.Flags().StringVar(&c.Workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above)")
	RootFlag(cmd, &c.Root)
}

// readTrust reads the trust file that was named, or the one of the user's
// settings; nil if there is none and none was named.
func (a *App) readTrust(file string) (*receipt.Trust, error) {
	named := file != ""
	if !named {
		file = a.ConfigFile("trust.json")
	}
	b, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) && !named {
		return nil, nil
	}
	if err != nil {
		return nil, Usage(fmt.Errorf("reading trust: %w", err), "get trust.json from the city, by a way that you trust")
	}
	t, err := receipt.ParseTrust(b)
	if err != nil {
		return nil, Usage(fmt.Errorf("reading trust %s: %w", file, err), "get trust.json again from the city, by a way that you trust")
	}
	return t, nil
}

// ErrNoTrust means that the user has neither named nor saved a trust file.
var ErrNoTrust = errors.New("there is no trust file, so there is nothing to check against")

// NeedTrust is readTrust where nothing can be said without one.
func (a *App) NeedTrust(file string) (*receipt.Trust, error) {
	t, err := a.readTrust(file)
	if err == nil && t == nil {
		return nil, Unknown(ErrNoTrust,
			"give --trust trust.json, from the city by a way that you trust; a receipt never brings keys along")
	}
	return t, err
}

// Dial connects to the node that the flags or the workspace name. Its answers are checked by the trust file that was named; else by
// what the alliance's registry says of the log, where one is known and has it; else by the trust file of the settings.
func (a *App) Dial(ctx context.Context, c Connection, ws shorthand.Workspace) (*client.Client, error) {
	opts := client.Options{Node: cmp.Or(c.Node, ws.Node), GRPC: c.grpc, City: ws.City, Now: a.Now}
	if opts.Node == "" && c.grpc == "" {
		return nil, Usage(errors.New("which node?"), "give --node URL, or write node: URL into cityproof.yaml")
	}
	var err error
	if c.Trust == "" && a.UsesAlliance(c.Root, "") {
		if opts.Trust, err = a.trustIn(ctx, c.Root, opts); err != nil {
			return nil, err
		}
	}
	if opts.Trust == nil {
		if opts.Trust, err = a.readTrust(c.Trust); err != nil {
			return nil, err
		}
	}
	return client.Dial(ctx, opts)
}

// trustIn is what the alliance's registry says of the log that a node has; nil if it is no member's.
func (a *App) trustIn(ctx context.Context, rootFile string, opts client.Options) (*receipt.Trust, error) {
	c, err := client.Dial(ctx, opts)
	if err != nil {
		return nil, err
	}
	origin := c.Known().Origin
	c.Close()
	v, err := a.NewestRoot(ctx, rootFile)
	if err != nil {
		return nil, err
	}
	head, err := a.AskFinal(ctx, v, origin)
	if err != nil {
		return nil, err
	}
	if opts.Node != "" { // the city's own node is the first to know that its keys have changed, and can't invent it
		own, err := a.finalAt(ctx, opts.Node, v, origin)
		if err == nil && own.city != nil && (head == nil || own.city.Registry.Head.Size > head.city.Registry.Head.Size) {
			head = own
		}
	}
	if head == nil || head.city == nil {
		return nil, nil
	}
	return receipt.TrustIn(head.city.Member)
}

// FindWorkspace reads the workspace that was named, or the nearest cityproof.yaml
// in dir or above. Without one it returns the zero workspace.
func FindWorkspace(file, dir string) (shorthand.Workspace, error) {
	named := file != ""
	if !named {
		file = nearest(dir)
	}
	if file == "" {
		return shorthand.Workspace{}, nil
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return shorthand.Workspace{}, Usage(fmt.Errorf("reading workspace: %w", err), "name it with --workspace FILE")
	}
	return shorthand.ParseWorkspace(b)
}

// nearest is the path of the first cityproof.yaml in dir or a folder above it.
func nearest(dir string) string {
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
