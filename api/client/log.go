package client

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/office"
)

var (
	// ErrFalse is wrapped if what a node shows does not verify, or contradicts what it showed before.
	ErrFalse = errors.New("the log does not verify")
	// ErrErased is wrapped if a record may bring erased text back. See Record.ErasuresChecked.
	ErrErased = errors.New("it may bring erased text back")
	// ErrWithdrawn is wrapped if the city has withdrawn a record that the source still has.
	ErrWithdrawn = errors.New("it is withdrawn")
	// ErrWaiting is wrapped if a record is signed, and waits for a second officer's signature.
	ErrWaiting = client.ErrWaiting
)

// Options name a log, and whom to believe about it. Set exactly one of Trust, Root and Pilot.
type Options struct {
	Node  string      // the web address of the city's node
	City  string      // the member's id, such as "nl-kanaalstad"; only for Root and Pilot
	Trust []byte      // the trust.json of a city in no alliance
	Root  []byte      // any version of an alliance's root.json; a pilot's is refused
	Pilot []byte      // the root.json of a pilot, in which one operator runs everything
	TLS   *tls.Config // by default, the system's certificate authorities count
}

// Log is one city's log. It is not safe for concurrent use, and neither are its publishers.
type Log struct {
	opts     Options
	nodes    *remote.Nodes
	files    *client.LogReader
	trust    *receipt.Trust
	registry *registry.Follower // nil for a lone log
	roster   *roster.Roster     // from which trust was made, or nil
}

// New checks the options, and sends nothing. Close the log after use.
func New(opts Options) (_ *Log, err error) {
	opts.Node = strings.TrimRight(opts.Node, "/")
	l := &Log{opts: opts, nodes: remote.New(client.HTTPOptions{TLS: opts.TLS, Patient: true, NoPages: true})}
	switch {
	case opts.Trust != nil && opts.Root == nil && opts.Pilot == nil && opts.City == "":
		l.trust, err = receipt.ParseTrust(textfile.Lines(opts.Trust))
	case opts.Trust != nil || opts.City == "" || (opts.Root == nil) == (opts.Pilot == nil):
		err = errors.New("give either Trust, or City with one of Root and Pilot")
	default:
		var v *root.Root
		if v, err = root.Parse(textfile.Trim(append(opts.Root, opts.Pilot...))); err != nil {
			return nil, err
		}
		if v.IsPilot() != (opts.Pilot != nil) {
			return nil, errors.New("the root.json of a pilot, which nobody independent witnesses, belongs in Pilot, and an alliance's in Root")
		}
		l.registry, err = registry.NewFollower(v)
	}
	if err == nil {
		l.files, err = l.nodes.Reader(opts.Node + "/log")
	}
	if err != nil {
		return nil, err
	}
	return l, nil
}

// Close ends the log's connections.
func (l *Log) Close() { l.nodes.Close() }

// updateKeys reads the city's present keys from the registry, if there is one.
func (l *Log) updateKeys(ctx context.Context) (err error) {
	if l.registry == nil {
		return nil
	}
	ask := func(ctx context.Context, node string) (bool, error) {
		return true, audit.FollowRegistry(ctx, l.registry, func(url string) (client.Getter, error) { return l.nodes.Web(url) }, node)
	}
	_, _ = ask(ctx, l.opts.Node) // It hears of new keys first, but only the witnesses must answer.
	if _, err := remote.AskWitnesses(ctx, l.registry.Root(), ask); err != nil {
		return err
	}
	l.roster = l.registry.Roster()
	m := l.roster.Member(l.opts.City)
	if m == nil {
		return fmt.Errorf("the registry has no member %q", l.opts.City)
	}
	if m.InDoubt() {
		return fmt.Errorf("%w: there is proof that %s signed two histories", ErrFalse, m.ID())
	}
	l.trust, err = receipt.TrustIn(m)
	return err
}

// explain adds to an error what a caller can't get from its internal type.
func explain(err error) error {
	if e, ok := errors.AsType[*office.Error](office.AdviseTrust(err)); ok {
		return fmt.Errorf("%w: %s", err, e.Hint)
	}
	if e, ok := errors.AsType[*office.RulesError](err); ok {
		for _, p := range e.Problems {
			err = fmt.Errorf("%w\n%s %s: %s %s", err, p.Rule, p.Field, p.Message, p.Hint)
		}
	}
	if errors.As(err, new(*client.DamagedError)) || errors.As(err, new(*client.UnverifiedError)) ||
		errors.As(err, new(*audit.TwoHistoriesError)) || errors.As(err, new(*receipt.FalseError)) {
		return fmt.Errorf("%w: %w", ErrFalse, err)
	}
	return err
}
