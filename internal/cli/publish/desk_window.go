package publish

import (
	"context"
	"errors"
	"fmt"
	"html"
	"os"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ground/durable"
)

// Files in the user's settings.
const (
	deskLockName = "desk.lock" // locked while the desk of a double-click runs
	deskPageName = "desk.html" // leads a browser to it
)

// maxSetting bounds the bytes of a small file of settings.
const maxSetting = 16 << 10

// deskWindow leads the officer's browser to her desk.
type deskWindow struct {
	a    *app.App
	last bool // the desk chooses its folder
}

// pageTo returns a page that leads a browser to the desk. Other users can see a program's arguments,
// so the browser gets the address in a file that only this user can read.
func pageTo(address string) []byte {
	return fmt.Appendf(nil, `<!doctype html><meta http-equiv="refresh" content="0;url=%s"><title>Cityproof</title>`, html.EscapeString(address))
}

// writePage writes pageTo, and returns its file. The caller removes it.
func (o *deskWindow) writePage(address string) (string, error) {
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
func (o *deskWindow) claimDesk(ctx context.Context) (lock *os.File, err error) {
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
func (o *deskWindow) browse(file string) {
	if o.a.Terminal || o.a.Clicked {
		app.OpenBrowser(file)
	}
}
