package web

import (
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// health is the state of a member's log now, whatever the reader's day.
type health struct {
	Silent    bool
	Vouched   words.Phrase
	Witnesses []words.Link
	Keys      []describe.Field
	Host      *words.Link // the member who runs the node, if it is another
}

// healthOf returns nil for a log that is in no registry. anchor is its last one.
func healthOf(rd *describe.Reader, m describe.Member, anchor []byte) *health {
	if rd.Register.Roster == nil {
		return nil
	}
	r := rd.Register.Roster()
	standing := r.Member(m.ID)
	if standing == nil {
		return nil
	}
	h := &health{Vouched: rd.Say("city.log.unvouched"), Keys: keysOfMember(rd.Language, standing)}
	h.Silent = wasSilentOn(m.City, rd.Today)
	if host := standing.Entry.GetOperator(); host != m.ID {
		h.Host = new(memberLink(rd, host))
	}
	if rd.Pilot() {
		return h
	}
	keys, err := standing.LogKeys(anchor)
	if err != nil {
		return h
	}
	for _, version := range slices.Backward(r.Roots()) {
		final, err := version.Final(anchor, keys[:1])
		if err != nil {
			continue
		}
		if version.IsPilot() {
			h.Vouched = rd.GrownNotice()
			break
		}
		h.Vouched = rd.Say("city.log.vouched", "count", len(final.Times), "total", len(version.Witnesses), "quorum", version.Terms.Quorum)
		for _, w := range version.Witnesses {
			if _, ok := final.Times[w.Member]; ok {
				h.Witnesses = append(h.Witnesses, memberLink(rd, w.Member))
			}
		}
		break
	}
	return h
}

// memberLink names a member. It links to the member's page only if that exists on the reader's day.
func memberLink(rd *describe.Reader, id string) words.Link {
	to := rd.Member(id).Link
	if _, ok := rd.Members[id]; !ok {
		to.Href = ""
	}
	return to
}

// keysOfMember lists a member's keys as cityproof show and cityproof verify name them, and then the retired ones, newest first.
func keysOfMember(l *words.Language, m *roster.Member) (out []describe.Field) {
	add := func(id string, parts ...words.Phrase) {
		out = describe.AddValue(out, l.Text(id), words.Link{Text: words.Join(" · ", parts...)})
	}
	officer := func(key []byte) words.Phrase { return words.Own(declaration.KeyIDOf(key).String(), "") }
	for _, key := range m.Log {
		add("city.keys.log", words.Own(key.String(), ""))
	}
	for _, p := range m.Entry.GetPublishers() {
		add("city.keys.officers", words.Own(p.GetLabel(), ""), officer(p.GetKey()))
	}
	for _, s := range slices.Backward(m.Stopped) {
		end := l.Say("city.keys.ending")
		if s.End != nil {
			end = l.Say("city.keys.ended", "entry", *s.End)
		}
		if s.Log != nil {
			add("city.keys.retired", words.Own(s.Log[0].String(), ""), end)
		} else {
			add("city.keys.retired", officer(s.Officer), end)
		}
	}
	return out
}
