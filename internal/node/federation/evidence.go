package federation

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/peers/mirror"
)

// twoRoots builds E1 of two notes, by the Ed25519 key that signed each.
func (a *Alliance) twoRoots(notes ...[]byte) (*evidence.Evidence, error) {
	var heads []evidence.Head
	for _, n := range notes {
		keys, err := a.follower.Newest().LogKeys(n)
		if err != nil {
			return nil, err
		}
		heads = append(heads, evidence.Head{Note: n, Key: keys[0]})
	}
	return evidence.NewE1(heads[0], heads[1])
}

// addEvidence verifies and stores a proof, and alerts the operator if it is new.
func (a *Alliance) addEvidence(e *evidence.Evidence) error {
	f, err := e.Verify(a.follower.Newest().EvidenceKeys())
	if err != nil {
		return err
	}
	notes, err := e.Notes()
	if err != nil {
		return err
	}
	for _, note := range notes { // The proof may be about a log of this node.
		a.onOwnHead(note)
	}
	fresh, err := a.evidence.Add(e, f)
	if err != nil { // Gossip hands a proof over only once.
		a.unkept.Store(e.Origin(), unkeptProof{e, f})
		return err
	}
	if !fresh {
		return nil
	}
	a.logger.Error("ALARM: there is a proof of misbehaviour", slog.String("says", f.String()), slog.String("kind", f.Kind.String()), slog.String("evidence", f.Key()))
	if f.Accused == evidence.AccusedKey { // Any other is a condition.
		a.alert("Cityproof: "+f.String(), a.explainProof(f))
	}
	select {
	case a.newEvidence <- struct{}{}:
	default: // a wake-up is already pending
	}
	return nil
}

func (a *Alliance) explainProof(f *evidence.Finding) string {
	return f.Explain() + "\nAnybody can check the proof:" +
		condition.ServerOf(a.cfg.File()).Command("cityproof", "evidence", "verify", a.evidence.File(f.Key()), "--root", a.versions.file(a.Root().Version))
}

// unkeptProof is one that could not be written.
type unkeptProof struct {
	proof   *evidence.Evidence
	finding *evidence.Finding
}

// keepUnkept tries to write them again.
func (a *Alliance) keepUnkept() {
	for origin, value := range a.unkept.Range {
		if a.addEvidence(value.(unkeptProof).proof) == nil {
			a.unkept.CompareAndDelete(origin, value)
		}
	}
}

// EvidenceAgainst describes a proof against a key that the log still uses, or returns "". Such a
// log must not grow.
func (a *Alliance) EvidenceAgainst(origin string) string {
	if f := a.ProofAgainst(origin); f != nil {
		return fmt.Sprintf("there is a proof against it (%v, %.16s…)", f.Kind, f.Key())
	}
	return ""
}

// ProofAgainst returns what EvidenceAgainst describes, or nil.
func (a *Alliance) ProofAgainst(origin string) *evidence.Finding {
	keys := a.follower.Newest().EvidenceKeys()
	for _, it := range a.evidence.Items() {
		if it.Evidence.Origin() != origin {
			continue
		}
		// Strangers' requests come here, so spare the signatures.
		if k, ok := keys.LogKey(it.Evidence.Heads()[0].Key); !ok || k.Stopped {
			continue
		}
		if f, err := it.Evidence.Verify(keys); err == nil && f.Accused == evidence.AccusedLog {
			return f
		}
	}
	return nil
}

// submitRetry is the pause before a proof is sent to the registry again.
const submitRetry = time.Minute

