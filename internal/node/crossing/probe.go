package crossing

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/office"
)

// Prober makes a node's checks in this process, as that of node.Prober does.
type Prober func(context.Context, *config.Config, folder.Probe) folder.Findings

const (
	// A running pilot looks for a question twice a second.
	pickUpTimeout = 3 * time.Second
	answerTimeout = 30 * time.Second
)

// probe has the running node try its future gRPC port and call the partners. If no node of this release
// runs from the folder, this process does it with the node's settings.
func (h *Host) probe(ctx context.Context, publicGRPC string, partners []folder.ProbedPartner) (folder.Findings, error) {
	p := folder.Probe{ID: rand.Text(), AllowPrivate: h.cfg.Peers.AllowPrivate, Partners: partners}
	if checkGRPC(publicGRPC) == nil {
		p.Listen = h.cfg.GossipListener(publicGRPC)
	}
	question, err := json.Marshal(p)
	if err != nil {
		return folder.Findings{}, err
	}
	if err := durable.WriteFile(h.files.Probe, question, 0o600); err != nil {
		return folder.Findings{}, err
	}
	await(ctx, pickUpTimeout, func() bool {
		_, err := os.Lstat(h.files.Probe)
		return err != nil
	})
	err = os.Remove(h.files.Probe)
	if err == nil { // No node has taken it.
		return h.prober(ctx, h.cfg, p), nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return folder.Findings{}, err
	}
	var f folder.Findings
	isAnswered := await(ctx, answerTimeout, func() bool {
		text, _ := os.ReadFile(h.files.Findings) // It comes later.
		return json.Unmarshal(text, &f) == nil && f.ID == p.ID
	})
	if !isAnswered {
		return f, office.Outage.Of(errors.New("the pilot has not said whether it reaches the partners"), "nothing was changed; its log says why. Run the command again")
	}
	return f, os.Remove(h.files.Findings)
}

// await reports whether a condition came to hold in time.
func await(ctx context.Context, timeout time.Duration, holds func() bool) bool {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for ; !holds(); wake.Wait(ctx, poll, nil) {
		if ctx.Err() != nil {
			return false
		}
	}
	return true
}

// found returns a finding as an error.
func found(text string) error {
	if text == "" {
		return nil
	}
	return errors.New(text)
}
