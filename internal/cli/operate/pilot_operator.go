package operate

import (
	"fmt"
	"strings"

	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/serve/look"
)

// noLink is the value of a flag that removes its link.
const noLink = "none"

// operatorFlags say who runs a pilot.
type operatorFlags struct {
	name  string
	links map[string]*string // by the keys of look.Links, which are also the flags' names
}

func (o *operatorFlags) add(f *pflag.FlagSet) {
	f.StringVar(&o.name, "operator", "", "at the founding: `name` of the organisation that runs it, for pages and verdicts")
	o.links = map[string]*string{}
	for _, flag := range []struct{ key, usage string }{
		{"site", "`address` of the operator's website"},
		{"contact", "its public mail `address` or contact page, also for security.txt"},
		{"privacy", "`address` of its privacy statement"},
		{"accessibility", "`address` of its accessibility statement"},
		{"terms", "`address` of the terms on which cities take part"},
		{"licence", "`address` of the licence of the cities' records"},
	} {
		o.links[flag.key] = f.String(flag.key, "", flag.usage)
	}
}

// check refuses a bad name or link. It needs no pilot, so it comes before all else.
func (o *operatorFlags) check() error {
	if o.name != "" {
		o.name = strings.TrimSpace(o.name)
		if err := act.CheckName(o.name); err != nil {
			return app.Usage(fmt.Errorf("--operator: the %w", err), `nothing was changed; give one line of text, such as --operator "Harbour League"`)
		}
	}
	for _, link := range (look.Links{}).All() {
		given := *o.links[link.Key]
		if _, err := look.ParseLink(link.Key, given); err != nil && given != noLink {
			return app.Usage(fmt.Errorf("--%s: %w", link.Key, err), "nothing was changed; correct it, or leave the flag out")
		}
	}
	return nil
}

// checkSameName refuses another name than the one in the pilot's newest root.json.
func (o *operatorFlags) checkSameName(cfg *config.Config) error {
	if o.name == "" {
		return nil
	}
	own := cfg.Members[0]
	v, err := folder.NewestRoot(own)
	if err != nil {
		return err
	}
	if w := v.Witness(own.City); w != nil && w.Name != o.name {
		return app.Refused(fmt.Errorf("the operator of this pilot is called %q in root.json, which only the root keys can change", w.Name),
			"nothing was changed; leave --operator out to go on. cityproof-node help pilot#change-the-operators-name has the steps")
	}
	return nil
}

// plan sets the links that were given.
func (o *operatorFlags) plan(s *setup) {
	for key, given := range o.links {
		switch *given {
		case "":
		case noLink:
			s.set("members.0.look."+key, "")
		default:
			s.set("members.0.look."+key, *given)
		}
	}
}

// noteNewLicence warns whoever has given a licence to records that were published without it.
func (o *operatorFlags) noteNewLicence(a *app.App, before *config.Config) {
	licence, _ := look.ParseLink("licence", *o.links["licence"]) // noLink gives none.
	if licence != "" && licence != before.OperatorLinks().Licence {
		a.Note("%s", a.Fit("The pages now state this licence in your name, also for all that the towns have published so far. "+
			"The towns must have agreed to it. If one has not, take it back with --licence none."))
	}
}
