package check

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/words"
)

func checkTicketCommand(a *app.App) *cobra.Command {
	var r app.Register
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "check FILE",
		Short: "Check that a city listed and answered a ticket",
		Long: `Verifies the ticket's signature, and looks for it in the city's log. The first
six lines of the file are enough; they don't reveal the text.

Exit code 0: the ticket is listed (OPEN, LATE or ANSWERED). 1: it is forged, or
the city broke its word (SWALLOWED, POSTDATED). 3: the log can't tell yet
(UNLISTED).` + app.AboutIndex,
		Example: "  cityproof complaint check 3f9a01c2.ticket",
		Args:    cobra.ExactArgs(1),
	}
	r.SourceFlags(cmd)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx := cmd.Context()
		b, err := app.ReadSigned(args[0], ticket.MaxFile, textfile.Lines)
		if errors.As(err, new(*userfile.TooLargeError)) {
			return err
		}
		if err != nil {
			return app.Usage(err, "name the file that you saved when you complained")
		}
		c, err := ticket.Parse(b)
		if err != nil {
			return app.Refused(err, "use the file as it was saved, or its first six lines")
		}
		return r.UseLogs(ctx, a, func(x *index.Index, found *local.Logs) error {
			city, err := issuerOf(found, c.City)
			if err != nil {
				return err
			}
			t := &ticketReport{Ticket: c.Hash.String(), About: c.Record(), ReceivedOn: c.ReceivedOn(), DueOn: c.AnswerBy(), RetiredKey: c.Verify(city.keys) != nil}
			isBeforeLoss := t.RetiredKey && city.loss != nil && t.ReceivedOn <= city.loss.To.Format(time.DateOnly)
			if isBeforeLoss && !isHeld(ctx, a, city, c.Ticket) {
				t.lost = fmt.Errorf("the server was restored from a backup on %s, and does not say that it still has your text", city.loss.To.Format(time.DateOnly))
			}
			if err := c.Verify(city.retired); t.RetiredKey && err != nil {
				if isBeforeLoss && city.retired == nil {
					return t.signedBeforeLoss()
				}
				return app.Refused(err, "it was changed, or it comes from another log")
			}
			if err := x.Read(ctx, "", func(v *index.View) error {
				if isBeforeLoss {
					v.Losses = city.ofOperator
				}
				return t.lookUp(ctx, v, c.Ticket)
			}); err != nil {
				return err
			}
			verdict := t.judge(c.Ticket)
			if t.lost != nil && t.Entry != nil && t.Answer == "" {
				a.Warn(profile.Warning{Code: "lost", Text: t.lost.Error() + ", so " + complainAgain + "."})
			}
			if asJSON {
				return errors.Join(a.PrintResult(t), verdict)
			}
			t.print(a)
			return verdict
		})
	}
	return cmd
}

// ticketReport is what became of a ticket with a valid signature.
type ticketReport struct {
	Status     string  `json:"status"`
	Ticket     string  `json:"ticket"`
	About      string  `json:"about"`
	ReceivedOn string  `json:"received_on"`
	DueOn      string  `json:"due_on"`
	RetiredKey bool    `json:"retired_key"`
	LogSize    uint64  `json:"log_size"`
	LogDay     string  `json:"log_day,omitempty"` // the log time of the head; empty unless all of it was read
	Entry      *uint64 `json:"entry,omitempty"`
	AnsweredOn string  `json:"answered_on,omitempty"`
	Answer     string  `json:"answer,omitempty"`
	AnswerText string  `json:"answer_text,omitempty"`

	logged index.Complaint
	left   bool  // the city is no longer a member
	lost   error // set if a declared loss has taken its text
}

const complainAgain = "keep the ticket, and send your complaint again unless it was answered"

// isHeld reports whether the city's node says that its tray has a ticket's text. Without an answer, writing again is the safer advice.
func isHeld(ctx context.Context, a *app.App, city issuer, k ticket.Ticket) bool {
	node, err := a.Nodes.Web(city.url)
	if err != nil {
		return false
	}
	held, err := client.HoldsComplaint(ctx, node, k.Record(), k.Hash.String())
	return held && err == nil
}

