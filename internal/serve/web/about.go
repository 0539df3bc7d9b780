package web

import (
	"bytes"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/register/changes"
)

type aboutPage struct {
	Fingerprint string // in groups, as the proof line shows it
	Nodes       []link
	Effects     []field
}

func (v *visit) about(context.Context) (*page, error) {
	data := aboutPage{Fingerprint: string(bytes.Join(slices.Collect(slices.Chunk([]byte(v.Fingerprint()), 8)), []byte(" ")))}
	for _, m := range v.allMembers() {
		if address := webAddress(m.URL); address != "" && m.ID != v.site.opts.City && !m.Left && !m.InDoubt {
			data.Nodes = append(data.Nodes, link{m.Link.Text, address + "/" + v.Tag() + "/about#founding-file"})
		}
	}
	for _, rule := range changes.Table() {
		data.Effects = append(data.Effects, field{capital(rule.Label(v.Language)).String(), []value{{link: link{Text: capital(rule.Say(v.Language))}}}})
	}
	return &page{Template: "about", Title: v.Say("pages.about.title"), Lede: v.Say("pages.about.lede"), Data: data}, nil
}
