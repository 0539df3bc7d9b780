package node

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io/fs"
	"net/http"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/node/telemetry"
	"github.com/cityproof/cityproof/internal/peers/lone"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
)

// loneRole is a city's log outside any alliance. Its trust.json says who may publish, and it may
// ask outside witnesses.
type loneRole struct {
	*site
	outside *lone.Asker // nil without outside witnesses
}

func (l *loneRole) publisher(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool) {
	return l.trust.Publisher(id, index)
}

func (l *loneRole) publisherAt(id declaration.KeyID, index, _ uint64) (ed25519.PublicKey, bool) {
	return l.publisher(id, index)
}

func (l *loneRole) publishers() []ed25519.PublicKey {
	size, _ := l.log.Head()
	return l.trust.Publishers(size)
}

// obey erases at once, because nobody else judges the log's keys.
func (*loneRole) obey(*declaration.Signed, uint64) (now, never bool) { return true, false }

func (*loneRole) refusalReason() string        { return "" }
func (*loneRole) mirrors() []*client.LogReader { return nil }
func (*loneRole) inAlliance(string) bool       { return false }
func (*loneRole) watch(*telemetry.Metrics)     {}

func (l *loneRole) earlier() (out []*ledgerv1.EarlierLog) {
	for _, e := range l.trust.Current().Earlier {
		out = append(out, &ledgerv1.EarlierLog{Origin: e.Origin, Size: e.Size})
	}
	return out
}

func (l *loneRole) mayCosign() error { return l.fit() }

func (l *loneRole) provable(_ context.Context, city string) *provableLog {
	if city != l.cfg.City {
		return nil
	}
	return &provableLog{Stored: l.ledger, origin: l.origin, heads: l.ownHeads()}
}

func (l *loneRole) open(context.Context) error {
	if err := l.openOutside(); err != nil {
		return err
	}
	signer, err := l.witnessKey()
	wanted := len(l.whole.Witness.ExtraLogs)+len(l.whole.Witness.LogLists) > 0
	if errors.Is(err, fs.ErrNotExist) && !wanted {
		return nil // a node from before there were witnesses
	}
	if err != nil {
		return err
	}
	heads, err := l.openHeads(signer)
	if heads == nil {
		return err
	}
	l.witness, err = witness.New(witness.Options{Logs: noLogs{}, Store: heads, Signer: signer, Ready: l.fit, Now: l.whole.Now})
	return err
}

// noLogs are the logs that a witness signs for an alliance while its city is in none.
type noLogs struct{}

// Log implements witness.Logs.
func (noLogs) Log(string) (witness.Log, bool) { return witness.Log{}, false }

func (l *loneRole) routes(mux *http.ServeMux, _ *tileserver.Server, _ *priority.Gate) {
	mux.HandleFunc("GET "+l.cfg.BasePath+"/trust.json", l.serveTrust)
}

// serveTrust answers GET /trust.json, by which a browser checks the receipts of a lone log.
func (l *loneRole) serveTrust(w http.ResponseWriter, _ *http.Request) {
	b, err := l.trust.Current().Format()
	if err != nil {
		http.Error(w, "trust.json can't be written", http.StatusInternalServerError)
		return
	}
	reply.OpenToAll(w)
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(b)
}

func (l *loneRole) run(ctx context.Context) {
	l.refillFromBackup(ctx)
	if l.outside != nil {
		l.outside.Run(ctx, l.changed)
	}
}
