package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// ComplaintCommand returns "cityproof complaint", with the commands for residents and those given for officers.
func ComplaintCommand(a *app.App, officers ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "complaint",
		Short: "Complain about a record, check a ticket, or answer as a city",
		Long: `Anybody can complain about a record, without an account. The city's node signs a
ticket, and lists its number in the city's log the next day. The answer is due
within 30 days, and is public. The text of the complaint is not.

For residents: send  check
For officers:  tray  answer  erase`,
	}
	cmd.AddCommand(append(officers, sendCommand(a), checkTicketCommand(a))...)
	return cmd
}

func sendCommand(a *app.App) *cobra.Command {
	var r app.Register
	var text, out string
	cmd := &cobra.Command{
		Use:   "send CITY/RECORD",
		Short: "Send a complaint to a city, and save its signed ticket",
		Long: `Sends a text of up to 4,000 characters to the node of the record's city, and
verifies and saves the ticket. The city's officers and whoever runs the node can
read the text for 90 days, so leave out names. If the connection is lost, send
the same text again: on the same day you get the same ticket.`,
		Example: `  cityproof complaint send nl-kanaalstad/dep/17 --text "There is no sign."
  cityproof complaint send nl-kanaalstad/dep/17 < letter.txt`,
		Args: cobra.ExactArgs(1),
	}
	r.SourceFlags(cmd)
	cmd.Flags().StringVar(&text, "text", "", "the complaint (default: standard input)")
	cmd.Flags().StringVar(&out, "out", "", "new `file` for the ticket (default: NUMBER.ticket)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if text == "" && !a.Terminal {
			b, err := userfile.ReadFrom(a.Input(), "the complaint", userfile.Exactly(ticket.MaxRequest))
			if err != nil {
				return err
			}
			text = string(textfile.Decode(b))
		}
		clean, err := ticket.CleanText(text)
		if err != nil {
			return app.Usage(err, "give it with --text, or on standard input")
		}
		if _, err := os.Lstat(out); err == nil {
			return app.Usage(fmt.Errorf("%s exists", out), "name a new file: a ticket can't be fetched again")
		}
		c, err := complain(cmd.Context(), a, &r, ticket.Submission{About: args[0], Text: clean})
		if err != nil {
			return err
		}
		out = cmp.Or(out, c.FileName())
		if err := os.WriteFile(out, c.Format(), 0o600); err != nil {
			a.Say("%s", term.Printable(string(c.WithoutText().Format())))
			return app.Unknown(err, "the complaint was sent; keep the ticket above")
		}
		a.Say("%s signed for your complaint.", c.City)
		term.Table(a.Out, [][]string{{"ticket", c.Hash.String()}, {"in the log by", c.ListBy()}, {"answer due by", c.AnswerBy()}}, a.Width())
		a.Say("Keep the file, which is your only proof:\n  cityproof complaint check %s", out)
		return nil
	}
	return cmd
}

// complain sends a complaint to its city's node and verifies the ticket.
func complain(ctx context.Context, a *app.App, r *app.Register, s ticket.Submission) (*ticket.Complaint, error) {
	id, subject, _ := strings.Cut(s.About, "/")
	if _, err := declaration.ParseSubject(subject); err != nil {
		return nil, app.Usage(fmt.Errorf("%q names no record", s.About), "write it like nl-kanaalstad/dep/17; cityproof search finds it")
	}
	found, done, err := r.FindLogs(ctx, a)
	if err != nil {
		return nil, err
	}
	defer done()
	city, err := issuerOf(found, id)
	if err != nil {
		return nil, err
	}
	if city.hasLeft {
		return nil, app.Unknown(fmt.Errorf("%s is no longer a member, so it takes no complaints here", id), "write to the contact on the record's page")
	}
	node, err := a.Nodes.Web(city.url)
	if err != nil {
		return nil, err
	}
	c, err := client.Complain(ctx, node, s)
	if err != nil {
		return nil, app.Unknown(err, "you have no ticket; try again later, or write to the contact on the record's page")
	}
	if err = c.Verify(city.keys); err == nil && c.Day.After(a.Now().Add(time.Hour)) {
		err = errors.New("the ticket is dated in the future, " + c.ReceivedOn())
	}
	if err != nil {
		return nil, app.Refused(err, "the node has your text, but its ticket is of no use; tell the city or its alliance")
	}
	return c, nil
}

// issuer is the node that takes a city's complaints, and the keys of its tickets.
type issuer struct {
	url           string
	hasLeft       bool
	keys, retired []*checkpoint.Verifier
	loss          *root.Loss
	ofOperator    func(town string) []root.Loss // see index.View.Losses
}

func issuerOf(found *local.Logs, city string) (out issuer, err error) {
	for _, l := range found.All {
		if l.City != city {
			continue
		}
		if l.Roster == nil {
			return issuer{url: l.URL, keys: l.Trust.Log, loss: root.Span(l.Trust.Losses(""))}, nil
		}
		m := l.Roster.Member(city)
		for _, s := range m.Stopped {
			if s.Log == nil {
				continue
			}
			key, err := checkpoint.NewVerifier(s.Log[0])
			if err != nil {
				return out, err
			}
			out.retired = append(out.retired, key)
		}
		out.hasLeft = m.Left
		out.ofOperator = l.Roster.ComplaintLosses
		out.url, out.loss = m.Entry.GetHttp(), root.Span(out.ofOperator(city))
		out.keys, err = m.LogVerifiers()
		return out, err
	}
	return out, app.Usage(fmt.Errorf("the register has no city %q", city), "run cityproof use HOST for its alliance, or give its --node and --trust")
}
