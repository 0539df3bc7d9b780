package app

import (
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/term"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
)

// App is what the command gets from its process.
type App struct {
	In       io.Reader
	Out, Err io.Writer
	// Terminal says that a person sits in front of In and Err.
	Terminal bool
	// Columns is how wide Out is; 0 if nobody knows.
	Columns int
	Now     func() time.Time
	Rand    io.Reader
	Getenv  func(string) string
	// ReadPassword reads a line that is not shown.
	ReadPassword func() ([]byte, error)

	Nodes Nodes
	keys  map[string]*signingkey.Key // by file: of each a passphrase is asked for once
}

// Process returns the App of this process.
func Process() *App {
	columns, _, _ := term.GetSize(int(os.Stdout.Fd())) // 0 where it is no terminal
	return &App{
		In: os.Stdin, Out: os.Stdout, Err: os.Stderr,
		Terminal: term.IsTerminal(int(os.Stdin.Fd())) && term.IsTerminal(int(os.Stderr.Fd())),
		Columns:  columns,
		Now:      time.Now,
		Rand:     rand.Reader,
		Getenv:   os.Getenv,
		ReadPassword: func() ([]byte, error) {
			return term.ReadPassword(int(os.Stdin.Fd()))
		},
	}
}

// ConfigFile is a file of this user's settings, which may not exist.
func (a *App) ConfigFile(name string) string {
	dir := a.Getenv("XDG_CONFIG_HOME")
	if dir == "" {
		dir = filepath.Join(a.Getenv("HOME"), ".config")
	}
	return filepath.Join(dir, "cityproof", name)
}
