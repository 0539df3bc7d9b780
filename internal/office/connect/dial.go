package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// Dial connects to the node that the options or the workspace name. It checks the node's answers with the first of
// these that applies: the --trust file, the log's keys in the alliance's registry, the trust file in the user's
// settings.
func (s *Session) Dial(ctx context.Context, c Options, ws shorthand.Workspace) (*client.Client, error) {
	node, _, err := s.dial(ctx, c, ws)
	return node, err
}

// dial connects to the node of s.City, if that is set.
func (s *Session) dial(ctx context.Context, c Options, ws shorthand.Workspace) (*client.Client, KnownLog, error) {
	if s.City == "" {
		return s.dialNamed(ctx, c, ws)
	}
	city := s.City
	if s.Visits && (ws.City != city || ws.Node == "") && c.GRPC == "" {
		ws.City = ""
		if c.Node == "" && s.UsesAlliance(c.Root, c.Trust) {
			in, err := s.ReadRegistry(ctx, c.Root)
			if err != nil {
				return nil, KnownLog{}, err
			}
			if m := in.Member(city); m != nil {
				ws.Node = m.Entry.GetHttp()
			} else if ws.Node == "" {
				return nil, KnownLog{}, office.Misuse.Of(fmt.Errorf("%s is no member of this alliance", city), "for a log outside it, give --node and --trust")
			}
		}
	}
	node, log, err := s.dialNamed(ctx, c, ws)
	if err == nil && node.Known().City != city {
		node.Close()
		hint := "only its own city can change it. To read it, name that city's node with --node, or run cityproof use HOST and leave out --node and --trust"
		if s.Visits && log.Member != nil {
			hint = "this command asks only the city's own node; " + mirrorsHint
		}
		return nil, KnownLog{}, office.Misuse.Of(fmt.Errorf("the address names a record of %s, but %s is the node of %s", city, node, node.Known().City), hint)
	}
	return node, log, err
}

func (s *Session) dialNamed(ctx context.Context, c Options, ws shorthand.Workspace) (node *client.Client, log KnownLog, err error) {
	s.Used("node")
	opts := client.Options{Node: cmp.Or(c.Node, ws.Node), GRPC: c.GRPC, City: ws.City, Now: s.Now}
	if opts.Node == "" && c.GRPC == "" {
		return nil, log, office.Misuse.Of(errors.New("which node?"), "give --node URL, or write node: URL into cityproof.yaml. cityproof desk sets that file up for an officer, usually in Documents/Cityproof, and commands find it when they run there. A reader runs cityproof use HOST once, and names a record like nl-kanaalstad/dep/17")
	}
	if c.Trust == "" && s.UsesAlliance(c.Root, "") {
		if log, err = s.memberAt(ctx, c.Root, &opts); err == nil && log.Member != nil {
			opts.Trust, err = receipt.TrustIn(log.Member)
		}
		if err != nil {
			return nil, log, err
		}
	}
	if opts.Trust == nil {
		if opts.Trust, err = s.Trust(c.Trust); err != nil {
			return nil, log, err
		}
		s.CheckTrust(ctx, opts.Trust, opts.Node)
	}
	log.Trust = opts.Trust
	node, err = s.Nodes.Dial(ctx, opts)
	if err == nil && s.Replica != nil {
		node.KeepIn(s.Replica)
	}
	return node, log, err
}

// memberAt returns what the alliance knows of a node's log. Member is nil if it belongs to none. It sets
// opts.City, so that the node can't name another city when it is asked again.
func (s *Session) memberAt(ctx context.Context, rootFile string, opts *client.Options) (log KnownLog, err error) {
	c, err := s.Nodes.Dial(ctx, *opts)
	if err != nil {
		return log, err
	}
	origin, city := c.Known().Origin, c.Known().City
	c.Close()
	opts.City = city
	v, err := s.NewestRoot(ctx, rootFile, opts.Node)
	if err != nil {
		return log, err
	}
	head, err := s.Nodes.NewestFinal(ctx, v, origin)
	if err != nil {
		return log, err
	}
	if opts.Node != "" { // the city's node learns of key changes first, and cannot forge them
		own, err := s.Nodes.VerifiedFinalAt(ctx, opts.Node, v, origin)
		if err == nil && own.City != nil && (head == nil || own.City.Registry.Head.Size > head.City.Registry.Head.Size) {
			head = own
		}
	}
	if head == nil || head.City == nil {
		m, err := s.memberWithoutHead(ctx, v, origin, city, rootFile != "")
		return KnownLog{Root: v, Member: m}, err
	}
	return KnownLog{Root: v, Member: s.Nodes.NewestStanding(ctx, v, head), Final: head.Trimmed.Checkpoint}, nil
}

// memberWithoutHead is memberAt for a log of which nothing is final. A stranger's log is an error if it claims a member's
// name, or if the user has named the alliance.
func (s *Session) memberWithoutHead(ctx context.Context, v *root.Root, origin, city string, named bool) (*roster.Member, error) {
	in, err := s.AwaitRegistry(ctx, v, 1)
	if err != nil {
		return nil, err
	}
	const hint = "cityproof alliance show CITY prints a member's address; for a log outside the alliance, give --trust"
	switch m := in.Member(city); {
	case m != nil && m.Origin() == origin:
		return m, nil
	case m != nil:
		return nil, office.Refusal.Of(fmt.Errorf("this node claims to be %s, but that city's log is %s, not %s", city, m.Origin(), origin), hint)
	case named:
		return nil, office.Outage.Of(fmt.Errorf("%s is no member of this alliance", city), hint)
	}
	return nil, nil
}

// Office returns the office of an open key and a connection that Dial has made with c and ws.
func (s *Session) Office(node *client.Client, key *signingkey.Key, c Options, ws shorthand.Workspace) *office.Office {
	web := func() (*client.Web, error) { return s.Nodes.Web(cmp.Or(c.Node, ws.Node)) }
	o := &office.Office{Node: node, Key: key, Workspace: ws, Web: web, Now: s.Now, Rand: s.Rand}
	o.Warn = func(text string) { s.Warn(profile.Warning{Code: "stop_list", Text: text}) }
	if c.Workspace != "" {
		o.Home = office.Folder(filepath.Dir(c.Workspace))
	}
	return o
}
