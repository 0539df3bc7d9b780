package node

import (
	"context"
	"log/slog"
	"net/http"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/peers/lone"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// paceFile, in the state directory, remembers how often the outside witnesses were asked.
const paceFile = "witnesses-asked"

// openOutside prepares the rounds with a lone log's outside witnesses, and writes their policy into
// trust.json.
func (l *loneRole) openOutside() error {
	cfg := l.whole
	logger := l.logger.With(slog.String("log", l.origin))
	p, err := folder.Policy(cfg, l.cfg)
	if p == nil {
		return err
	}
	trust, err := folder.ReadTrust(l.cfg.Trust)
	if err != nil {
		return err
	}
	if trust.Policy == nil || !slices.Equal(trust.Policy.Lines(), p.Lines()) {
		trust.Policy = p
		if err := folder.WriteTrust(l.cfg.Trust, trust); err != nil {
			// The folder may be read-only. Readers get the file from the node.
			logger.Warn("trust.json on the disk lacks the witnesses; hand out the one that the node serves", slog.Any("err", err))
		} else {
			logger.Info("trust.json names other witnesses now; hand it out again", slog.String("quorum", p.Rule()))
		}
	}
	trust.Policy = p
	l.trust.SetPolicy(trust)
	l.outside, err = lone.New(lone.Options{
		Log: loneLog{l.ledger}, Keys: trust.Log, Policy: p, PerDay: cfg.Witnesses.PerDay(),
		File: filepath.Join(l.cfg.State, paceFile), Transport: operatorTransport(l.network), Logger: logger,
	})
	return err
}

// operatorTransport reaches addresses that the operator wrote down. Unlike those of other members,
// they may be private.
func operatorTransport(on network.Network) http.RoundTripper {
	return peerClient(on, config.Peers{AllowPrivate: true}).Transport
}

// loneLog implements lone.Log.
type loneLog struct{ ledger *ledger.Ledger }

// ConsistencyProof implements lone.Log.
func (l loneLog) ConsistencyProof(ctx context.Context, old, size uint64) ([]proof.Hash, error) {
	return tile.ConsistencyProof(ctx, l.ledger, old, size)
}

// Heads implements lone.Log.
func (l loneLog) Heads() (published, final []byte) {
	if p := l.ledger.Published(); p != nil {
		published = p.Note
	}
	if f := l.ledger.Final(); f != nil {
		final = f.Note
	}
	return published, final
}

// Finalize implements lone.Log.
func (l loneLog) Finalize(ctx context.Context, note []byte) error {
	return l.ledger.Finalize(ctx, note)
}
