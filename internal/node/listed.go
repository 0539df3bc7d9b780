package node

import (
	"cmp"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/peers/loglist"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// outsideLabel sets the heads of logs outside the alliance apart from the others in one store.
const outsideLabel = "cityproof/outside/v1"

// outsideLogs are the logs that the configuration or a public list names. Their heads and the
// alliance's never bear on each other. Anybody can get a head cosigned out here, and the
// secretariat can admit a city that still runs alone, so any link would let one side stop the
// other.
type outsideLogs struct {
	extra     map[string]witness.Log
	site      *site
	sharesKey bool
}

// Log implements witness.Logs.
func (l outsideLogs) Log(origin string) (witness.Log, bool) {
	log, ok := l.extra[origin]
	if !ok && l.site.listed != nil {
		log, ok = l.site.listed.Log(origin)
	}
	return log, ok && (!l.sharesKey || !l.site.role.inAlliance(origin))
}

// openOutsideWitness opens the witness of logs outside the alliance. inside is the key of the
// alliance's witness.
func (s *site) openOutsideWitness(heads *peerstore.Store, inside *checkpoint.Signer) error {
	cfg := s.whole
	extra, err := readExtraLogs(cfg.Witness.ExtraLogs)
	if err != nil {
		return err
	}
	keys := folder.OutsideKeys{Ed25519: inside}
	if !cfg.Witness.DemoSharesKey {
		if keys, err = folder.OutsideSigners(s.cfg); err != nil {
			return err
		}
	}
	if err := s.openListed(cfg, extra, s.logger); err != nil {
		return err
	}
	s.outsideWitness, err = witness.New(witness.Options{
		Logs: outsideLogs{extra, s, cfg.Witness.DemoSharesKey}, Store: heads, Label: outsideLabel, Ready: s.role.mayCosign, Now: cfg.Now,
		Signer: keys.Ed25519, MLDSA44: keys.MLDSA44,
	})
	return err
}

// readExtraLogs groups verifier keys by their log.
func readExtraLogs(vkeys []string) (map[string]witness.Log, error) {
	logs := map[string]witness.Log{}
	for _, text := range vkeys {
		v, err := checkpoint.ParseVerifier(text)
		if err != nil {
			return nil, fmt.Errorf("witness.extra_logs: %w", err)
		}
		log := logs[v.Key().Name]
		if len(log.Keys) == 0 {
			log.Keys = [][]*checkpoint.Verifier{nil}
		}
		log.Keys[0] = append(log.Keys[0], v)
		logs[v.Key().Name] = log
	}
	return logs, nil
}

// listedFile, in the state directory, holds the logs that the witness took over from lists.
const listedFile = "witness-logs"

// openListed opens the logs that the member's witness took over from public lists, if it reads any.
func (s *site) openListed(cfg *config.Config, extra map[string]witness.Log, logger *slog.Logger) (err error) {
	if len(cfg.Witness.LogLists) == 0 {
		return nil
	}
	own := map[string]bool{}
	for _, member := range cfg.Members {
		origin, err := member.Origin()
		if err != nil {
			return err
		}
		own[origin] = true
	}
	s.listed, err = loglist.Open(loglist.Options{
		File: filepath.Join(s.cfg.State, listedFile), URLs: cfg.Witness.LogLists, Transport: operatorTransport(s.network), Logger: logger,
		Reserved: func(origin string) bool {
			_, named := extra[origin]
			return named || own[origin]
		},
	})
	return err
}

// aboutWitness answers GET /witness/about with what the operator of a log needs in order to use
// this witness.
func (n *node) aboutWitness(s *site) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		address, key := strings.TrimSuffix(s.cfg.URL, "/"), s.outsideWitness.Key()
		reply.OpenToAll(w)
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		fmt.Fprintf(w, "This Cityproof node is a witness (c2sp.org/tlog-witness). It cosigns a log's head\n"+
			"only if that extends the last one it signed.\n\noperator  %s\nvkey      %s\naddress   %s/outside/witness/add-checkpoint\n",
			cmp.Or(n.cfg.Witness.Operator, s.cfg.City+", "+address), checkpoint.FormatVKey(key), address)
		for _, list := range n.cfg.Witness.LogLists {
			fmt.Fprintf(w, "list      %s\n", list)
		}
		fmt.Fprintf(w, "\nIts line in a policy (c2sp.org/tlog-policy):\n\nwitness %s %s %s/outside/witness\n\n", s.cfg.City, checkpoint.FormatVKey(key), address)
		// No second line begins with "vkey" or "witness", because programs look for those words.
		if second, ok := s.outsideWitness.MLDSA44Key(); ok {
			fmt.Fprintf(w, "It also cosigns with ML-DSA-44, which tlog-witness recommends. To rely on that,\n"+
				"put this key into the line above. A policy names one of the two keys, never both.\n\n"+
				"ml-dsa-44 %s\n\n", checkpoint.FormatVKey(second))
		}
		if s.listed == nil {
			fmt.Fprint(w, "It reads no public list of logs. Ask the operator to add yours.\n")
			return
		}
		fmt.Fprintf(w, "The lists are read daily. Only new logs are taken over: a list never changes or\n"+
			"removes one. Logs taken over: %d of at most %d. Each is held to its qpd, and all\n"+
			"together get %d cosignatures a second. A log's origin must be the name of its\n"+
			"Ed25519 key. This witness uses no bastion.\n\n"+
			"Each city that joins makes the public witness network stronger, and gives others\n"+
			"one more reason to trust it.\n", s.listed.Len(), loglist.MaxLogs, loglist.PerSecond)
	}
}
