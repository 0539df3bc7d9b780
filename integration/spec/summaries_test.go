package spec

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/testkit/vectors"
)

// closes states a vector's closing lines. Each is a kind and its times, term, word and records in the order of its
// sentence, with "|" between them. Other values follow as "NAME=JSON". The city, titles and words are the scene's own.
func (s *scene) closes(lines ...string) {
	s.Summary = vectors.Summary{"claims": {}, "limits": {}}
	for _, text := range lines {
		line := object{}
		var values []string
		for value := range strings.SplitSeq(text, "|") {
			if name, asJSON, isNamed := strings.Cut(value, "="); isNamed {
				line[name] = json.RawMessage(asJSON)
			} else {
				values = append(values, value)
			}
		}
		line["kind"] = values[0]
		list, sentence := sentenceOf(values[0])
		if values[0] == "spelling" { // Its records are optional, so they come last.
			sentence = "{word}" + strings.Repeat("{records}", min(1, len(values)-2))
		}
		for _, place := range strings.Split(sentence, "{")[1:] {
			switch name, _, _ := strings.Cut(place, "}"); name {
			case "city":
				if line[name] == nil {
					line[name] = city
				}
			case "standing":
				line[name] = stamp(s.registrySeen[0].at)
			case "words":
				line[name] = wordsFor(line["term"].(string))
			case "records":
				s.name(line, values[1:])
			case "from", "time", "term", "word":
				values = values[1:]
				line[name] = values[0]
			}
		}
		s.Summary[list] = append(s.Summary[list], line)
	}
}

// name gives a line its records, and their plain titles unless it has others.
func (s *scene) name(line object, records []string) {
	line["records"] = records
	titles := object{}
	for _, record := range records {
		if title := s.titles[record]; title != "" && line["kind"] != "unread" {
			titles[record] = title
		}
	}
	if len(titles) > 0 && line["titles"] == nil {
		line["titles"] = titles
	}
}

// wordsFor returns the value "words" of a line about a technology.
func wordsFor(code string) (words []string) {
	all, term := absence.AllTechnologies(), must(absence.Resolve(code))
	at := slices.IndexFunc(all, func(t absence.Technology) bool { return t.Term == term })
	for _, t := range slices.Concat(all[at:at+1], all.Carrying(term), all.Doubting(term)) {
		own := slices.Clone(t.Words)
		for _, pair := range t.Pairs {
			own = append(own, strings.Join(pair[0], "/")+" + "+strings.Join(pair[1], "/"))
		}
		for _, word := range own {
			if !slices.Contains(words, word) {
				words = append(words, word)
			}
		}
	}
	return words
}

func sentenceOf(kind string) (list, sentence string) {
	for list, wordings := range map[string][]prooffile.Wording{"claims": prooffile.ClaimWordings(), "limits": prooffile.LimitWordings()} {
		for _, w := range wordings {
			if w.Kind == kind {
				return list, w.Text
			}
		}
	}
	panic("there is no line of the kind " + kind)
}

const (
	dayEnd, headTime  = "2026-12-05T23:59:59Z", "2026-12-10T12:00:00Z"
	signed, mayChange = "signed|not/1 v1", "later|not/1 v1"
	pilot             = `pilot|operator="xx-secretariat"|titles={"xx-secretariat":"City of secretariat"}`
	lossPart, loss    = "/restored-202612020930-202612031200-k3xq7abd", "loss|2026-12-02T09:30:00Z|2026-12-03T12:00:00Z"
)

// afterLoss gives the reader the root.json of a pilot that was restored.
func (s *scene) afterLoss() *scene {
	s.inPilot()
	d := s.next(s.keys)
	s.registryOrigin = "pilot.example" + lossPart + "/registry/log"
	keys := logKeys(s.registryOrigin, "a restored registry")
	s.registry, d.Terms.Registry.Origin, d.Terms.Registry.VKeys = keys[:1], s.registryOrigin, vkeys(keys...)
	s.keys = rootFile(signedPart(d), holders...)
	return s
}

func (s *scene) served() {
	s.standing["entry"].(object)["publishers"].([]any)[0].(object)["label"] = "served-1"
}

func (s *scene) erasureOf(index int) object {
	return object{"notice": object{"type": "NOTICE_TYPE_ERASURE", "erasure": object{"leaf": leaf(s.entries[index]), "body_sha256": sum(s.bodies[index])}}}
}

var receiptSummaries = cases{
	"true lines of a served key in a restored pilot": func(s *scene) {
		s.afterLoss().served()
		s.closes(signed, loss, mayChange, "served", pilot, "declared")
	},
	"true lines of a grown alliance": func(s *scene) {
		s.crossed().closes(signed, "witnessed|"+headTime, mayChange, "grown|"+stamp(day(3)), "declared")
	},
	"true lines of a troubled member": func(s *scene) {
		d := s.draft(witnessIDs...)
		d.Expires = day(9)
		s.keys = rootFile(signedPart(d), holders...)
		s.standing["left"], s.standing["doubts"] = true, []object{{"proof": sum("a fork"), "vkey": vkeys(s.log...)[0]}}
		s.closes(signed, "witnessed|"+headTime, mayChange, "doubt", "left", "expired", "declared")
	},
	"true lines of a newer copy": func(s *scene) {
		delete(s.withPolicy(0, 1).trust, "city")
		s.tell("schema", 999, "provenance", "IMPORTED_BY_OTHERS").closes("signed|not/2 v1", "later|not/2 v1", "copied", "schema", "unowned", "outside", "declared")
	},
	"true lines of an old lone log": func(s *scene) {
		s.lone().trust["earlier"] = []object{{"origin": "old.example" + lossPart + "/log", "size": 0}}
		s.swap(`"tlog_proof"`, `"authority":{"epoch":1},`+"\n"+`"tlog_proof"`)
		s.closes(signed, loss, mayChange, "former", "alone", "declared")
	},
}

