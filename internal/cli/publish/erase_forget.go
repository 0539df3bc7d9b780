package publish

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file deals with what an erasure leaves behind: the officer's files, and the stop list.

// sayFilesLeft lists the files in the workspace's folder that still have an erased text.
func (p *Publisher) sayFilesLeft(a *app.App, traces erasure.Traces) {
	files, isWhole := traces.Search(p.home)
	id := "stop.files"
	if files == nil {
		id = "stop.files.none"
	}
	a.Say("%s", a.Fit(words.English().Text(id)))
	for _, file := range files {
		file = p.home.Path(filepath.FromSlash(file))
		a.Say("  %s", term.Line(file))
		if p.result != nil {
			p.result.FilesLeft = append(p.result.FilesLeft, file)
		}
	}
	if !isWhole {
		a.Say("%s", a.Fit(words.English().Text("stop.files.cut")))
	}
}

// stopJSON is an entry of the stop list without its fingerprints.
type stopJSON struct {
	ID   string        `json:"id"`
	Kind stoplist.Kind `json:"kind"`
	Of   string        `json:"of"`
	Day  string        `json:"day"`
}

// forget shows the stop list, or deletes the entries that a record's number or an id names.
func forget(ctx context.Context, a *app.App, p *Publisher, names []string) error {
	say := a
	if p.asJSON {
		say = a.ToStderr()
		defer say.Nodes.Close()
	}
	o, err := p.Open(ctx, say)
	if err != nil {
		return err
	}
	defer p.Close()
	list := o.ExchangeStopList(ctx)
	if list.Unsure != nil {
		return list.Unsure
	}
	key, entries := "entries", list.Held()
	if len(names) == 0 {
		printStopList(say, entries)
	} else {
		key, entries = "deleted", list.Named(names...)
		if err := confirmForgetting(say, p.yes, names[0], entries); err != nil {
			return err
		}
		if err := o.Forget(ctx, entries); err != nil {
			return err
		}
		say.Say("Deleted %s. Other folders delete theirs when they next publish.", term.Count(len(entries), "entry", "entries"))
	}
	if !p.asJSON {
		return nil
	}
	listed := []stopJSON{}
	for _, e := range entries {
		listed = append(listed, stopJSON{e.ID, e.Kind, e.Of, e.Day})
	}
	return a.PrintResult(map[string][]stopJSON{key: listed})
}

func printStopList(a *app.App, entries []stoplist.Entry) {
	a.Say("%s", a.Fit(words.English().Text("stop.lede")))
	printEntries(a, entries)
	if len(entries) == 0 {
		a.Say("%s", words.English().Text("stop.empty"))
		return
	}
	a.Say("To delete one, give its id or its record: cityproof erase --forget %s", entries[0].ID)
}

func confirmForgetting(a *app.App, yes bool, name string, entries []stoplist.Entry) error {
	if len(entries) == 0 {
		return app.Refused(fmt.Errorf("the stop list has no entry for %q", name), "cityproof erase --forget shows what it holds")
	}
	a.Say("Will delete from the stop list:")
	printEntries(a, entries)
	a.Say("%s", a.Fit(words.English().Text("stop.forget.hint")))
	return a.Confirm(yes, "Delete?", "an erased text can then be published again", "nothing was deleted")
}

func printEntries(a *app.App, entries []stoplist.Entry) {
	for _, e := range entries {
		a.Say("  %s  %s  %s: %s", e.ID, term.Line(e.Day), erasure.SayKind(words.English(), e.Kind), term.Line(e.Of))
	}
}
