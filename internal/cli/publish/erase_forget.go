package publish

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file deals with what an erasure leaves behind: the officer's files, and the stop list.

// sayFilesLeft lists the files in the workspace's folder that still have an erased text. The desk's copies of
// her tables are deleted, because they are none of her own files.
func (p *Publisher) sayFilesLeft(a *app.App, traces erasure.Traces) {
	if err := os.RemoveAll(a.Profile().BroughtFolder()); err != nil {
		a.Note("%s", term.Hang("warning: ", "the desk's copies of your tables may still have the text: "+term.Line(err.Error()), a.Width()))
	}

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
	notices, err := o.Unlisted(ctx, list.List)
	if err != nil {
		return err
	}

	key, entries := "entries", list.Held()
	if len(names) == 0 {
		printStopList(say, entries)
		printUnlisted(say, notices)
	} else {
		key, entries = "deleted", list.Named(names...)
		waives := slices.ContainsFunc(notices, func(n stoplist.Notice) bool { return n.IsAbout(names...) })
		if err := confirmForgetting(say, p.yes, names[0], entries, waives); err != nil {
			return err
		}
		if err := o.Forget(ctx, entries, names...); err != nil {
			return err
		}
		if waives {
			say.Say("The words that were erased from %s are waived, and stop no script any more.", term.Line(names[0]))
		}
		if len(entries) > 0 {
			say.Say("Deleted %s. Other folders delete theirs when they next publish.", term.Count(len(entries), "entry", "entries"))
		}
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

func printUnlisted(a *app.App, notices []stoplist.Notice) {
	if records := stoplist.RecordsOf(notices); records != nil {
		a.Say("%s", a.Fit(words.English().Text("stop.unlisted")))
		a.Say("  %s", term.Line(strings.Join(records, ", ")))
		a.Say("To give them:  cityproof erase %s --keep-without \"WORDS\"\nTo waive them: cityproof erase --forget %[1]s", term.Line(records[0]))
	}
}

// giveWords puts the words of an earlier erasure on the stop list, if no revision of the record has them any more.
// A whole order does that only where the list lacks them, so that a misspelt name is no success.
func (e *eraser) giveWords(ctx context.Context, a *app.App, found *erasure.Found) (isDone bool, _ error) {
	record := found.Named.Statement.Subject.String()
	wasErased := slices.ContainsFunc(found.Revisions, func(r *erasure.Revision) bool { return r.IsOwn && r.Ordered != nil })
	hasWords := slices.ContainsFunc(found.Revisions, func(r *erasure.Revision) bool { return r.IsOwn && r.IsPublic() && r.HasWholeWords })
	if !e.keeps || !wasErased || hasWords {
		if e.onlyGivesWords {
			return false, app.Usage(errors.New("an erasure needs --ground, --authority and --reason"), "cityproof erase --help has an example")
		}
		return false, nil
	}

	o := e.office(a)
	if !e.onlyGivesWords {
		notices, err := o.Unlisted(ctx, o.ExchangeStopList(ctx).List)
		if err != nil || !slices.ContainsFunc(notices, func(n stoplist.Notice) bool { return n.IsAbout(record) }) {
			return false, err
		}
	}

	a.Say("No revision of %s has these words any more, so nothing is erased.", record)
	a.Say("%s", a.Fit(words.English().Text("stop.notice")))
	if err := a.Confirm(e.yes, "Put them on the stop list?", "the list then stops these words in every folder", "the list is unchanged"); err != nil {
		return false, err
	}
	if err := o.GiveWords(ctx, record, e.without); err != nil {
		return false, err
	}
	a.Say("The stop list has them now.")

	undecided := e.othersWithWords(found, erasure.Order{})
	if e.allowErased {
		undecided = nil
	}
	return true, e.verdict(a, found, undecided, "nothing was erased")
}

func confirmForgetting(a *app.App, yes bool, name string, entries []stoplist.Entry, waives bool) error {
	if len(entries) == 0 && waives {
		a.Say("The stop list lacks the words that were erased from %s. If you waive them,\nnothing keeps them from being published again.", term.Line(name))
		return a.Confirm(yes, "Waive them?", "an erased text can then be published again", "nothing was waived")
	}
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
