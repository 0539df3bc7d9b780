package operate

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/crossing"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office/membership"
)

type followFlags struct {
	joinFlags
	node                       admin.InitOptions
	name, grpc, passphraseFile string
	rootKey                    string
	plain                      bool
}

func followCommand(a *app.App) *cobra.Command {
	var f followFlags
	cmd := &cobra.Command{
		Use:   "follow [URL] --dir DIR",
		Short: "Keep a verified copy of a pilot or an alliance, and serve its pages",
		Long: `Copies every log of the pilot or alliance at URL, checks it, and serves the same
pages until you interrupt it. Nobody has to admit you. The copy obeys erasures,
and raises an alarm at a second history or a declared loss. A lost pilot can be
restored from it. It makes no receipt prove more than before.

Later runs need only --dir. Give URL again if the pilot has a new address, or
with --fingerprint once it has become an alliance.

To be a partner in that, choose an --id and a public --url, and give --name,
--grpc and --root-key, now or later. The command then writes your request to
join, with new keys for your officer. See cityproof-node help copies.`,
		Example: `  cityproof-node follow https://pilot.example --dir copy
  cityproof-node follow https://pilot.example --dir /srv/copy --id nl-library --url https://copy.library.example --name "National Library" --grpc copy.library.example:9090`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return f.run(cmd.Context(), a, strings.TrimRight(strings.Join(args, ""), "/"))
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&f.node.Dir, "dir", "", "the copy's `folder`")
	flags.StringVar(&f.node.City, "id", "", "your own `id`, which no member has; it never changes (default xx-copy)")
	flags.StringVar(&f.node.URL, "url", "", "the copy's own public `address`, which can change until it is a partner (default http://localhost:8090)")
	flags.StringVar(&f.node.HTTP, "http", "", "`address` to listen on (default 127.0.0.1:8080, or the port of a localhost --url)")
	flags.StringVar(&f.fingerprint, "fingerprint", "", "take only the root.json with this `fingerprint`")
	flags.BoolVar(&f.yes, "yes", false, "take the first root.json without comparing it, for a rehearsal")
	flags.BoolVar(&f.noStart, "no-start", false, "prepare the folder, and do not run the node")
	flags.StringVar(&f.name, "name", "", "write a request to join under this `name`")
	flags.StringVar(&f.grpc, "grpc", "", "`host:port` at which other members will reach this node, without a proxy")
	flags.StringVar(&f.rootKey, "root-key", "", "with --name: your holder's public root `key`, which the request carries")
	flags.BoolVar(&f.plain, "plain", false, "with --name: do not encrypt your officer's keys")
	flags.StringVar(&f.passphraseFile, "passphrase-file", "", "with --name: read their passphrase from this `file`")
	_ = cmd.MarkFlagRequired("dir")
	return cmd
}

func (f *followFlags) run(ctx context.Context, a *app.App, address string) error {
	rootKey, err := f.publicRootKey()
	if err != nil {
		return err
	}
	file := filepath.Join(f.node.Dir, "node.yaml")
	prepare := f.resume
	if _, err := os.Lstat(file); errors.Is(err, fs.ErrNotExist) {
		prepare = f.begin
	}
	if err := prepare(ctx, a, address); err != nil {
		return err
	}
	changing := beginChange(f.node.Dir, file)
	if err := f.savePorts(file); err != nil {
		return app.Usage(err, "write --grpc and --http like copy.example:9090 and 127.0.0.1:8080")
	}
	if err := changing.putInForce(ctx, a); err != nil {
		return err
	}
	cfg, err := config.Load(file)
	if err != nil {
		return err
	}
	if f.name != "" {
		if err := f.writeRequest(a, cfg, rootKey); err != nil {
			return err
		}
	}
	again := "cityproof-node follow --dir " + app.ShellWord(f.node.Dir)
	if f.noStart {
		a.Say("Start the copy: %s", again)
		return nil
	}
	return runNodeWith(ctx, a, cfg, node.Options{Ready: func(at node.Addresses) error {
		a.Say("The copy runs at %s (listening on %s), and fills by itself.", cfg.Members[0].URL, at.HTTP)
		a.Say("If others can reach it, ask the operator to list it under copies in node.yaml.\nOfficers can then see that it has obeyed an erasure.")
		a.Say("Alarms go to this output, and to what you set under alerts in %s.\nCtrl-C stops it. To go on: %s", file, again)
		return nil
	}})
}

