package operate

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/invitees"
)

// inviteAgain gives a town a new link and a new address.
const inviteAgain = "cityproof-node invite ID --new-invitation --remind ADDRESS --send"

// waysOut follow the counts of the states that need the secretariat.
var waysOut = map[string]string{
	client.InviteeUndelivered: ". The pilot's log says why. For another address, run " + inviteAgain,
	client.InviteeExpired:     ". For a new link, run " + inviteAgain,
	client.InviteeUnserved:    ". Such a town's folder is missing or can't be opened; the pilot's log says why.",
}

// listInvitees says how far each of a pilot's towns has got.
func (f *inviteFlags) listInvitees(ctx context.Context, a *app.App, s *secretary) error {
	known, err := s.Known(ctx)
	if err != nil {
		return explainInvite(err, "", s.url)
	}
	if f.asJSON {
		return term.PrintJSON(a.Out, known)
	}
	rows, states := [][]string{{"id", "state", "name", "link holds until"}}, known.ByState()
	for _, c := range known.Cities {
		until := ""
		if !c.Expires.IsZero() {
			until = c.Expires.Format(time.DateOnly)
		}
		rows = append(rows, []string{term.Line(c.City), term.Line(c.State), term.Line(c.Name), until})
	}
	term.Columns(a.Out, rows)
	a.Say("")
	for _, state := range slices.Sorted(maps.Keys(states)) {
		a.Say("%s: %d%s", term.Line(state), len(states[state]), waysOut[state])
	}
	a.Say("The pilot has room for %d more.", known.Room)
	return nil
}

// inviteTable invites the towns of a table that the pilot does not know yet.
func (f *inviteFlags) inviteTable(ctx context.Context, a *app.App, s *secretary) error {
	const nothing = "nobody was invited"
	file, err := app.ReadTable(f.table, invitees.MaxFile)
	if err != nil {
		return err
	}
	towns, err := invitees.Read(file, invitees.Defaults{Country: f.country, Language: f.req.Language, Encoding: f.encoding})
	if offers := invitees.EncodingOffers(err); offers != nil {
		return app.Usage(err, nothing+"; "+app.EncodingHint(offers))
	}
	if err != nil {
		return app.Usage(err, nothing+"; mend the table or give --country, and run this again")
	}
	fresh, err := s.Plan(ctx, towns)
	if err != nil && fresh == 0 {
		return explainInvite(err, "", s.url)
	}
	if err != nil {
		return app.Usage(err, nothing)
	}
	for _, t := range towns {
		if t.State == invitees.New {
			a.Note("%-32s %s <%s>", t.City, term.Line(t.Name), term.Line(strings.Join(t.Mail, ", ")))
		}
	}
	if fresh > 0 {
		question := fmt.Sprintf("Invite %s under these ids?", term.Count(fresh, "town", "towns"))
		if err := a.Confirm(f.yes, question, "an id is part of a log's name for ever", nothing); err != nil {
			return err
		}
		if err := f.makeLinks(ctx, a, s, towns, fresh); err != nil {
			return err
		}
	}
	if f.asJSON {
		return term.PrintJSON(a.Out, towns)
	}
	f.sayInvited(a, s, towns, fresh)
	return nil
}

// makeLinks saves each link at once, because the pilot tells none a second time.
func (f *inviteFlags) makeLinks(ctx context.Context, a *app.App, s *secretary, towns []invitees.Town, fresh int) (err error) {
	out, err := os.OpenFile(f.out, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return app.Usage(err, "nobody was invited; name another file for the links with --out")
	}
	defer func() { err = errors.Join(err, out.Close()) }()
	switch first, _ := bufio.NewReader(out).ReadString('\n'); strings.TrimPrefix(first, invitees.Mark) {
	case invitees.LinkHeads:
	case "":
		if _, err := out.WriteString(strings.TrimPrefix(invitees.Mark+invitees.LinkHeads, first)); err != nil {
			return err
		}
	default:
		return app.Usage(fmt.Errorf("%s is no file of links", f.out), "nobody was invited; name another file with --out")
	}
	report, end := a.Progress("inviting")
	defer end()
	var done uint64
	err = s.Invite(ctx, towns, f.req.Send, func(t invitees.Town) error {
		done++
		report(done, uint64(max(fresh, 0)))
		return invitees.WriteLink(out, t)
	})
	f.remember(a, invitees.Made(towns)...)
	if err != nil {
		return app.Unknown(err, f.out+" has the links so far. Run this again for the others; a town that is invited and has no link there needs --new-invitation")
	}
	return out.Sync()
}

func (f *inviteFlags) sayInvited(a *app.App, s *secretary, towns []invitees.Town, fresh int) {
	a.Say("Invited now: %d. Known to the pilot already, and left as they are: %d.", fresh, len(towns)-fresh)
	if slices.ContainsFunc(towns, func(t invitees.Town) bool { return t.State == client.InviteeUndelivered }) {
		a.Say("Some earlier mails have not got through. A table changes no known town's address; this does: %s", inviteAgain)
	}
	at := slices.IndexFunc(towns, func(t invitees.Town) bool { return t.Link != nil })
	if at < 0 {
		return
	}
	a.Say("The links are in %s. Whoever uses one first publishes for that town, so keep it private.", f.out)
	if f.req.Send {
		a.Say("The pilot now mails them. If a mail does not get through, invite --list says so.")
	} else {
		a.Say("Nothing was mailed: send each officer their own link.")
	}
	s.sayNext(a, towns[at].Link)
}
