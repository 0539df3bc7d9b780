package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/register/address"
)

// form is how a command wants the addresses in its arguments.
type form int

const (
	noAddress  form = iota
	anySubject      // "dep/17", read from its city's node
	ownSubject      // "dep/17" of the user's own city
	key             // "nl-kanaalstad/dep/17", or a city's id
	othersKey       // the same, where the user's own city is no default
	cityID          // "nl-kanaalstad"
	site            // "https://kanaalstad.example"
	siteOrCity      // a city's id if a page is about a member
)

func formOf(command string) form {
	switch command {
	case "show", "history", "receipt":
		return anySubject
	case "withdraw", "reinstate", "erase", "reveal", "complaint answer":
		return ownSubject
	case "diff", "dossier", "commitments", "complaint send", "findings verify":
		return key
	case "findings dispute", "findings answer":
		return othersKey
	case "watch", "alliance show", "findings check", "findings tell", "findings publish":
		return cityID
	case "use":
		return site
	case "audit":
		return siteOrCity
	}
	return noAddress
}

// takeAddresses lets a command take every address that package address reads. It rewrites
// arguments and flags before the command runs, so that each knows only one form.
func (l *commandLine) takeAddresses() (err error) {
	if err := l.rewriteFlags(); err != nil {
		return err
	}
	args := slices.Clone(l.args)
	for i := range args {
		if args[i], err = l.rewrite(args[i], formOf(l.name)); err != nil {
			return err
		}
	}
	if l.logIsNode {
		args = nil
	}
	l.args = args
	return nil
}

// commandLine is a call that is being prepared for its command.
type commandLine struct {
	a    *app.App
	cmd  *cobra.Command
	name string
	args []string // as they were typed, until takeAddresses has ended
	city string   // of the records so far

	logIsNode bool // the only argument has become --node
}

func (l *commandLine) flag(name string) string {
	value, _ := l.cmd.Flags().GetString(name) // The command may lack it.
	return value
}

func (l *commandLine) inAlliance() bool {
	return l.a.Profile().UsesAlliance(l.flag("root"), l.flag("trust"))
}

func (l *commandLine) rewriteFlags() (err error) {
	from := map[string]form{"audit": site, "new": key}[l.name]
	for i, name := range []string{"node", "city", "from"} {
		f, to := l.cmd.Flags().Lookup(name), []form{site, cityID, from}[i]
		if f == nil || !f.Changed || to == noAddress {
			continue
		}
		values, set := []string{f.Value.String()}, func(one []string) error { return f.Value.Set(one[0]) }
		if list, ok := f.Value.(pflag.SliceValue); ok {
			values, set = list.GetSlice(), list.Replace
		}
		for j := range values {
			if values[j], err = l.rewrite(values[j], to); err != nil {
				return err
			}
		}
		if err := set(values); err != nil {
			return err
		}
	}
	return nil
}

