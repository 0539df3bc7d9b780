package alliance

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
)

// joining holds the flags of join-request.
type joining struct {
	config, city, alliance, name, passphraseFile, out string
	keys, set                                         []string
	plain                                             bool
}

func joinRequestCommand(a *app.App) *cobra.Command {
	var j joining
	cmd := &cobra.Command{
		Use:   "join-request --config node.yaml --alliance ORIGIN --name NAME",
		Short: "Write your city's signed request to join an alliance",
		Long: `Writes CITY.join.json: your city's entry in the alliance, signed by every key in
it, so that nobody can enter a key that they don't hold. Run it where the node's
configuration and keys lie; the node need not run. Hand the file to the
secretariat. Nothing in it is secret.

A city needs two officers' keys and a recovery key. Any two of them can change
the city's entry, so losing one does no harm. The command creates the key files
that do not exist; a file with "recovery" in its name becomes the recovery key.
Give each officer their key, and move the recovery key from this machine to a
safe place.`,
		Example: `  cityproof join-request --config node.yaml --alliance secretariat.example/registry/log --name "City of Kanaalstad"`,
		Args:    cobra.NoArgs,
		RunE:    func(*cobra.Command, []string) error { return join(a, &j) },
	}
	f := cmd.Flags()
	f.StringVar(&j.config, "config", "", "the node's configuration `file`")
	f.StringVar(&j.city, "city", "", "which member, where the node has several")
	f.StringVar(&j.alliance, "alliance", "", "`origin` of its registry (default: of the alliance that cityproof use saved)")
	f.StringVar(&j.name, "name", "", "your city's name")
	f.StringArrayVar(&j.keys, "key", nil, "key `file` of an officer, or for recovery (repeat; default: officer-1.key, officer-2.key and recovery.key, beside the configuration)")
	f.StringArrayVar(&j.set, "set", nil, "another `field=value`: address, grpc, operator, region, kind (repeat)")
	f.BoolVar(&j.plain, "plain", false, "do not encrypt new keys")
	f.StringVar(&j.passphraseFile, "passphrase-file", "", "read the keys' passphrase from this `file`")
	f.StringVarP(&j.out, "out", "o", "", "`file` to write (default: CITY.join.json)")
	_ = cmd.MarkFlagRequired("config")
	_ = cmd.MarkFlagRequired("name")
	return cmd
}

func join(a *app.App, j *joining) error {
	if j.alliance == "" {
		v, err := a.KnownRoot("")
		if err != nil {
			return app.Usage(errors.New("which alliance?"), "give --alliance, the origin of its registry, for example secretariat.example/registry/log")
		}
		j.alliance = v.Terms.Alliance
	}
	node, err := readNode(j.config, j.city)
	if err != nil {
		return err
	}
	e := &registryv1.Member{
		Id: &node.City, Name: &j.name, Operator: &node.City,
		Kind: registryv1.MemberKind_MEMBER_KIND_CITY.Enum(), Country: proto.String(strings.ToUpper(node.City[:2])),
	}
	keys, err := enterNode(a, e, node)
	if err != nil {
		return err
	}
	people, err := peoplesKeys(a, j)
	if err != nil {
		return err
	}
	if err := errors.Join(putKeys(e, people...), setFields(e, j.set)); err != nil {
		return err
	}
	p := &actFile{file: cmp.Or(j.out, node.City+".join.json"), what: newAct(a, act.Admit, j.alliance, e)}
	if p.new, p.what.Checkpoint, err = possession(a, node.origin, append(keys, people...)); err != nil {
		return err
	}
	if err := p.sign(nil); err != nil {
		return err
	}
	if err := app.WriteFile(p.file, p.signed.Format()); err != nil {
		return err
	}
	a.Say("Wrote %s: %s asks to join %s.\nThe secretariat will compare these fingerprints with you by telephone:", p.file, node.City, j.alliance)
	term.Table(a.Out, slices.DeleteFunc(facts(p.signed.Member), func(row []string) bool { return !strings.Contains(row[0]+row[1], "key") }), a.Width())
	a.Say("Hand it to the secretariat, which runs\n  cityproof alliance admit %s --key SECRETARIAT.key", p.file)
	return nil
}

// peoplesKeys opens or creates the officers' keys and the recovery key.
func peoplesKeys(a *app.App, j *joining) (out []*signingkey.Key, err error) {
	if dir := filepath.Dir(j.config); len(j.keys) == 0 {
		j.keys = []string{filepath.Join(dir, "officer-1.key"), filepath.Join(dir, "officer-2.key"), filepath.Join(dir, "recovery.key")}
	}
	choose := a.ChoosePassphrase(j.plain, j.passphraseFile)
	for _, file := range j.keys {
		role := signingkey.Publisher
		if strings.Contains(filepath.Base(file), "recovery") {
			role = signingkey.Recovery
		}
		key, err := readOrMakeKey(a, file, role, choose, j.passphraseFile)
		if err != nil {
			return nil, err
		}
		out = append(out, key)
	}
	return out, nil
}

// nodeFile is a city in a node's configuration.
type nodeFile struct {
	config.Member
	origin, grpc string
}

// readNode returns a city from a node's configuration. city may be empty if the node has only one.
func readNode(file, city string) (*nodeFile, error) {
	cfg, err := config.Load(file)
	if err != nil {
		return nil, app.Usage(err, "give the node's own node.yaml")
	}
	cities := slices.DeleteFunc(cfg.Members, func(m config.Member) bool { return m.Registry || city != "" && m.City != city })
	if len(cities) != 1 {
		return nil, app.Usage(errors.New("which member of this node?"), "name it with --city")
	}
	origin, err := cities[0].Origin()
	return &nodeFile{cities[0], origin, cfg.GRPC.Public}, err
}

// enterNode writes a node's log, addresses and keys into an entry, and returns the keys.
func enterNode(a *app.App, e *registryv1.Member, n *nodeFile) ([]*signingkey.Key, error) {
	e.Origin, e.Http, e.Grpc, e.LogVkeys = &n.origin, proto.String(strings.TrimSuffix(n.URL, "/")), &n.grpc, make([]string, 2)
	keys, err := openKeys(a, []string{n.Keys.LogEd25519, n.Keys.LogMLDSA44, n.Keys.Witness, n.Keys.Mirror, n.Keys.Node, n.Keys.TLS}, n.Keys.PassphraseFile)
	if err != nil {
		return nil, app.Usage(err, "run this on the machine with the node's keys, as a user who may read them")
	}
	return keys, putKeys(e, keys...)
}
