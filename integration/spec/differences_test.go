package spec

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/vectors"
)

// These vectors are of "Differences", and of the sentences with which a headline tells them.

func kept(what, duration string) object {
	return object{"what": text(what), "mode": "RETENTION_MODE_FIXED", "duration": duration}
}

func use(members object) object {
	members["name"] = text("Video")
	return object{"data_use": members}
}

func keeps(periods ...object) object { return use(object{"retention": periods}) }

func vendor(name, country string) object {
	return object{"name": name, "country": country, "role": "PARTY_ROLE_VENDOR"}
}

func term(scheme, code string) object { return object{"scheme": "SCHEME_" + scheme, "code": code} }

// withCells adds pairs of a head and a value, which mean the same, to a data use.
func withCells(meaning string, cells ...string) object {
	body, words := use(object{}), []object{}
	for i := 0; i < len(cells); i += 2 {
		words = append(words, object{"head": cells[i], "meaning": meaning, "value": cells[i+1]})
	}
	body["words"] = words
	return body
}

// versions appends those of use/1, and shows them in the cover.
func (s *scene) versions(bodies ...object) *scene {
	s.log = s.log[:1]
	s.lone().isCovered = true
	for i, body := range bodies {
		changes := []any{"schema", 999}
		if i > 0 {
			changes = s.after(i, i+1, "AMEND", changes...)
		}
		s.say("use/1", body, changes...)
	}
	return s
}

// amends states the changes of a version. Each is a field, a value before and one after, with "|" between them, or "±" for items of a list.
func (s *scene) amends(revision int, changes ...string) *scene {
	a := vectors.Amendment{City: city, Record: fmt.Sprint("use/1 v", revision), Compared: true}
	for _, change := range changes {
		parts := strings.Split(strings.ReplaceAll(change, "±", "|"), "|")
		a.Changes = append(a.Changes, vectors.Change{Field: parts[0], Before: parts[1], After: parts[2], OfItems: strings.Contains(change, "±")})
	}
	s.Amendments = append(s.Amendments, a)
	return s
}

func amendedLine(versions string) string {
	return "The log of nl-kanaalstad holds the signed record “Video” (" + versions + "). The last version named here amends it."
}

// differs returns a vector of two versions, with the end of its headline and its changes. "#" stands for the second version.
func differs(before, after object, told string, changes ...string) func(*scene) {
	return func(s *scene) {
		s.versions(before, after).show(1, 2).amends(2, changes...)
		s.Headline = amendedLine("use/1 v1, use/1 v2") + strings.ReplaceAll(told, "#", "(use/1 v2).")
	}
}

