package app

import (
	"crypto/rand"
	"io"
	"os"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// App holds the streams, clock and environment of one run of a program.
type App struct {
	// In is read through Ask, AskSecret and Input, which an interrupt ends.
	In       io.Reader
	Out, Err io.Writer
	// Terminal reports whether In and Err are a terminal.
	Terminal bool
	// Clicked reports whether a double-click has started the program.
	Clicked bool
	// Columns is the width of Out, or 0 if it is not a terminal.
	Columns int
	Now     func() time.Time
	Rand    io.Reader
	Getenv  func(string) string
	// Show, if set, gets the warnings, because the user looks at a page and not at Err.
	Show func(profile.Warning)
	// Services, if set, returns the packaged services of this machine if root runs the program.
	Services func() []owner.Service
	// Network is where the command listens and calls nodes; nil is the machine's.
	Network network.Network
	// BecomeServer, if set, prepares the process for running a node. The channel that it returns
	// tells when to reload, until release is called.
	BecomeServer func() (reload <-chan os.Signal, release func())

	Nodes remote.Nodes
	call  *Call                      // nil until Execute has understood the command line
	keys  map[string]*signingkey.Key // by file name, so that each passphrase is asked for once
	root  profile.LastRoot

	program   *cobra.Command  // see Program
	interrupt <-chan struct{} // closed when the command must end

	endsInOrder atomic.Bool // see EndInOrder
}

// ToStderr returns an App for the same command that prints everything to standard error, so that
// standard output stays free for JSON. It makes its own connections.
func (a *App) ToStderr() *App {
	return &App{
		In: a.In, Out: a.Err, Err: a.Err, Terminal: a.Terminal, Clicked: a.Clicked, Columns: a.Columns,
		Now: a.Now, Rand: a.Rand, Getenv: a.Getenv, Services: a.Services, Network: a.Network, BecomeServer: a.BecomeServer,
		Nodes: a.Nodes.Clone(), call: a.call, keys: a.keys, interrupt: a.interrupt,
	}
}

// Process returns the App of this process.
func Process() *App {
	columns, _, _ := term.GetSize(int(os.Stdout.Fd())) // 0 if it is not a terminal
	return &App{
		In: os.Stdin, Out: os.Stdout, Err: os.Stderr,
		Terminal: term.IsTerminal(int(os.Stdin.Fd())) && term.IsTerminal(int(os.Stderr.Fd())),
		Columns:  columns,
		Now:      time.Now,
		Rand:     rand.Reader,
		Getenv:   os.Getenv,
		Services: servicesOfRoot,
	}
}
