package operate

import (
	"cmp"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
)

// witnessRequest is a mail to the maintainers of a list. Its indented lines are an entry of that list.
const witnessRequest = `Subject: Please add %[1]s to the %[2]s list

Hello,

please add our log to the %[2]s list of the witness network:

    vkey %[3]s
    qpd %[4]d
    contact %[5]s

Its origin is %[1]s, the name of the key.
It holds the signed public declarations of %[6]s, and is served as
c2sp.org/tlog-tiles at %[7]s/log.

We send each witness at most %[4]d add-checkpoint requests a day. Our checkpoints
have a second signature (ML-DSA-44), which a witness may ignore. We use no bastion.

Thank you.`

func witnessesCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "witnesses --config FILE [--request]",
		Short: "Show a lone log's outside witnesses, or write a request for some",
		Long: `Shows the witnesses that witnesses.policy names, and how many of them make a
receipt final.

With --request it prints a mail that asks the public witness network to put the
log on a list. It sends nothing: the network wants to hear from a person.
witness-network.org says where to send it.`,
		Example: "  cityproof-node witnesses --request --contact digital@kanaalstad.example",
		Args:    cobra.NoArgs,
	}
	file, city := configFlag(cmd), cityFlag(cmd)
	request := cmd.Flags().Bool("request", false, "print the text of a request to the witness network")
	contact := cmd.Flags().String("contact", "", "with --request: `address` at which witnesses reach you (default: the node's)")
	list := cmd.Flags().String("list", "testing", "with --request: `name` of the list")
	cmd.RunE = func(*cobra.Command, []string) error {
		m, err := memberOf(*file, *city)
		if err != nil {
			return err
		}
		if m.Root != "" {
			return refuseOutsideWitnesses(m)
		}
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		if !*request {
			return showWitnesses(a, cfg, m)
		}
		vkey, err := admin.LogKey(m)
		if err != nil {
			return err
		}
		origin, _, _ := strings.Cut(vkey, "+")
		site := strings.TrimSuffix(m.URL, "/")
		a.Say(witnessRequest, origin, *list, vkey, cfg.Witnesses.PerDay(), cmp.Or(*contact, site), m.City, site)
		a.Note("Nothing was sent. Mail this text yourself; witness-network.org says to whom.")
		return nil
	}
	return cmd
}

// refuseOutsideWitnesses says who checks a log that has a root.json.
func refuseOutsideWitnesses(m config.Member) error {
	if v, err := folder.NewestRoot(m); err == nil && v.IsPilot() {
		return app.Usage(errors.New("this log is in a pilot, which can't have outside witnesses"),
			"ask others to keep a copy with cityproof-node follow, which notices a rewritten log: see cityproof-node help copies")
	}
	return app.Usage(errors.New("this log is in an alliance, whose members are its witnesses"), "cityproof alliance status shows them")
}

func showWitnesses(a *app.App, cfg *config.Config, m config.Member) error {
	p, err := folder.Policy(cfg, m)
	if err != nil {
		return err
	}
	if p == nil {
		a.Say("This log has no witnesses, so it could show two people two histories.\nBegin with cityproof-node witnesses --request; see cityproof-node help witnesses.")
		return nil
	}
	for _, w := range p.Witnesses {
		a.Say("%s  %s", w.Key.Key().Name, cmp.Or(w.URL, "(no address, so it is not asked)"))
	}
	a.Say("\nA receipt is final by %s.\nEach witness gets at most %d requests a day.", p.Rule(), cfg.Witnesses.PerDay())
	return nil
}