func pairings() cases {
	const went, came = "Kestrel BV (Country: NL, Role: vendor)", "Osprey GmbH (Country: DE, Role: vendor)"
	parties := func(all ...object) object { return use(object{"parties": all}) }
	long := strings.Repeat("x", 150)
	return cases{
		"true a difference of periods that changed places": differs(keeps(kept("video", "P7D"), kept("sound", "PT1H")), keeps(kept("sound", "P1M"), kept("video", "P1095D")),
			" Time kept › video: 7 days, now 1095 days # Time kept › sound: 1 hour, now 1 month #", "Time kept › video|7 days|1095 days", "Time kept › sound|1 hour|1 month"),
		"true a difference of a replaced supplier": differs(parties(vendor("Kestrel BV", "NL")), parties(vendor("Osprey GmbH", "DE")),
			" Organisations: removed “"+went+"”, added “"+came+"” #", "Organisations±"+went+"±"+came),
		"true a difference of a supplier that moved": differs(parties(vendor("Kestrel BV", "NL")), parties(vendor("Kestrel BV", "DE")),
			" Organisations › Kestrel BV › Country: “NL”, now “DE” #", "Organisations › Kestrel BV › Country|NL|DE"),
		"true a difference of namesakes": differs(parties(vendor("A", "NL"), vendor("A", "BE")), parties(vendor("A", "DE")),
			" Organisations: removed “A (Country: NL, Role: vendor); A (Country: BE, Role: vendor)”, added “A (Country: DE, Role: vendor)” #",
			"Organisations±A (Country: NL, Role: vendor); A (Country: BE, Role: vendor)±A (Country: DE, Role: vendor)"),
		"true a difference of one of two equal items": differs(parties(vendor("Kestrel BV", "NL"), vendor("Kestrel BV", "NL")), parties(vendor("Kestrel BV", "NL")),
			" Organisations: removed “"+went+"” #", "Organisations±"+went+"±"),
		"true no difference but the order": differs(parties(vendor("A", "NL"), vendor("B", "NL")), parties(vendor("B", "NL"), vendor("A", "NL")), ""),
		"true a difference of terms": differs(
			use(object{"categories": []object{term("DPV_PD", "Name")}, "refusal": object{"citation": "Act 3"}}),
			use(object{"categories": []object{term("DPV_PD", "Name"), term("DPV_PD", "EmailAddress"), term("DPV_PD", "Zeal"), {"code": "other", "other": text("shoe size")}}}),
			" Kinds of data: added “Email address; Zeal; shoe size” # If you refuse: “Law cited: Act 3”, now not stated #", "Kinds of data±±Email address; Zeal; shoe size", "If you refuse|Law cited: Act 3|"),
		"true a difference of a translation": differs(
			use(object{"summary": object{"texts": []object{{"lang": "nl", "value": "Kade"}, {"lang": "en", "value": "Quay"}}}}),
			use(object{"summary": object{"texts": []object{{"lang": "nl", "value": "Haven"}, {"lang": "en", "value": "Quay"}}}}),
			" Summary › nl: “Kade”, now “Haven” #", "Summary › nl|Kade|Haven"),
		"true a difference at the end of a long text": differs(use(object{"summary": text(long + " \"never\"")}), use(object{"summary": text(long + " always")}),
			" Summary: “…"+long[:39]+" 'never'”, now “…"+long[:39]+" always” #", "Summary|"+long+" \"never\"|"+long+" always"),
		"true a difference that reads the same": differs(use(object{"summary": text("A quay")}), use(object{"summary": text("A  quay")}),
			" Further differences: 1.", "Summary|A quay|A  quay"),
		"true a difference in a cell of two parts": differs(withCells("text", "Note", "Six ye", "Note", "ars"), withCells("text", "Note", "Twenty", "Note", " years"),
			" In the city’s own words › Note: “Six years”, now “Twenty years” #", "In the city’s own words › Note|Six years|Twenty years"),
		"true a difference in an unknown member": differs(use(object{"zeal": object{"rate": 1}}), use(object{"zeal": object{"on": true, "rate": 2}}),
			" zeal › rate: 1, now 2 # zeal › Imposed on: not stated before, now “yes” #", "zeal › rate|1|2", "zeal › Imposed on||yes"),
	}
}

