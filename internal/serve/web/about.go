package web

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
)

type aboutPage struct {
	Fingerprint string       // in groups, as the proof line shows it
	Observer    words.Phrase // who runs the site
	Nodes       []link
	Effects     []field
	LastRead    []words.Phrase
	Program     program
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
		name += "-" + v.site.opts.City // A reader may follow several.
		trust := name + ".json"
		p.Keys = "curl -fsS -o " + trust + " " + site + "/trust.json"
		p.Audit = "cityproof audit " + site + " --trust " + trust
		flags = " --node " + site + " --trust " + trust
	} else if v.Archived() {
		p.Audit += " --from " + site + " --as-of " + v.Day
	}
	// cron has a short PATH, so the line gets the program's whole name.
	job := "'$(command -v cityproof)' watch --once --state " + name + "-watch" + flags + mail
	p.Monitor = `(crontab -l 2>/dev/null; echo "17 * * * * ` + job + ` >/dev/null") | crontab -`
	return p
}

func (v *visit) about(context.Context) (*page, error) {
	data := aboutPage{Fingerprint: string(bytes.Join(slices.Collect(slices.Chunk([]byte(v.Fingerprint()), 8)), []byte(" ")))}
	for _, m := range v.allMembers() {
		if address := webAddress(m.URL); address != "" && m.ID != v.site.opts.City && !m.Left && !m.InDoubt {
			data.Nodes = append(data.Nodes, link{m.Link.Text, address + "/" + v.Tag() + "/about#founding-file"})
		}
	}
	data.Program = v.program()
	data.LastRead, data.Observer = v.eachLastRead(), v.cityName(v.site.opts.City)
	for _, rule := range changes.Table() {
		data.Effects = append(data.Effects, field{capital(rule.Label(v.Language)).String(), []value{{link: link{Text: capital(rule.Say(v.Language))}}}})
	}
	return &page{Template: "about", Title: v.Say("pages.about.title"), Lede: v.Say("pages.about.lede"), Data: data}, nil
}

// Operator says whose copy of the alliance's register this is. A reader who compares two sites must be able to tell them apart.
func (v *visit) Operator() words.Phrase {
	if _, ok := v.members[v.site.opts.City]; !ok || v.Lone() || v.Archived() {
		return nil
	}
	return v.Say("pages.operator", "name", v.cityName(v.site.opts.City), "address", words.Own(v.Absolute(v.File("")), ""))
}