var dossierSummaries = cases{
	"true lines without a search": func(s *scene) { s.lone().closes(signed, "no_search", mayChange, "alone", "declared", "page") },
	"P2 lines of a search that was cut out": func(s *scene) {
		s.lone().show(0).Verdict = "could not tell"
		s.receipts = append(s.receipts, object{"name": "word_absence", "text": `{"needs_newer_cityproof":"word_absence"}`})
		s.closes("unproved")
	},
}

var absenceSummaries = cases{
	"true lines of a system without codes": func(s *scene) {
		list := named("A list", "CAMERA_SYSTEM")
		list["attachments"] = []object{{"title": "Places"}}
		s.lone().scansFaces(1, "provenance", "IMPORTED_BY_OTHERS").say("dep/2", list).tell().erased()
		s.say("dep/3", system("capabilities", "DPV_AI", "BiometricCapability")).absent("face recognition", 0)
		s.closes("absent_in_part|"+dayEnd+"|FaceRecognition|dep/2 v1|coded=1|uncoded=1", signed,
			"sought", "related|dep/1 v1|dep/3 v1", "copies", "unread|not/4 v1", "attachments|dep/2 v1", mayChange, "alone", "declared", "page")
	},
	"true lines of a day before an observer's log": func(s *scene) {
		s.lone().scansFaces(1, "provenance", "IMPORTED_BY_OTHERS").absent("cctv", 0)["day"] = "2020-01-01"
		s.closes("absent|2020-01-01T23:59:59Z|video_camera", signed, "early", "sought", "observer", mayChange, "alone", "declared", "page")
	},
	"true lines of a town without any codes": func(s *scene) {
		s.lone().say("dep/1", named("A list", "APP")).absent("cctv", 0)
		s.closes("absent_in_part|"+dayEnd+"|video_camera|dep/1 v1|uncoded=1", signed, "uncoded", "sought", mayChange, "alone", "declared", "page")
	},
	"true lines of a type beside a device": func(s *scene) {
		s.lone().say("dep/1", named("The quay", "CAMERA_SYSTEM", "li_dar")).absent("cctv", 0)
		s.closes("absent|"+dayEnd+"|video_camera|coded=1", signed, "sought", "related|dep/1 v1", mayChange, "alone", "declared", "page")
	},
	"true lines of a capital I": func(s *scene) {
		s.afterLoss().unsaid("KestreI")
		s.closes("absent_word|"+dayEnd+"|KestreI", signed, loss, "spelling|kestrei", mayChange, pilot, "declared", "page")
	},
	"true lines of a phrase outside ASCII": func(s *scene) {
		s.lone().unsaid("\u0410\u0412 Register")
		s.closes("absent_word|"+dayEnd+"|\u0410\u0412 Register", signed,
			"letters|<U+0410><U+0412> register", "spelling|\u0410\u0412 register", "related|not/1 v1", mayChange, "alone", "declared", "page")
	},
}

var lastWordSummaries = cases{
	"true lines of a withdrawal": func(s *scene) {
		s.seen[0].at = day(9)
		s.withdrawn().whole("records", 1, 2)
		s.closes("last_word|com/1 v2", "as_of|"+stamp(day(9)), "signed|com/1 v1|com/1 v2", "withdrawn|com/1 v2", "witnessed|"+headTime, "no_search", "declared", "page")
	},
	"true lines of an erased withdrawal": func(s *scene) {
		s.lone().withdrawn()
		s.say("not/2", s.erasureOf(2)).whole("commitments", 3)
		delete(s.titles, "com/1 v2")
		s.closes("commitments|com/1 v2", "as_of|"+headTime, "signed|not/2 v1", "withdrawn|com/1 v2", "no_search", "unread|com/1 v2", "later|not/2 v1", "alone", "declared", "page")
	},
	"true lines of a log without a clock": func(s *scene) {
		s.log = s.log[:1]
		s.lone().whole("commitments", 0)
		s.closes("no_commitments", signed, "no_search", "undated", mayChange, "alone", "declared", "page")
	},
}

// collectSummaries wants a vector for each kind of line.
func (u *suite) collectSummaries() {
	u.collect("receipt", receiptSummaries)
	u.collect("dossier", dossierSummaries)
	u.collect("absence", absenceSummaries)
	u.collect("last-word", lastWordSummaries)
	u.collectReadings()
	u.collectHeadlines()
	u.collectHeadlineReadings()
	u.collectOtherRecords()
	u.collectCorners()
	u.collectCovers()
	u.collect("dossier", pairings())
	u.collect("dossier", differenceOrders())
	kinds := map[any]bool{}
	for _, v := range u.all {
		for _, line := range slices.Concat(v.Summary["claims"], v.Summary["limits"]) {
			kinds[line["kind"]] = true
		}
	}
	for _, w := range slices.Concat(prooffile.ClaimWordings(), prooffile.LimitWordings()) {
		if !kinds[w.Kind] {
			u.t.Errorf("no vector has a line of the kind %s", w.Kind)
		}
	}
}
