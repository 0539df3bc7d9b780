// Feed shows a tiled log's newest head to a witness, and prints the cosigned note:
//
//	feed LOG-URL LOG-VKEY WITNESS-URL POLICY
//
// It only connects other people's code. The feeder and the client are those of omniwitness's feedwitness, which can't be
// used as it is because its logs are compiled in. torchwood, the library of litewitness, checks the answer by the policy.
package main

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"os"
	"slices"
	"time"

	"filippo.io/torchwood"
	client "github.com/transparency-dev/witness/client/http"
	"github.com/transparency-dev/witness/cmd/feedwitness/feeder"
	"github.com/transparency-dev/witness/config"
	"golang.org/x/mod/sumdb/note"
)

func main() {
	if len(os.Args) != 5 {
		fmt.Fprintln(os.Stderr, "usage: feed LOG-URL LOG-VKEY WITNESS-URL POLICY")
		os.Exit(2)
	}
	if err := feed(os.Args[1], os.Args[2], os.Args[3], os.Args[4]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func feed(logURL, vkey, witnessURL, policyText string) error {
	key, keyErr := note.NewVerifier(vkey)
	address, urlErr := url.Parse(witnessURL)
	policy, policyErr := torchwood.ParsePolicy([]byte(policyText))
	if err := errors.Join(keyErr, urlErr, policyErr); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	log := feeder.FeederConfig{Feeder: feeder.Tiles, Log: config.Log{VKey: vkey, Verifier: key, Origin: key.Name(), URL: logURL}}
	witness := client.NewWitness(address, http.DefaultClient)
	var cosigned []byte
	err := feeder.RunFeeders(ctx, feeder.RunFeedOpts{
		FeederConfigs: func(context.Context) iter.Seq2[feeder.FeederConfig, error] {
			return func(yield func(feeder.FeederConfig, error) bool) { yield(log, nil) }
		},
		Witnesses: []feeder.TargetWitness{{Name: witnessURL, Update: func(ctx context.Context, old uint64, head []byte, proof [][]byte) ([]byte, uint64, error) {
			lines, size, err := witness.Update(ctx, old, head, proof)
			if err == nil {
				cosigned = slices.Concat(head, lines)
				cancel() // The feeder would go on for ever.
			}
			return lines, size, err
		}}},
	})
	if cosigned == nil {
		return err
	}
	if _, _, err := torchwood.VerifyCheckpoint(cosigned, policy); err != nil {
		return err
	}
	_, err = os.Stdout.Write(cosigned)
	return err
}
