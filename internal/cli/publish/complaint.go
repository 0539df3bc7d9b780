package publish

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
)

// ComplaintCommands returns the officers' part of "cityproof complaint".
func ComplaintCommands(a *app.App) []*cobra.Command {
	return []*cobra.Command{trayCommand(a), answerCommand(a), eraseComplaintCommand(a)}
}

func trayCommand(a *app.App) *cobra.Command {
	var p Publisher
	var all, asJSON bool
	cmd := &cobra.Command{
		Use:   "tray",
		Short: "Read your city's open complaints",
		Long: `Shows the unanswered complaints of the last 90 days, oldest first. It needs an
officer's key. The texts are private: only their authors may publish them.`,
		Example: "  cityproof complaint tray",
		Args:    cobra.NoArgs,
	}
	p.Connection.Flags(cmd)
	p.keyFlags.flags(cmd)
	cmd.Flags().BoolVar(&all, "all", false, "show the answered ones too")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		o, err := p.Open(cmd.Context(), a)
		if err != nil {
			return err
		}
		defer p.Close()
		letters, err := o.Letters(cmd.Context())
		if err != nil {
			return err
		}
		held := len(letters)
		if letters = slices.DeleteFunc(letters, func(l ticket.Letter) bool { return l.AnsweredOn != "" && !all }); asJSON {
			return term.PrintJSON(a.Out, letters)
		}
		for _, l := range letters {
			printLetter(a, l)
		}
		if a.Say("%d shown of %d in the tray.", len(letters), held); len(letters) > 0 {
			a.Say("To answer: cityproof complaint answer RECORD --ticket NUMBER --text TEXT")
		}
		return nil
	}
	return cmd
}

// printLetter marks every line of the text, so that none can pass for the command's own.
func printLetter(a *app.App, l ticket.Letter) {
	status := "due by " + l.DueOn
	if l.AnsweredOn != "" {
		status = "answered on " + l.AnsweredOn
	} else if l.DueOn < a.Now().UTC().Format(time.DateOnly) {
		status = "LATE, was " + status
	}
	a.Say("%s\nticket %s", term.Line(l.About+", received "+l.ReceivedOn+", "+status), term.Line(l.Hash))
	if l.Text == "" {
		a.Say("  The text is erased.")
	}
	for paragraph := range strings.Lines(l.Text) {
		for line := range strings.Lines(term.Hang("", term.Line(paragraph), a.Width()-4)) {
			a.Say("  > %s", strings.TrimSpace(line))
		}
	}
	a.Say("")
}

func answerCommand(a *app.App) *cobra.Command {
	var p Publisher
	var number, answer string
	var all bool
	cmd := &cobra.Command{
		Use:   "answer RECORD (--ticket NUMBER | --all) --text TEXT",
		Short: "Publish your city's answer to complaints",
		Long: `Publishes a notice of the type RESPONSE. It is public for good, so do not quote
the complaint or name its author.

With --all it answers every open complaint about the record that the log lists,
and the pages say so. Today's complaints are not listed yet, and stay open.`,
		Example: `  cityproof complaint answer dep/17 --all --text "We have put up signs."`,
		Args:    cobra.ExactArgs(1),
	}
	p.Flags(cmd)
	cmd.Flags().StringVar(&number, "ticket", "", "the ticket's `number`, as the tray shows it")
	cmd.Flags().BoolVar(&all, "all", false, "answer all listed complaints about the record")
	cmd.Flags().StringVar(&answer, "text", "", "the answer, in the workspace's language")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if answer == "" || all == (number != "") {
			return app.Usage(errors.New("what do you answer, and to whom?"), "give --text, and either --ticket NUMBER or --all")
		}
		name, n := args[0], &declarationv1.Notice{Type: declarationv1.NoticeType_NOTICE_TYPE_RESPONSE.Enum(), About: []string{args[0]}}
		if n.InReplyTo = &args[0]; !all {
			hash, err := ticket.ParseHash(number)
			if err != nil {
				return app.Usage(err, copyNumber)
			}
			name, n.InReplyTo, n.InReplyToTicket = number[:8], nil, hash[:]
		}
		return runPublish(cmd.Context(), a, &p, ".", func(shorthand.Workspace) ([]*office.Source, error) {
			n.Text = p.Text(answer)
			body := &declarationv1.Body{Record: &declarationv1.Body_Notice{Notice: n}}
			return []*office.Source{office.Composed(".", "answer", name, p.Draft(body))}, nil
		})
	}
	return cmd
}

const copyNumber = "copy the number from cityproof complaint tray"

func eraseComplaintCommand(a *app.App) *cobra.Command {
	var p Publisher
	cmd := &cobra.Command{
		Use:   "erase NUMBER",
		Short: "Delete a complaint's text from the tray",
		Long: `Deletes a text before its 90 days are over, for example because its author asks
for that. The ticket is listed all the same, and still needs an answer.`,
		Example: "  cityproof complaint erase NUMBER --yes",
		Args:    cobra.ExactArgs(1),
	}
	p.Connection.Flags(cmd)
	p.keyFlags.flags(cmd)
	cmd.Flags().BoolVar(&p.yes, "yes", false, "do not ask before deleting")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if _, err := ticket.ParseHash(args[0]); err != nil {
			return app.Usage(err, copyNumber)
		}
		if err := a.Confirm(p.yes, "Delete this text for good?", "a deleted text can't be brought back", "nothing was deleted"); err != nil {
			return err
		}
		o, err := p.Open(cmd.Context(), a)
		if err != nil {
			return err
		}
		defer p.Close()
		if err := o.EraseLetter(cmd.Context(), args[0]); err != nil {
			return err
		}
		a.Say("The text is deleted. Its ticket still counts.")
		return nil
	}
	return cmd
}
