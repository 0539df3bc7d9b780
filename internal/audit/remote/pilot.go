package remote

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Opener returns the files below a node's address.
type Opener = func(base string) (client.Getter, error)

// AskOnce asks a pilot for all its towns' heads and for its evidence. It returns an Opener that
// answers with these for one round, under the pilot's address and under each town's. Its callers
// verify them like any node's answer. Whatever is missing, or newer than f's registry, is left to open.
func AskOnce(ctx context.Context, f *registry.Follower, open Opener) Opener {
	state, v := f.State(), f.Root()
	if !v.IsPilot() || state.Note == nil {
		return open
	}
	pilot := v.Witnesses[0].URL
	get, err := open(pilot)
	if _, isAsked := get.(answering); err != nil || isAsked {
		return open
	}
	heads, err := client.GetOwnHeads(ctx, get)
	if err != nil {
		return open
	}
	evidence, err := get.Get(ctx, client.EvidencePath, client.MaxEvidenceList)
	if err != nil {
		return open
	}
	files := map[string][]byte{pilot + "/" + client.EvidencePath: evidence}
	for _, h := range heads.Logs {
		m, final, err := withAuthority(state, v, []byte(h.Final))
		if err != nil {
			continue
		}
		newest := []byte(cmp.Or(h.Newest, h.Final))
		files[pilot+"/"+client.FinalPath(m.Origin())] = final
		files[client.MirrorURL(pilot, m.Origin())+"/checkpoint"] = newest
		// A town with a host name of its own may be out of reach while the pilot is not.
		if town := m.Entry.GetHttp(); strings.HasPrefix(town, pilot+"/") {
			files[town+"/"+client.FinalPath(m.Origin())] = final
			files[client.MirrorURL(town, m.Origin())+"/checkpoint"] = nil
			files[town+"/log/checkpoint"] = newest
			files[town+"/"+client.EvidencePath] = evidence
		}
	}
	return func(base string) (client.Getter, error) {
		get, err := open(base)
		return answering{get, base, files}, err
	}
}

// withAuthority returns the owner of a final head, and the answer that client.GetFinal would get for it.
func withAuthority(state *registry.State, v *root.Root, note []byte) (*roster.Member, []byte, error) {
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return nil, nil, err
	}
	m := state.Roster.ByOrigin(head.Origin)
	if m == nil || m.Origin() != head.Origin {
		return nil, nil, errors.New("it is no member's present log")
	}
	final, err := client.FinalUnder(state, v, m.ID(), note)
	if err != nil {
		return nil, nil, err
	}
	answer, err := final.Format()
	return m, answer, err
}

// answering is a Getter that has some answers already.
type answering struct {
	client.Getter
	base  string
	files map[string][]byte // by URL; nil for a file that is not there
}

// Get implements client.Getter.
func (a answering) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	file, isKnown := a.files[a.base+"/"+path]
	switch {
	case !isKnown || len(file) > limit:
		return a.Getter.Get(ctx, path, limit)
	case file == nil:
		return nil, &client.NotFoundError{From: a.base, Path: path}
	}
	return file, nil
}