// submitEvidence sends this node's proofs to the registry until ctx ends. The registry refuses
// those that change nothing.
func (a *Alliance) submitEvidence(ctx context.Context) {
	again := time.NewTimer(0)
	defer again.Stop()
	// A refusal holds only for one size of the registry: a later entry may name the key that a
	// proof accuses.
	answered := map[string]uint64{}
	for {
		select {
		case <-ctx.Done():
			return
		case <-a.newEvidence:
		case <-again.C:
		}
		a.keepUnkept()
		for _, it := range a.evidence.Items() {
			size := a.Roster().Size()
			if at, ok := answered[it.Key]; ok && at == size {
				continue
			}
			err := a.submitProof(ctx, it.Evidence)
			if _, refused := errors.AsType[*client.RefusedError](err); err == nil || refused {
				answered[it.Key] = size
			}
			if err != nil && ctx.Err() == nil {
				a.logger.Info("the registry did not take a proof", slog.String("evidence", it.Key), slog.Any("err", err))
			}
		}
		again.Reset(submitRetry)
	}
}

func (a *Alliance) submitProof(ctx context.Context, e *evidence.Evidence) error {
	if _, _, err := a.Roster().Entry(e.Format()); err != nil {
		return &client.RefusedError{Reason: err.Error()}
	}
	web, err := a.nodes.Web(a.follower.Root().Terms.Registry.URL)
	if err == nil {
		_, err = client.Submit(ctx, web, e.Format())
	}
	return err
}

// shownEvidence is a proof as /api/v1/evidence lists it.
type shownEvidence struct {
	Key      string   `json:"key"`
	Kind     string   `json:"kind"`
	Accused  string   `json:"accused,omitempty"`
	Origin   string   `json:"origin"`
	Says     string   `json:"says,omitempty"`
	Sizes    []uint64 `json:"sizes"`
	Roots    []string `json:"roots"`
	Evidence []byte   `json:"evidence"` // the proof itself, base64

	proof *evidence.Evidence
}

// maxStoppedListed limits the listed proofs against stopped keys. Members can make those at no
// cost, and must not push the list beyond what clients read.
const maxStoppedListed = 128

// serveEvidence lists the stored proofs. It also lists the open challenges, although they prove
// nothing.
func (a *Alliance) serveEvidence(w http.ResponseWriter, _ *http.Request) {
	out, challenges := []shownEvidence{}, []mirror.Challenge{}
	if m := a.local.All()[0].mirror; m != nil {
		challenges = append(challenges, m.Challenges()...)
	}
	keys := a.follower.Newest().EvidenceKeys()
	stopped := 0
	for _, it := range a.evidence.Items() {
		s := shownEvidence{proof: it.Evidence, Key: it.Key, Kind: it.Evidence.Kind().String(), Origin: it.Evidence.Origin()}
		if f, err := it.Evidence.Verify(keys); err == nil {
			if f.Accused == evidence.AccusedKey {
				stopped++
				if stopped > maxStoppedListed {
					continue
				}
			}
			s.Kind = f.Kind.String()
			s.Accused = f.Accused.String()
			s.Says = f.String()
		}
		for _, h := range it.Evidence.Heads() {
			s.Sizes = append(s.Sizes, h.Size)
			s.Roots = append(s.Roots, h.Root.String())
		}
		out = append(out, s)
	}
	reply.OpenToAll(w)
	w.Header().Set("Content-Type", "application/json")
	// The proofs are written one by one, so that a client that does not read holds little memory.
	enc := json.NewEncoder(w)
	fmt.Fprint(w, `{"challenges":`)
	err := enc.Encode(challenges)
	fmt.Fprint(w, `,"evidence":[`)
	for i := 0; i < len(out) && err == nil; i++ {
		if i > 0 {
			fmt.Fprint(w, ",")
		}
		s := out[i]
		s.Evidence = s.proof.Format()
		err = enc.Encode(s)
	}
	fmt.Fprintln(w, "]}")
}

// conflict builds evidence from two signed notes with the same size and different roots.
func (a *Alliance) conflict(one, other []byte) {
	e, err := a.twoRoots(one, other)
	if err == nil {
		err = a.addEvidence(e)
	}
	if err == nil && a.gossip != nil {
		a.gossip.AddEvidence(e.Format())
	}
	if err != nil {
		a.logger.Error("two heads that seem to contradict each other", slog.Any("err", err))
	}
}