func (f *followFlags) publicRootKey() (ed25519.PublicKey, error) {
	if f.rootKey == "" {
		return nil, nil
	}
	if f.name == "" {
		return nil, app.Usage(errors.New("--root-key goes into the request to join"), "add --name, which writes that request")
	}
	key, err := membership.ParsePublicKey(f.rootKey)
	if err != nil {
		return nil, app.Usage(err, "cityproof keygen root.key --role root prints it: 44 characters. The key's file stays with its holder")
	}
	return key, nil
}

// carriedRootKey returns the root key in a follower's own request to join, or nil.
func carriedRootKey(dir string, own config.Member) ed25519.PublicKey {
	request, err := readRequest(rescue.RequestFile(filepath.Join(dir, "node.yaml"), own))
	if err != nil { // It has none, or has sent it away.
		return nil
	}
	return membership.RootKeyOf(request.Message)
}

// begin makes the folder. root.json comes first, because node.yaml says that the folder is whole.
func (f *followFlags) begin(ctx context.Context, a *app.App, address string) error {
	if address == "" {
		return app.Usage(fmt.Errorf("there is no copy in %q", f.node.Dir), "to begin one, give the address of the pilot or of a member")
	}
	if f.name != "" && (f.node.City == "" || f.node.URL == "") {
		return app.Usage(errors.New("a partner needs an id and an address of its own"), "add --id and --url")
	}
	f.node.City, f.node.URL, f.node.Follow = cmp.Or(f.node.City, "xx-copy"), cmp.Or(f.node.URL, "http://localhost:8090"), true
	if err := f.fetchRoot(ctx, a, address); err != nil {
		return err
	}
	in, err := a.Profile().AwaitRegistry(ctx, f.root, 1)
	if err != nil {
		return err
	}
	if in.Member(f.node.City) != nil {
		return app.Usage(fmt.Errorf("%s is a member's id", f.node.City), "choose another --id, such as "+f.node.City+"-copy")
	}
	rootFile := filepath.Join(f.node.Dir, "root.json")
	if other, err := folder.ReadRoot(rootFile); err == nil && !other.Same(f.root) {
		return app.Usage(fmt.Errorf("%s is in the way", rootFile), "give --dir a new folder")
	}
	if err := os.MkdirAll(f.node.Dir, 0o700); err != nil {
		return err
	}
	if err := f.writeRoot(rootFile); err != nil {
		return err
	}
	f.node.AllowPrivate = client.QuorumIsPrivate(f.root)
	_, err = admin.Init(f.node)
	return err
}

// resume checks the flags against the folder, and fetches later versions of root.json from an address, if any.
func (f *followFlags) resume(ctx context.Context, a *app.App, address string) error {
	if err := f.takeAddress(ctx, a); err != nil {
		return err
	}
	cfg, err := openFollower(f.node.Dir)
	if err != nil {
		return err
	}
	own := cfg.Members[0]
	state, err := signingkey.OpenState(own.State)
	if err != nil {
		return app.Refused(err, "stop the running copy first")
	}
	defer func() { _ = state.Close() }() // only locked
	if address == "" {
		a.NoEffect("fingerprint yes", "without an address, no root.json is fetched")
		return nil
	}
	return f.catchUp(ctx, a, own, address)
}

// takeAddress moves the copy to --url, unless it is there.
func (f *followFlags) takeAddress(ctx context.Context, a *app.App) error {
	file := filepath.Join(f.node.Dir, "node.yaml")
	cfg, err := config.LoadFile(file)
	if err != nil || !cfg.Members[0].Follow {
		_, err = openFollower(f.node.Dir)
		return err
	}
	own := cfg.Members[0]
	if cmp.Or(f.node.City, own.City) != own.City {
		return app.Usage(fmt.Errorf("this copy is %s at %s", own.City, own.URL), "leave out --id, or give --dir a new folder")
	}
	address := strings.TrimRight(f.node.URL, "/")
	if address == "" || address == strings.TrimRight(own.URL, "/") && config.Unfinished(file) != rescue.MovingCopy {
		return nil
	}
	_, noRequest := os.Lstat(rescue.RequestFile(file, own))
	if err := rescue.MoveCopy(ctx, rescue.Options{File: file, URL: address, User: a.Profile()}); err != nil {
		return err
	}
	f.node.HTTP = cmp.Or(f.node.HTTP, admin.LocalListener(address))
	a.Say("The copy's address is %s. It listens on %s.", address, cmp.Or(f.node.HTTP, cfg.HTTP.Listen))
	if noRequest == nil && f.name == "" {
		a.Say("Its request to join named the old address, and is deleted. --name writes a new one.")
	}
	if cfg.Peers.AllowPrivate && admin.LocalListener(address) == "" {
		a.Say("%s", a.Fit("It may still call private networks. If the nodes that it follows are public, take peers.allow_private out of "+file+"."))
	}
	return nil
}

