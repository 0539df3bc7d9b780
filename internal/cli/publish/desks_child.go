package publish

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk/child"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// GateCommand returns the hidden command with which cityproof-node runs the gate of a pilot as its child.
func GateCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use: child.Command, Short: "Run the gate for the pilot that has started it", Hidden: true, Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return runChildGate(cmd.Context(), a) },
	}
	cmd.AddCommand(seatCommand(a))
	return cmd
}

func runChildGate(ctx context.Context, a *app.App) error {
	if err := a.EndInOrder(); err != nil {
		return err
	}

	orders, listener, err := child.TakeOrders(a.Input())
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		orders.Follow()
		stop()
	}()
	logger := child.NewLogger(a.Err)
	open, err := gate.Open(ctx, gate.Options{
		Settings: orders.Settings, Folder: orders.Folder, Mail: orders.Mail, RenewLogin: orders.RenewLogin,
		Command: []string{child.Program, child.Command, "seat"}, KeyIn: connect.KeyIn, Now: a.Now, Logger: logger,
	})
	if err != nil {
		return err
	}
	defer open.Close()
	ended := make(chan error, 1)
	go func() { ended <- serveLocally(ctx, listener, orders.BehindNode(open, open.Check)) }()
	return sweepUntil(ctx, open, ended)
}

// endWithInput returns a context that also ends when the parent closes this process's input, or dies.
func endWithInput(ctx context.Context, input io.Reader) (context.Context, context.CancelFunc) {
	ctx, stop := context.WithCancel(ctx)
	go func() {
		_, _ = io.Copy(io.Discard, input)
		stop()
	}()
	return ctx, stop
}
