package operate

import (
	"cmp"
	"errors"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
)

func initCommand(a *app.App) *cobra.Command {
	var opts admin.InitOptions
	var publishers []string
	var j joinFlags
	cmd := &cobra.Command{
		Use:   "init --city ID --url URL --dir DIR",
		Short: "Make a node's folder: log keys, trust.json, configuration",
		Long: `Makes a node's folder. With --join, it also fetches the alliance's root.json and
has you compare its fingerprint with two other cities. It then prints an
invitation for the officer who asks to join, and runs the node until you
interrupt it. The node takes part as soon as the secretariat has admitted it.

To found an alliance, the secretariat gives --registry, and its own address as
--join. The other founders are asked about the fingerprint once it is signed.`,
		Args: cobra.NoArgs,
		Example: `  cityproof-node init --city no-skarhaven --url https://skarhaven.example --dir /srv/cityproof --grpc :9090 --join https://secretariat.example
  cityproof-node init --city jp-tsukuba --url https://tsukuba.example --dir /srv/cityproof
  cityproof-node init --city xx-test --url http://localhost:8080 --dir node --publisher "$(cityproof keygen officer.key --public)"`,
	}
	cmd.Flags().StringVar(&opts.City, "city", "", "member `id`, for example jp-tsukuba; it never changes")
	cmd.Flags().StringVar(&opts.URL, "url", "", "public `address`; it fixes the log's name for ever")
	cmd.Flags().StringVar(&opts.LogName, "log-name", "", "last part of the log's `name`, for a log that moves here (default log)")
	cmd.Flags().StringVar(&opts.Dir, "dir", "", "`folder` to make")
	cmd.Flags().StringVar(&opts.HTTP, "http", "", "`address` to listen on for HTTP (default 127.0.0.1:8080, or the port of a localhost URL)")
	cmd.Flags().StringVar(&opts.GRPC, "grpc", "", "`address` to listen on for gRPC (default 127.0.0.1:9090, or that port + 1010)")
	cmd.Flags().StringVar(&opts.PublicGRPC, "grpc-public", "", "`host:port` at which others reach gRPC (default: the address it listens on; with --join and --grpc :PORT, the host of --url)")
	cmd.Flags().StringVar(&opts.Join, "join", "", "`address` of the secretariat of the alliance that the city asks to join")
	cmd.Flags().BoolVar(&j.noStart, "no-start", false, "with --join: do not run the node")
	cmd.Flags().BoolVar(&j.yes, "yes", false, "with --join: take the secretariat's root.json without comparing it, for a rehearsal")
	cmd.Flags().StringVar(&j.fingerprint, "fingerprint", "", "with --join: take only the root.json with this `fingerprint`, which two other cities have told you")
	cmd.Flags().StringArrayVar(&publishers, "publisher", nil, "public `key` of an officer who may publish (repeat for more)")
	cmd.Flags().BoolVar(&opts.Alliance, "alliance", false, "the city joins an alliance: the node starts once root.json lies in its folder")
	cmd.Flags().BoolVar(&opts.Registry, "registry", false, "the node keeps the registry of its alliance too")
	cmd.Flags().BoolVar(&opts.AllowPrivate, "allow-private", false, "connect to members on this machine or a private network (always on for a localhost URL)")
	for _, name := range []string{"city", "url", "dir"} {
		_ = cmd.MarkFlagRequired(name)
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		for _, p := range publishers {
			key, err := parsePublisher(p)
			if err != nil {
				return err
			}
			opts.Publishers = append(opts.Publishers, key)
		}
		opts.Alliance = opts.Alliance || opts.Registry
		if opts.Join != "" && !opts.Registry {
			if err := j.fetchRoot(cmd.Context(), a, opts.Join); err != nil && !errors.Is(err, errNotFounded) {
				return err
			}
		}
		made, err := admin.Init(opts)
		if err != nil {
			return err
		}
		a.Say("Made %s for the log %s.", opts.Dir, made.Origin)
		a.Say("%s", a.Fit("Its keys sign the log, and without them it ends. So give it a folder on another disk, into which it backs itself up:"))
		a.Say("  cityproof-node set-backup FOLDER --dir %s", app.ShellWord(opts.Dir))
		if opts.Join != "" {
			return j.invite(cmd.Context(), a, made.Config)
		}
		sayNextSteps(a, opts, made)
		if opts.Alliance {
			return nil
		}
		return sayFingerprint(a, config.Member{Trust: made.Trust})
	}
	return cmd
}

// sayNextSteps tells the operator how to go on with a node that was made without --join.
func sayNextSteps(a *app.App, opts admin.InitOptions, made *admin.Initialised) {
	if !opts.Alliance {
		a.Say("  Hand out %s: with it anybody checks your receipts.", made.Trust)
		if len(opts.Publishers) == 0 {
			a.Say("  Nobody may publish yet: cityproof-node publisher add --config %s KEY", made.Config)
		}
		a.Say("  Start it: cityproof-node run --config %s", made.Config)
		return
	}
	if made.Registry != "" {
		a.Say("  It keeps the registry %s. Tell the other cities this name.", made.Registry)
	}
	a.Say("  Ask to join, unless the city is a member: cityproof join-request --config %s --alliance %s --name NAME", made.Config, cmp.Or(made.Registry, "REGISTRY"))
	a.Say("  Put root.json into %s, then start it: cityproof-node run --config %s", opts.Dir, made.Config)
}
