package alliance

import (
	"context"
	"crypto/ed25519"
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// misusedFlag adds the flag of the commands that may retire an officer's key.
func (s *signing) misusedFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&s.isMisused, "misused", false, "a retired key may have been misused: don't sign its tables' cards anew")
}

// sayFateOfCards follows an act that retires officers' keys or moves a log. If somebody has signed a
// retirement with a key that stays, that key signs the cards of the retired ones anew, unless she says no.
// It comes last and never fails, so that nothing holds up the end of a stolen key.
func sayFateOfCards(ctx context.Context, a *app.App, s *signing, m *roster.Member, p *membership.Paper, signers []*signingkey.Key) {
	if m == nil {
		return
	}
	if p.What.GetKind() == act.Move {
		a.Note("%s", term.Hang("note: ", "if the new log has another folder or server, its operator takes the city's cards and stop list along: see cityproof-node help backups#cards-and-the-stop-list.", a.Width()))
	}
	retired := retiredBy(p, m)
	if len(retired) == 0 {
		return
	}

	stays := func(k *signingkey.Key) bool {
		isOwn := func(other ed25519.PublicKey) bool { return other.Equal(k.Signer().Public()) }
		return slices.ContainsFunc(m.Officers(), isOwn) && !slices.ContainsFunc(retired, isOwn)
	}
	if i := slices.IndexFunc(signers, stays); i >= 0 && !s.isMisused {
		isSettled, err := offerCards(ctx, a, s, m.ID(), signers[i], retired)
		if isSettled {
			return
		}
		if err != nil && a.Terminal {
			a.Note("%s", term.Hang("note: ", "the cards of tables can't be signed anew here: "+term.Line(err.Error()), a.Width()))
		}
	}
	a.Note("%s", term.Hang("note: ", connect.CardsOfRetiredKey, a.Width()))
}

// retiredBy returns the officers' keys that an act takes from a member, which may be nil.
func retiredBy(p *membership.Paper, m *roster.Member) []ed25519.PublicKey {
	if m == nil || p.What.GetKind() != act.Change {
		return nil
	}
	return membership.RetiredKeys(m.Entry, p.What.GetMember())
}

// offerCards reports whether no card that only the retired keys have signed is left.
func offerCards(ctx context.Context, a *app.App, s *signing, city string, own *signingkey.Key, retired []ed25519.PublicKey) (isSettled bool, _ error) {
	where := connect.Options{Root: s.root, Workspace: s.workspace}
	if where.Workspace == "" {
		where.Workspace = app.NearestWorkspace(".")
	}
	ws, err := app.FindWorkspace(where.Workspace, ".")
	if err != nil {
		return false, err
	}
	if ws.Node == "" || ws.City != "" && ws.City != city {
		return false, errors.New("no cityproof.yaml names the node of " + city)
	}

	ws.City = city
	node, err := a.Session().Dial(ctx, where, ws)
	if err != nil {
		return false, err
	}
	defer node.Close()

	isSettled = true
	err = a.Session().Office(node, own, where, ws).SignCardsAnew(ctx, retired, func(tables []string) (bool, error) {
		a.Say("A key that is retired with this has signed what may be published of these tables:")
		for _, table := range tables {
			a.Say("  %s", term.Line(table))
		}
		if s.yes || !a.Terminal {
			a.Say("%s", a.Fit("Your key signs their cards anew, so those decisions go on counting."))
			return true, nil
		}
		a.Say("%s", a.Fit("If you sign their cards with your key, those decisions go on counting. Don't, if somebody may have misused that key."))

		answer, err := a.Suggest(a.Out, "Sign them anew? [Y/n] ", "y")
		isSettled = strings.EqualFold(answer, "y") || strings.EqualFold(answer, "yes")
		return isSettled, err
	})
	return isSettled && err == nil, err
}