// signedBeforeLoss is the verdict on a ticket of a lone log that was restored since. Its trust file has no former keys.
func (t *ticketReport) signedBeforeLoss() error {
	if t.lost != nil {
		return app.Unknown(fmt.Errorf("today's keys have not signed this ticket: %w", t.lost), complainAgain)
	}
	return app.Unknown(errors.New("today's keys have not signed this ticket, because the server was restored from a backup"),
		"keep the ticket. The node says that the city still has your text, and the record's page shows its answer")
}

func (t *ticketReport) lookUp(ctx context.Context, v *index.View, k ticket.Ticket) error {
	cities, err := v.Cities(ctx)
	if err != nil {
		return err
	}
	for _, city := range cities {
		if city.ID != k.City {
			continue
		}
		t.left = city.Left
		if t.LogSize = city.Size; !city.Behind && !city.HeadAt.IsZero() {
			t.LogDay = city.HeadAt.UTC().Format(time.DateOnly)
		}
	}
	if t.logged, err = v.Complaint(ctx, k.Record(), k.Hash); t.logged.ReceivedOn != "" {
		t.Entry = &t.logged.Entry
	}
	if t.AnsweredOn, t.Answer = t.logged.AnsweredOn, t.logged.Answer; err != nil || t.Answer == "" {
		return err
	}
	answer, err := v.Revision(ctx, t.Answer, t.logged.Revision)
	if err == nil {
		t.AnswerText = words.English().Own(answer.Body.GetNotice().GetText()).String()
	}
	return err
}

// judge sets the status, and returns an error unless the log lists the ticket as it was signed. Only the log's own time can
// prove an omission: by the reader's clock, an old copy of the log would frame an honest city.
func (t *ticketReport) judge(k ticket.Ticket) error {
	var broken error
	switch {
	case t.Entry == nil && t.lost != nil:
		t.Status = "UNLISTED"
		return app.Unknown(fmt.Errorf("the log does not list the ticket: %w", t.lost), complainAgain)
	case t.Entry == nil && t.LogDay <= k.ListBy() && t.left:
		t.Status = "UNLISTED"
		return app.Unknown(fmt.Errorf("%s is no longer a member, and its log ended before it had to list the ticket", k.City),
			"no answer can be published there; keep the ticket, and write to the city, its successor or the secretariat")
	case t.Entry == nil && t.LogDay <= k.ListBy():
		t.Status = "UNLISTED"
		return app.Unknown(errors.New("the log does not list the ticket yet"), "it must by the end of "+k.ListBy()+" (UTC); check again once the log has reached a later day")
	case t.Entry == nil:
		t.Status, broken = "SWALLOWED", fmt.Errorf("%s had to list this ticket by %s, and its log of %s lacks it", k.City, k.ListBy(), t.LogDay)
	case t.logged.ReceivedOn > t.ReceivedOn:
		t.Status, broken = "POSTDATED", fmt.Errorf("%s signed for this complaint on %s, but lists it under %s", k.City, t.ReceivedOn, t.logged.ReceivedOn)
	case t.Answer != "":
		t.Status = "ANSWERED"
	case t.logged.Late:
		t.Status = "LATE"
	default:
		t.Status = "OPEN"
	}
	switch {
	case broken == nil:
		return nil
	case t.RetiredKey:
		return app.Unknown(broken, "the city has replaced the ticket's key; if that key was stolen, the thief could have signed it")
	}
	return app.Refused(broken, "the first six lines of your file prove this to anybody, without the text; show them to the alliance or an ombudsman")
}

func (t *ticketReport) print(a *app.App) {
	listed, answer := "not in the log's "+term.Count(t.LogSize, "entry", "entries"), "none; due by "+t.DueOn
	if t.Entry != nil {
		listed = fmt.Sprintf("in entry %d of the log", *t.Entry)
	}
	if t.Answer != "" {
		answer = fmt.Sprintf("%s on %s; due by %s", t.Answer, t.AnsweredOn, t.DueOn)
		if t.logged.Corrected {
			answer += "; " + words.English().Text("gaps.erased.answer")
		}
	}
	rows := [][]string{
		{"status", t.Status}, {"ticket", t.Ticket}, {"about", t.About}, {"received", t.ReceivedOn + ", signed with the log's key"}, {"listed", listed}, {"answer", answer},
	}
	if t.logged.Shared {
		rows = append(rows, []string{"", "one answer to all open complaints about the record"})
	}
	if t.Answer != "" {
		rows = append(rows, []string{"it says", term.Line(t.AnswerText)})
	}
	term.Table(a.Out, rows, a.Width())
}