func differenceOrders() cases {
	const twoSteps = "use/1 v1, use/1 v2, use/1 v3"
	video := func(duration string) object { return keeps(kept("video", duration)) }
	everything := func(file byte, more object) object {
		body := use(more)
		body["attachments"] = []object{{"title": "Places", "sha256": []byte{file}}}
		return body
	}
	return cases{
		"true differences in their order": differs(
			everything(1, object{"retention": []object{kept("video", "P7D")}, "special_category": false}),
			everything(2, object{"retention": []object{kept("video", "P28D")}, "special_category": true, "requests_address": "Quay 1", "recipients": []object{{"country": "US"}}}),
			" Time kept › video: 7 days, now 28 days # Recipients: not stated before, now “Country: US” # Sensitive data: “no”, now “yes” # Further differences: 2.",
			"Time kept › video|7 days|28 days", "Recipients||Country: US", "Sensitive data|no|yes", "Office and address for requests||Quay 1", "Attachments › Places › Fingerprint|AQ==|Ag=="),
		"true differences of three versions": func(s *scene) {
			s.versions(video("P7D"), video("P28D"), video("P90D")).show(3, 1, 2).amends(2, "Time kept › video|7 days|28 days").amends(3, "Time kept › video|28 days|90 days")
			s.Headline = amendedLine(twoSteps) + " Time kept › video: 7 days, now 90 days (use/1 v3)."
		},
		"true a difference that was taken back": func(s *scene) {
			s.versions(video("P7D"), video("P28D"), video("P7D")).show(1, 2, 3).amends(2, "Time kept › video|7 days|28 days").amends(3, "Time kept › video|28 days|7 days")
			s.Headline = amendedLine(twoSteps)
		},
		"true a difference across a missing version": func(s *scene) {
			s.versions(video("P7D"), video("P28D"), video("P90D")).show(1, 3).amends(3).Amendments[0].Compared = false
			s.Headline = amendedLine("use/1 v1, use/1 v3") + " Time kept › video: 7 days, now 90 days (use/1 v3)."
		},
		"true a difference before a repeat of the old version": func(s *scene) {
			s.versions(video("P7D"), video("P28D")).add(s.entries[1]).bodies[3] = s.bodies[1]
			s.show(2, 3).amends(2, "Time kept › video|7 days|28 days")
			s.Headline = "The log of nl-kanaalstad holds the signed record “Video” (use/1 v2, use/1 v1). Time kept › video: 7 days, now 28 days (use/1 v2)."
		},
		"true a difference that holds only later": func(s *scene) {
			s.versions(video("P7D")).say("use/1", video("P28D"), s.after(1, 2, "AMEND", "effective_on", "2027-02")...).show(1, 2)
			s.Headline = amendedLine("use/1 v1, use/1 v2") + " Time kept › video: 7 days, now 28 days (use/1 v2). That version holds only from 2027-02."
		},
		"true a difference before a withdrawal": func(s *scene) {
			s.versions(video("P7D"), video("P28D")).say("use/1", video("P28D"), s.after(2, 3, "WITHDRAW")...).show(1, 2, 3).amends(2, "Time kept › video|7 days|28 days")
			s.Headline = "The log of nl-kanaalstad holds the signed record “Video” (" + twoSteps + "). The last version named here withdraws it."
		},
	}
}

// drawValue returns JSON from few names and values, so that two draws have much in common.
func drawValue(r *rand.Rand, depth int) any {
	switch kind := r.IntN(4); {
	case depth == 0 || kind == 0:
		return pick(r, []any{"", "a", "b “c”", "P7D", "P01M", "PT1D", "STATUS_IN_USE", "other", "Name", "SCHEME_DPV_PD", "retention", 1, 7, true, text("a"), text("b"), strings.Repeat("😀", 120+r.IntN(2))})
	case kind == 1:
		items := []any{drawValue(r, depth-1)}
		for range r.IntN(3) {
			items = append(items, drawValue(r, depth-1))
		}
		return items
	}
	members := object{}
	for range r.IntN(5) {
		name := pick(r, strings.Fields("name name what lang texts value duration mode code scheme other meaning retention size constructor __proto__ 10 9"))
		members[name] = drawValue(r, depth-1)
	}
	return members
}

// redraw returns a value with a few of its parts drawn again.
func redraw(r *rand.Rand, value any) any {
	if r.IntN(6) == 0 {
		return drawValue(r, 2)
	}
	switch value := value.(type) {
	case []any:
		var items []any
		for _, i := range r.Perm(len(value)) {
			items = append(items, redraw(r, value[i]))
		}
		return items
	case object:
		members := object{}
		for _, name := range slices.Sorted(maps.Keys(value)) {
			members[name] = redraw(r, value[name])
		}
		return members
	}
	return value
}

// eachDrawnAmendment gives Go's verdicts on two versions of a later schema, which may hold anything.
func eachDrawnAmendment(t *testing.T, n int, take func(verdict)) {
	u := &suite{t: t, files: map[string]string{}}
	u.found()
	w := u.drawTown(0)
	for seed := range uint64(n) {
		r := rand.New(rand.NewPCG(seed, 2))
		before := []any{drawValue(r, 4), drawValue(r, 4), drawValue(r, 4)}
		w.scene = u.newScene()
		page, _ := w.versions(use(object{"zeal": before}), use(object{"zeal": redraw(r, before)})).show(1, 2).file()
		v, _ := w.check(fmt.Sprint("amendment ", seed), page)
		if v.Answer != "true" {
			t.Fatalf("%s is %s", v.Name, v.Answer)
		}
		take(v)
	}
}
