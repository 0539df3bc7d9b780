package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/startingpoint"
	"github.com/cityproof/cityproof/internal/register/spelling"
)

// readOriginal returns the verified record at an address.
func readOriginal(ctx context.Context, a *app.App, c app.Connection, address string) (o *startingpoint.Original, err error) {
	key, ok := startingpoint.ParseKey(address)
	if !ok {
		return nil, app.Usage(fmt.Errorf("--from %q names no record", address), "write it like jp-tsukimi/asm/3, or give the address of its page")
	}
	city, _, _ := strings.Cut(key, "/")
	source := app.RegisterAt(a, c)
	source.Narrow(city, local.Records)
	err = source.View(ctx, a, func(v *index.View) error {
		r, err := v.Record(ctx, key)
		if errors.Is(err, index.ErrNotFound) {
			return app.Unknown(fmt.Errorf("the register has no record %s", key), "cityproof search finds records; a new one appears once it is witnessed")
		}
		if err != nil {
			return err
		}
		if err := r.CheckOriginal(); err != nil {
			return app.Usage(fmt.Errorf("%s is no starting point: %w", key, err), "choose another record")
		}
		o, err = v.Original(ctx, r)
		return err
	})
	return o, err
}

// newFrom writes a draft that starts from a record. Without a file it prints the draft.
func newFrom(ctx context.Context, a *app.App, c app.Connection, address, file string) error {
	ws, err := app.FindWorkspace(c.Workspace, ".")
	if err != nil {
		return err
	}
	o, err := readOriginal(ctx, a, c, address)
	if err != nil {
		return err
	}
	drafts, err := o.Drafts(spelling.Slug(strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))))
	if err != nil {
		return err
	}
	language := cmp.Or(ws.Language, "en")
	foreign := startingpoint.Translate(drafts[0].Body, language)
	text := string(o.Format(drafts))
	if file == "" {
		_, err = fmt.Fprint(a.Out, text)
	} else if err = writeNew(file, text); err == nil {
		a.Say("Wrote %s. Its texts are somebody else's: read each, and add your own facts and results.", file)
		a.Say("This lists what is missing: cityproof validate %s", file)
	}
	for _, name := range o.NamedIn(drafts[0]) {
		a.Note("warning: a text names %q", name)
	}
	for _, t := range foreign {
		a.Note("warning: %s is not in your language (%s): translate it, or remove it", t.Path, language)
	}
	return err
}