// rewrite returns an address in a form. It leaves files, nicknames and mistakes to the command.
func (l *commandLine) rewrite(text string, to form) (_ string, err error) {
	ctx, at := l.cmd.Context(), address.Read(text)
	if (to == siteOrCity || to == cityID && l.name == "watch") && at.City == "" && strings.ContainsAny(text, "/.:") && !strings.Contains(text, "://") && !exists(text) {
		switch member, place := l.a.LogNamed(ctx, text); {
		case member != "":
			return l.member(member)
		case place != "" && to == siteOrCity:
			return place, nil
		case place != "" && len(l.args) == 1:
			l.logIsNode = true
			return "", l.cmd.Flags().Set("node", cmp.Or(l.flag("node"), place))
		}
	}
	switch {
	case to == noAddress || exists(text) || to == siteOrCity && strings.HasSuffix(text, "/log"):
		return text, nil
	case l.name == "use":
		return l.a.SiteOf(ctx, cmp.Or(at.Page, text)), nil
	case to == siteOrCity && at.Page == "" && !at.Subject.IsZero():
		if at.City == "" || !l.inAlliance() {
			return "", app.Usage(fmt.Errorf("%q names a record, and an audit reads a whole log", text), "name the address of its city's node, or in an alliance the city's id")
		}
		return l.member(at.City)
	case to == site || to == siteOrCity:
		node := l.a.SiteOf(ctx, text)
		if to == siteOrCity && node != text && at.City != "" && l.inAlliance() {
			return l.member(at.City)
		}
		return node, nil
	case at.Subject.IsZero() && at.Page != "" && to != cityID && l.name != "dossier" && l.name != "commitments":
		return "", app.Usage(fmt.Errorf("%q names no record", text), "name one like nl-kanaalstad/dep/17; cityproof search ADDRESS lists those of a city's or an organisation's page")
	case at.City != "" || at.Organisation != "":
	case at.Page != "":
		at.City, err = l.a.CityAt(ctx, at.Page)
	case to == key && !at.Subject.IsZero():
		at.City, err = l.a.OwnCity(ctx)
	}
	if err != nil {
		return "", err
	}
	// A page names the node to read from, but never the one to publish at.
	reads := to == anySubject || to == key && l.name != "new"
	if reads && at.Page != "" && l.flag("node")+l.flag("grpc") == "" && !l.inAlliance() && l.namesItsCity() {
		err = l.cmd.Flags().Lookup("node").Value.Set(l.a.SiteOf(ctx, at.Page))
	}
	if err != nil || to == cityID || at.Subject.IsZero() {
		return cmp.Or(at.City, at.Organisation, text), err
	}
	return l.record(at, to)
}

// member returns a member's id as an argument, which audit must not take for a folder of that name.
func (l *commandLine) member(id string) (string, error) {
	if l.name != "audit" {
		return id, nil
	}
	return id, l.cmd.Flags().Lookup("alliance").Value.Set("true")
}

// namesItsCity reports whether no argument relies on the workspace to say whose record it is.
func (l *commandLine) namesItsCity() bool {
	return l.name != "receipt" || !slices.ContainsFunc(l.args, func(arg string) bool {
		at := address.Read(arg)
		return at.City+at.Page == ""
	})
}

func (l *commandLine) record(at address.Address, to form) (text string, err error) {
	if (to == anySubject || to == ownSubject) && at.City != "" {
		if cmp.Or(l.city, at.City) != at.City {
			return "", app.Usage(fmt.Errorf("these are records of %s and of %s", l.city, at.City), "run the command once for each city")
		}
		l.a.Expect(at.City, to == anySubject && l.namesItsCity())
		l.city, at.City = at.City, ""
	}
	switch text = at.Key(); {
	case at.Revision == 0:
	case l.name == "receipt" || strings.HasPrefix(l.name, "findings "):
		text += fmt.Sprint("@", at.Revision)
	default:
		err = l.pass(to, "revision", fmt.Sprint(at.Revision), l.cmd.Flags().Lookup("revision"))
	}
	if err == nil && at.AsOf != "" {
		err = l.pass(to, "day", at.AsOf, cmp.Or(l.cmd.Flags().Lookup("as-of"), l.cmd.Flags().Lookup("on")))
	}
	return text, err
}

// pass gives a part of an address to the flag that means the same. f is nil if there is none.
func (l *commandLine) pass(to form, what, value string, f *pflag.Flag) error {
	switch {
	case f == nil && to == ownSubject: // What is signed can't be taken back.
		return app.Usage(fmt.Errorf("the address names a %s, and %s takes none", what, l.name), "name the record alone, like dep/17")
	case f == nil:
		l.a.Note("note: the %s in the address has no effect: %s takes none.", what, l.name)
		return nil
	case f.Changed && f.Value.String() != value:
		return app.Usage(fmt.Errorf("the address names the %s %q, and --%s another", what, value, f.Name), "leave out one of them")
	}
	return f.Value.Set(value)
}
