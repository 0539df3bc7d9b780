package publish

import (
	"context"
	"net"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/office/connect"
)

func seatCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use: "seat", Short: "Run one person's desk for the gate", Hidden: true, Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return runSeat(cmd.Context(), a) },
	}
}

// runSeat is the desk of one person behind a gate.
func runSeat(ctx context.Context, a *app.App) error {
	if err := a.EndInOrder(); err != nil {
		return err
	}

	seat, err := gate.TakeSeat(a.In)
	if err != nil {
		return err
	}
	// It ends with its input and not at a signal, so that the gate can first answer what is under way.
	ctx, stop := endWithInput(context.WithoutCancel(ctx), a.In)
	defer stop()
	listener, err := new(net.ListenConfig).Listen(ctx, "unix", seat.Socket())
	if err != nil {
		return err
	}
	operator := &connect.Operator{
		City: seat.City, Node: seat.Node, Map: seat.Map, Workspace: seat.Workspace,
		WithKey: seat.WithKey, Sent: seat.Sent, Joined: seat.Joined,
	}
	officer := connect.NewOfficer(a.Session(), connect.OfficerOptions{Operator: operator})
	defer officer.Close()
	d := desk.New(desk.Options{Served: &seat.Served, Asked: seat.Asked, Folder: seat.Workspace, Access: officer, Spell: Spell, Now: a.Now})
	a.Show = d.Warn
	a.Say("listening")
	return serveDesk(ctx, listener, d)
}
