package alliance

import (
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
)

// pilotYears is how long a pilot's first root.json is good: enough for two yearly rounds.
const pilotYears = 3

// FoundPilot does join-request, alliance init, sign and admit for the only founder of a pilot, whose
// node has configFile. It prints nothing. choose is as for App.MakeKey, but does not apply to the
// keys that admit cities, which the node must read.
func FoundPilot(a *app.App, name, configFile, workspace string, keyFile func(name string) string, choose func() (string, error)) (rootFile, admission []byte, err error) {
	a = &app.App{Out: io.Discard, Err: io.Discard, Now: a.Now, Rand: a.Rand, Getenv: a.Getenv}
	terms := root.Terms{Name: name}
	if terms.Rules, err = firstRules(a, newestBook); err != nil {
		return nil, nil, err
	}
	if terms.Registry, err = registryOf(configFile); err != nil {
		return nil, nil, err
	}
	terms.Alliance = terms.Registry.Origin
	v := version{years: pilotYears, out: filepath.Join(workspace, "root.json")}
	var holders, secretaries []*signingkey.Key
	for _, n := range []string{"1", "2"} {
		holder, unmade := a.MakeKey(keyFile("root-"+n), signingkey.Root, "root-"+n, signingkey.Ed25519, choose)
		secretary, err := a.MakeKey(keyFile("secretariat-"+n), signingkey.Secretariat, "secretariat-"+n, signingkey.Ed25519, nil)
		if err := errors.Join(unmade, err); err != nil {
			return nil, nil, err
		}
		holders, secretaries = append(holders, holder), append(secretaries, secretary)
		v.roots = append(v.roots, base64.StdEncoding.EncodeToString(holder.Public()))
		v.secretariat = append(v.secretariat, base64.StdEncoding.EncodeToString(secretary.Public()))
	}
	officer := &Applicant{Name: "Secretariat", Keys: []string{keyFile("officer-1"), keyFile("recovery")}, Choose: choose}
	request, err := secretariatRequest(a, officer, configFile, terms.Alliance)
	if err != nil {
		return nil, nil, err
	}
	if err := foundAlliance(a, &v, terms, []*actFile{{what: request.Message, signed: request}}); err != nil {
		return nil, nil, err
	}
	first, err := app.ReadRoot(v.out)
	if err != nil {
		return nil, nil, err
	}
	for _, holder := range signersOf(holders) {
		if first, err = first.Sign(nil, holder); err != nil {
			return nil, nil, fmt.Errorf("signing root.json: %w", err)
		}
	}
	if request, err = request.Countersign(signersOf(secretaries)...); err != nil {
		return nil, nil, err
	}
	rootFile, err = first.Format()
	return rootFile, request.Format(), err
}

func secretariatRequest(a *app.App, officer *Applicant, configFile, alliance string) (*act.Act, error) {
	file, err := readNode(configFile, "")
	if err != nil {
		return nil, err
	}
	node, err := file.open(a)
	if err != nil {
		return nil, err
	}
	wish, keys, err := officer.wish(a)
	if err != nil {
		return nil, err
	}
	wish.Kind = secretariatKind.Enum()
	request, err := node.Request(alliance, wish, a.Now())
	if err != nil {
		return nil, err
	}
	return request.Countersign(signersOf(keys)...)
}
