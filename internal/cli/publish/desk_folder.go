package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"html"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/durable"
)

// Files in the user's settings.
const (
	lastFolderName = "desk-folder.txt" // the path of the folder that a double-click opens
	deskLockName   = "desk.lock"       // locked while that desk runs
	deskPageName   = "desk.html"       // leads a browser to it
)

// lastFolder returns the folder that the desk remembers, or else the one that it proposes.
func (o *access) lastFolder() (folder string, remembered bool) {
	b, err := app.ReadLimited(o.a.Profile().ConfigFile(lastFolderName), maxSetting)
	if folder = strings.TrimSpace(string(b)); err == nil && folder != "" {
		return folder, true
	}
	return filepath.Join(o.a.Profile().Documents(), "Cityproof"), false
}

// remember makes a folder the one that a double-click opens. A desk that was given its folder does
// not take that place from another.
func (o *access) remember(folder string) error {
	if last, remembered := o.lastFolder(); remembered && (last == folder || !o.last) {
		return nil
	}
	return o.a.Profile().SaveSetting(lastFolderName, []byte(folder+"\n"))
}

// readWorkspace reads a folder's workspace. If it has none, the desk asks for the node.
func (o *access) readWorkspace(folder string) error {
	file := cmp.Or(o.p.Workspace, app.NearestWorkspace(folder))
	ws, err := app.FindWorkspace(file, folder)
	if err != nil || file == "" && o.p.Node == "" {
		return err
	}
	if ws.Node = cmp.Or(o.p.Node, ws.Node); ws.Node == "" || ws.Language == "" {
		return app.Usage(errors.New("the desk must know your city's node and language"),
			"write a file cityproof.yaml in "+folder+" with two lines, such as node: https://register.town.example and language: en")
	}
	o.p.Workspace, o.p.ws = file, ws
	o.findTrust()
	return nil
}

// Folder implements start.Setup.
func (o *access) Folder(folder string) (shorthand.Workspace, error) {
	if o.seat != nil {
		return o.seatWorkspace()
	}
	if !filepath.IsAbs(folder) {
		return shorthand.Workspace{}, fmt.Errorf("%q is not a whole path, such as %s", folder, filepath.Join(o.a.Profile().Documents(), "Cityproof"))
	}
	_, err := os.ReadDir(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return shorthand.Workspace{}, nil
	}
	if err == nil {
		err = o.readWorkspace(folder)
	}
	if err != nil || o.p.ws.Node == "" {
		return shorthand.Workspace{}, err
	}
	_ = o.remember(folder) // Without that, the next start asks again.
	return o.p.ws, nil
}

// Settle implements start.Setup.
func (o *access) Settle(folder string, ws shorthand.Workspace) error {
	text := fmt.Appendf(nil, "city: %s\nnode: %q\nlanguage: %q\n", ws.City, ws.Node, ws.Language)
	if ws.Country != "" {
		text = fmt.Appendf(text, "country: %q\n", ws.Country)
	}
	if _, err := shorthand.ParseWorkspace(text); err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o750); err != nil {
		return err
	}
	if file := filepath.Join(folder, shorthand.WorkspaceFile); o.seat == nil || !exists(file) { // A served city may join again after a pilot's restore.
		if err := app.WriteFile(file, text); err != nil {
			return err
		}
	}
	_, err := o.Folder(folder)
	if err == nil && o.seat != nil {
		err = o.seat.Joined()
	}
	return err
}

// pageTo returns a page that leads a browser to the desk. Other users can see a program's arguments,
// so the browser gets the address in a file that only this user can read.
func pageTo(address string) []byte {
	return fmt.Appendf(nil, `<!doctype html><meta http-equiv="refresh" content="0;url=%s"><title>Cityproof</title>`, html.EscapeString(address))
}

// writePage writes pageTo, and returns its file. The caller removes it.
func (o *access) writePage(address string) (string, error) {
	if o.last {
		file := o.a.Profile().ConfigFile(deskPageName)
		return file, durable.WriteFile(file, pageTo(address), 0o600)
	}
	f, err := os.CreateTemp("", "cityproof-desk-*.html")
	if err != nil {
		return "", err
	}
	_, err = f.Write(pageTo(address))
	return f.Name(), errors.Join(err, f.Close())
}

// claimDesk makes this process the one desk of a double-click, until the lock is closed. If another
// one runs, it leads the officer there and returns nil.
func (o *access) claimDesk(ctx context.Context) (lock *os.File, err error) {
	const patience, pause = 20 * time.Second, 200 * time.Millisecond
	if err := os.MkdirAll(o.a.Profile().ConfigFile(""), 0o700); err != nil {
		return nil, err
	}
	if lock, err = os.OpenFile(o.a.Profile().ConfigFile(deskLockName), os.O_RDWR|os.O_CREATE, 0o600); err != nil {
		return nil, err
	}
	page := o.a.Profile().ConfigFile(deskPageName)
	for range patience / pause { // The other desk may be starting, or ending.
		own, err := durable.TryLock(lock)
		if err != nil {
			return nil, errors.Join(err, lock.Close())
		}
		if own {
			_ = os.Remove(page) // of a desk that was killed
			return lock, nil
		}
		if b, err := app.ReadLimited(page, maxSetting); err == nil {
			_, address, _ := strings.Cut(string(b), "url=")
			address, _, _ = strings.Cut(address, `"`)
			o.a.Say("Your desk is open already, at\n\n  %s", address)
			o.a.NoEffect("port key passphrase-file node grpc trust root workspace", "the open desk keeps its settings; close it first")
			o.browse(page)
			return nil, lock.Close()
		}
		select {
		case <-ctx.Done():
			return nil, errors.Join(ctx.Err(), lock.Close())
		case <-time.After(pause):
		}
	}
	return nil, errors.Join(app.Unknown(errors.New("another desk runs, but has no address"), "close its window, and try again"), lock.Close())
}

// browse opens a page if a person has started the desk.
func (o *access) browse(file string) {
	if o.a.Terminal || o.a.Clicked {
		app.OpenBrowser(file)
	}
}
