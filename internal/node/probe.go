package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
)

const (
	probeTimeout = 10 * time.Second
	maxProbe     = 64 << 10
)

// answerProbes makes the checks of cityproof-node grow, until ctx ends or the pilot has grown. Only
// this process has the node's proxy, network and confinement.
func (s *sealer) answerProbes(ctx context.Context) {
	for ; ctx.Err() == nil && s.registry.alliance.Root().IsPilot(); wake.Wait(ctx, townsPoll, nil) {
		if err := s.answerProbe(ctx); err != nil && !errors.Is(err, fs.ErrNotExist) {
			s.members.logger.Warn("a question of cityproof-node grow can't be answered", slog.Any("err", err))
		}
	}
}

func (s *sealer) answerProbe(ctx context.Context) error {
	text, err := userfile.Read(s.files.Probe, maxProbe)
	if err != nil {
		return err
	}
	if err := os.Remove(s.files.Probe); err != nil { // That tells the command to wait.
		return err
	}
	var p folder.Probe
	if err := json.Unmarshal(text, &p); err != nil {
		return err
	}
	answer, err := json.Marshal(probe(ctx, s.members.network, s.registry.whole, p))
	if err != nil {
		return err
	}
	return durable.WriteFile(s.files.Findings, answer, 0o600)
}

// Prober returns a function that listens and calls on a network as a node does. Its configuration is
// that of the node which holds its ports.
func Prober(on network.Network) func(context.Context, *config.Config, folder.Probe) folder.Findings {
	return func(ctx context.Context, running *config.Config, p folder.Probe) folder.Findings {
		return probe(ctx, on, running, p)
	}
}

func probe(ctx context.Context, on network.Network, running *config.Config, p folder.Probe) folder.Findings {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	f := folder.Findings{ID: p.ID, Partners: make([]string, len(p.Partners))}
	if p.Listen != "" && !samePort(p.Listen, running.GRPC.Listen) {
		if err := tryListening(ctx, on, p.Listen); err != nil {
			f.Listen = fmt.Sprintf("the node could not start, because it can't listen on %s: %v. Free that port, or choose another", p.Listen, err)
		}
	}
	var g sync.WaitGroup
	for i, partner := range p.Partners {
		g.Go(func() {
			if err := tryCalling(ctx, on, config.Peers{AllowPrivate: p.AllowPrivate}, partner); err != nil {
				f.Partners[i] = err.Error()
			}
		})
	}
	g.Wait()
	return f
}

func samePort(a, b string) bool {
	_, portA, _ := net.SplitHostPort(a) // The configuration has checked both.
	_, portB, _ := net.SplitHostPort(b)
	return portA == portB
}

func tryListening(ctx context.Context, on network.Network, address string) error {
	l, err := listenTCP(ctx, on, address)
	if err != nil {
		return err
	}
	return l.Close()
}

func tryCalling(ctx context.Context, on network.Network, peers config.Peers, partner folder.ProbedPartner) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, partner.URL+"/root.json", nil)
	if err != nil {
		return err
	}
	web := peerClient(on, peers)
	defer web.CloseIdleConnections()
	answer, err := web.Do(request)
	if err != nil {
		return fmt.Errorf("the pilot's node can't call it: %w", err)
	}
	_ = answer.Body.Close() // Only the status counts.
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("the pilot's node gets the status %d for %s, and follows no redirect", answer.StatusCode, request.URL)
	}
	if partner.GRPC == "" {
		return nil
	}
	port, err := peerDialer(on, peers)(ctx, "tcp", partner.GRPC)
	if err != nil {
		return fmt.Errorf("its gRPC port must be open: %w", err)
	}
	return port.Close()
}
