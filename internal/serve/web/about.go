package web

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

type aboutPage struct {
	Fingerprint string       // in groups, as the proof line shows it
	Observer    words.Phrase // who runs the site
	Nodes       []words.Link
	Effects     []describe.Field
	LastRead    []words.Phrase
	Program     program
	Operator    words.Link // whom to ask for the program
}

// program says where a reader gets cityproof, and has the lines to paste into a shell.
type program struct{ Download, Keys, Audit, Monitor, Test string }

// plainWord matches what every shell takes as it is.
var plainWord = lazy.Regexp(`^[\w:/.~-]*$`)

func (v *visit) program() program {
	const mail = " --mail you@example.org"
	site, name, flags := v.Absolute(v.File("")), "~/cityproof", " --silence 48h"
	if !plainWord.MatchString(site) {
		site = "'" + strings.ReplaceAll(site, "'", "%27") + "'"
	}
	p := program{
		Download: v.site.opts.Look.Program,
		Keys:     "cityproof use " + site,
		Audit:    "cityproof audit --alliance",
		Test:     "cityproof watch --test" + mail,
	}
	if v.Lone() {
		name += "-" + v.Register.City // A reader may follow several.
		trust := name + ".json"
		p.Keys = "curl -fsS -o " + trust + " " + site + "/trust.json"
		p.Audit = "cityproof audit " + site + " --trust " + trust
		flags = " --node " + site + " --trust " + trust
	} else if v.Archived {
		p.Audit += " --from " + site + " --as-of " + v.Day
	}
	// cron has a short PATH, so the line gets the program's whole name.
	job := "'$(command -v cityproof)' watch --once --state " + name + "-watch" + flags + mail
	p.Monitor = `(crontab -l 2>/dev/null; echo "17 * * * * ` + job + ` >/dev/null") | crontab -`
	return p
}

func (v *visit) about(context.Context) (*page, error) {
	data := aboutPage{Fingerprint: string(bytes.Join(slices.Collect(slices.Chunk([]byte(v.Fingerprint()), 8)), []byte(" ")))}
	operator := v.site.operator()
	data.Operator = contactOf(v.Reader, operator)
	data.Operator.Text = operatorName(v.Language, data.Operator.Text)
	for _, m := range describe.AllMembers(v.Reader) {
		isOther := m.ID != v.Register.City && m.ID != operator && !sharesProcess(v.Reader, m.ID)
		if address := describe.WebAddress(m.URL); address != "" && isOther && !m.Left && !m.InDoubt {
			data.Nodes = append(data.Nodes, words.Link{Text: m.Link.Text, Href: address + "/" + v.Tag() + "/about#founding-file"})
		}
	}
	data.Program = v.program()
	data.LastRead, data.Observer = eachLastRead(v.Reader), v.CityName(v.Register.City)
	for _, rule := range changes.Table() {
		data.Effects = append(data.Effects, describe.Field{Name: words.Capitalised(rule.Label(v.Language)).String(),
			Values: []describe.Value{{Link: words.Link{Text: words.Capitalised(rule.Say(v.Language))}}}})
	}
	return &page{Template: "about", Title: v.Say("pages.about.title"), Lede: v.Say("pages.about.lede"), Data: data}, nil
}

// operator returns the id of the member that runs the site. For a town of a pilot, that is its host.
func (s *Site) operator() string {
	if s.opts.Host != nil {
		return s.opts.Host.opts.City
	}
	return s.opts.City
}

// sharesProcess reports whether a member's site is only another address of its host's.
func sharesProcess(rd *describe.Reader, id string) bool {
	if rd.Register.Roster == nil || !rd.Pilot() && rd.GrownNotice() == nil {
		return false
	}
	m := rd.Register.Roster().Member(id)
	return m != nil && m.SharesProcess
}

// Operator says whose copy of the alliance's register this is. A reader who compares two sites must be able to tell them apart.
func (v *visit) Operator() words.Phrase {
	operator := v.site.operator()
	if _, ok := v.Members[operator]; !ok || v.Lone() || v.Archived {
		return nil
	}
	return v.Say("pages.operator", "name", operatorName(v.Language, v.CityName(operator)), "address", words.Own(v.Absolute(v.File("")), ""))
}

// operatorName translates what stands for the name of an operator who has given none.
func operatorName(l *words.Language, name words.Phrase) words.Phrase {
	if name.String() == root.UnnamedOperator {
		return l.Say("pages.operator.secretariat")
	}
	return name
}