func (f *followFlags) catchUp(ctx context.Context, a *app.App, own config.Member, address string) error {
	known, err := folder.NewestRoot(own)
	if err != nil {
		return err
	}
	web, err := a.Nodes.Web(address)
	if err != nil {
		return app.Usage(err, "write the address like https://pilot.example")
	}
	served, err := client.GetRoot(ctx, web, 0)
	if err != nil { // The copy matters most when its source is gone.
		a.Note("warning: the copy goes on with what it has: %v", err)
		return nil
	}
	isCrossing := known.IsPilot() && served.IsGrown()
	if isCrossing && f.fingerprint != served.ID.String() {
		a.Note("%s", a.Fit("warning: "+root.ErrUnconfirmed.Error()+". Unless you have vouched for it, ask two of the new witnesses for its fingerprint, and give that as --fingerprint."))
		return nil
	}
	if !isCrossing && served.Terms.Alliance == known.Terms.Alliance && served.Version <= known.Version {
		return nil
	}
	chain, err := a.Profile().Roots(ctx, address, served)
	if err != nil {
		return err
	}
	rivals, err := crossing.Confirm(own, chain)
	for _, file := range rivals {
		a.Note("%s", a.Fit("warning: the pilot's operator had given this node another version, which is kept as "+file+". Show it to the witnesses."))
	}
	return err
}

func openFollower(dir string) (*config.Config, error) {
	cfg, err := config.Load(filepath.Join(dir, "node.yaml"))
	if err == nil && !cfg.Members[0].Follow {
		err = fmt.Errorf("%s holds another kind of node", dir)
	}
	if err != nil {
		return nil, app.Usage(err, "give the --dir of cityproof-node follow")
	}
	return cfg, nil
}

func (f *followFlags) savePorts(file string) error {
	settings := map[string]any{}
	if f.grpc != "" {
		settings["grpc.listen"], settings["grpc.gossip"] = config.ListenerFor(f.grpc), f.grpc
	}
	if f.node.HTTP != "" {
		settings["http.listen"] = f.node.HTTP
	}
	if len(settings) == 0 {
		return nil
	}
	return config.Edit(file, settings)
}

func openJoining(a *app.App, cfg *config.Config) (*joining.Node, error) {
	own := cfg.Members[0]
	return joining.Open(cfg, own, func(file string) (*signingkey.Key, error) { return a.ReadKey(file, own.Keys.PassphraseFile) })
}

func (f *followFlags) writeRequest(a *app.App, cfg *config.Config, rootKey ed25519.PublicKey) error {
	if cfg.GRPC.Gossip == "" && !cfg.Peers.AllowPrivate {
		return app.Usage(errors.New("no other member could reach this node's gRPC"), "run this again with --grpc HOST:PORT")
	}
	v, err := folder.ReadRoot(cfg.Members[0].Root)
	if err != nil {
		return err
	}
	own, err := openJoining(a, cfg)
	if err != nil {
		return err
	}
	own.RootKey = rootKey
	if rootKey == nil {
		own.RootKey = carriedRootKey(f.node.Dir, cfg.Members[0])
	}
	officer := membership.Applicant{
		Name: f.name, Keys: []string{filepath.Join(f.node.Dir, "officer-1.key"), filepath.Join(f.node.Dir, "recovery.key")},
		Choose: a.ChoosePassphrase(f.plain, f.passphraseFile), Open: a.Passphrase(f.passphraseFile),
	}
	wish, keys, err := officer.Wish(a.Profile())
	if err != nil {
		return err
	}
	request, err := own.Request(v.Terms.Alliance, wish, a.Now())
	if err != nil {
		return app.Usage(err, "fix this and run the command again")
	}
	request, err = request.Countersign(membership.Signers(keys)...)
	if err != nil {
		return err
	}
	file := rescue.RequestFile(filepath.Join(f.node.Dir, "node.yaml"), cfg.Members[0])
	if err := app.WriteFile(file, request.Format()); err != nil {
		return err
	}
	a.Say("%s", a.Fit("Send "+file+" to the secretariat; nothing in it is secret. Move officer-1.key and recovery.key from that folder to your officer, and give the node a backup with cityproof-node set-backup."))
	if own.RootKey == nil {
		a.Say("The request carries no root key. Add --root-key, or send that key by itself.")
	}
	if address := cfg.Members[0].URL; f.node.URL == "" && admin.LocalListener(address) != "" {
		a.Note("%s", a.Fit("warning: the request names "+address+", which no other machine can reach. Unless this is a rehearsal, run this again with --url and the copy's public address."))
	}
	return leaveObserverRecord(a, f.node.Dir, f.name, cfg.Members[0])
}
