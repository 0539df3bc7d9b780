package office

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Serving is what a node does when it is asked for an erased text. It proves no deletion.
type Serving string

// The answers, the worst last.
const (
	NoCopy   Serving = "no_copy" // it has neither the text nor its notice
	Stopped  Serving = "stopped"
	NoAnswer Serving = "no_answer"
	Serves   Serving = "serves"
)

func worse(a, b Serving) Serving {
	order := []Serving{NoCopy, Stopped, NoAnswer, Serves}
	return order[max(slices.Index(order, a), slices.Index(order, b))]
}

// Holder is a node that may have a city's log.
type Holder struct {
	Name    string  `json:"name,omitempty"` // of its member; a follower has none
	URL     string  `json:"url"`
	Serving Serving `json:"state"`
	Why     string  `json:"why,omitempty"` // of NoAnswer

	places []string // the addresses of its logs
}

// Erased is a text whose erasure a city has ordered.
type Erased struct {
	Subject   string `json:"subject"`
	Revision  uint32 `json:"revision"`
	Notice    string `json:"notice"`
	OrderedOn string `json:"ordered_on"`
	// KeptUntil is the first day on which mirrors may stop, or empty if they don't wait.
	KeptUntil string   `json:"kept_until,omitempty"`
	Holders   []Holder `json:"nodes"`

	statement *declaration.Statement
}

// Worst returns the worst answer about any of the texts.
func Worst(all []*Erased) Serving {
	worst := Stopped
	for _, e := range all {
		for _, h := range e.Holders {
			worst = worse(worst, h.Serving)
		}
	}
	return worst
}

// ReadErased returns a city's erased texts, the last ordered first. Their Holders are for AskHolders to fill.
func ReadErased(ctx context.Context, node *client.Client) ([]*Erased, error) {
	city, err := ReadCity(ctx, node, nil)
	if err != nil {
		return nil, err
	}
	all := []*Erased{}
	for _, r := range city.Records {
		n := r.Body.GetNotice()
		if n.GetErasure() == nil {
			continue
		}
		text, err := erasedBy(ctx, city.records(), n)
		if err != nil {
			return nil, fmt.Errorf("looking for what %s has erased: %w", r.Statement.Subject, err)
		}
		i := slices.IndexFunc(all, func(e *Erased) bool { return e.statement.BodySHA256 == text.BodySHA256 })
		if i < 0 {
			at := r.Statement.DeclaredAt.UTC()
			i = len(all)
			all = append(all, &Erased{
				Subject: text.Subject.String(), Revision: text.Revision, Notice: r.Statement.Subject.String(), statement: text,
				OrderedOn: at.Format(time.DateOnly), KeptUntil: KeptUntil(at),
			})
		}
		if declaration.IsUrgent(n.GetErasure()) {
			all[i].KeptUntil = ""
		}
	}
	slices.Reverse(all)
	return all, nil
}

// KeptUntil returns the day up to which mirrors serve a text whose erasure is not urgent.
func KeptUntil(ordered time.Time) string {
	return ordered.UTC().Add(declaration.KeepErased).Format(time.DateOnly)
}

func erasedBy(ctx context.Context, log client.Records, n *declarationv1.Notice) (*declaration.Statement, error) {
	for _, subject := range n.GetAbout() {
		history, err := log.History(ctx, subject, "")
		if err != nil {
			return nil, err
		}
		for _, r := range history {
			if slices.Equal(r.Hash[:], n.GetErasure().GetLeaf()) {
				return r.Statement, nil
			}
		}
	}
	return nil, errors.New("none of its records has that revision")
}

// FindHolders returns the nodes that are known to copy a city's log: its own, the other members', a
// pilot that it has left, the followers that their operators list, and any in more. members is nil for a lone log.
func FindHolders(ctx context.Context, open remote.Opener, own string, log client.Info, members *roster.Roster, more []string) ([]Holder, error) {
	origins := []string{log.Origin}
	var nodes []Holder
	if members != nil && members.Member(log.City) != nil {
		m := members.Member(log.City)
		own = m.Entry.GetHttp()
		for _, e := range m.Earlier {
			origins = append(origins, e.Origin)
		}
		nodes = append(nodes, Holder{Name: m.Entry.GetName(), URL: own})
		for _, other := range members.Members() {
			if !other.Left && !other.SharesProcess {
				nodes = append(nodes, Holder{Name: other.Entry.GetName(), URL: other.Entry.GetHttp()})
			}
		}
	}
	own = strings.TrimRight(own, "/")
	listed, err := ListedCopies(ctx, open, own)
	if err != nil {
		return nil, fmt.Errorf("asking %s who copies its log: %w", own, err)
	}
	var unlisted error
	pilot, isBelow := strings.CutSuffix(own, "/"+log.City) // A town keeps its address when it leaves.
	if isBelow {
		var followers []string
		followers, unlisted = ListedCopies(ctx, open, pilot)
		listed = slices.Concat([]string{pilot}, listed, followers)
	}
	for _, address := range slices.Concat([]string{own}, listed, more) {
		nodes = append(nodes, Holder{URL: address})
	}
	var all []Holder
	for _, h := range nodes {
		h.URL = strings.TrimRight(h.URL, "/")
		if slices.ContainsFunc(all, func(other Holder) bool { return other.URL == h.URL }) {
			continue
		}
		for _, origin := range origins {
			h.places = append(h.places, client.MirrorURL(h.URL, origin))
		}
		if h.URL == pilot && unlisted != nil {
			h.Serving, h.Why = NoAnswer, unlisted.Error()
		}
		all = append(all, h)
	}
	all[0].places = append(all[0].places, own+"/log")
	return all, nil
}

// ListedCopies returns the addresses of the followers that a node's operator has listed.
func ListedCopies(ctx context.Context, open remote.Opener, node string) ([]string, error) {
	get, err := open(node)
	if err != nil {
		return nil, err
	}
	about, err := client.GetAbout(ctx, get)
	return slices.DeleteFunc(about.Copies, func(address string) bool { return !strings.Contains(address, "://") }), err // Anything else would be read as a folder.
}

// AskHolders asks each node for each text. One that fails to answer is not asked again.
func AskHolders(ctx context.Context, open remote.Opener, holders []Holder, all []*Erased) {
	for _, e := range all {
		e.Holders = make([]Holder, len(holders))
	}
	var g errgroup.Group
	g.SetLimit(16)
	for i, h := range holders {
		g.Go(func() error {
			for _, e := range all {
				if h.Serving != NoAnswer {
					h.ask(ctx, open, e.statement)
				}
				e.Holders[i] = h
			}
			return nil
		})
	}
	_ = g.Wait() // None fails.
}

func (h *Holder) ask(ctx context.Context, open remote.Opener, s *declaration.Statement) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	h.Serving, h.Why = NoCopy, ""
	for _, place := range h.places {
		get, err := open(place)
		if err == nil {
			_, err = client.NewLogReader(get).Body(ctx, s.BodySHA256, s.BodySize)
		}
		switch {
		case err == nil:
			h.Serving, h.Why = Serves, ""
			return
		case errors.As(err, new(*client.GoneError)):
			h.Serving = worse(h.Serving, Stopped)
		case !client.IsNotFound(err):
			h.Serving, h.Why = NoAnswer, err.Error()
		}
	}
}
