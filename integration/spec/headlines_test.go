package spec

import (
	"fmt"
	"strings"
)

const (
	byDayEnd    = "By 2026-12-05 23:59:59 UTC, "
	asOfHead    = " That is as of 2026-12-10 12:00:00 UTC."
	noticeLine  = "The log of nl-kanaalstad holds the signed record “The register is open.” (not/1 v1)."
	noGaitWords = byDayEnd + "the systems in the log of nl-kanaalstad had none of the words that were sought for “Gait recognition”. A system could still have it under other words."
)

func shut(revision int) string {
	return fmt.Sprintf(" Text: “The register is open.”, now “It is shut.” (not/1 v%d).", revision)
}

func (u *suite) collectHeadlines() {
	u.collect("dossier", cases{
		"true a page with a headline of its own": func(s *scene) {
			s.lone().contents["headline"], s.Headline = "en", noticeLine
			s.swap("</title>", "</title><h1>No cameras</h1>")
			s.closes(signed, "no_search", mayChange, "alone", "declared", "page")
		},
		"true a headline of an amendment": func(s *scene) {
			s.lone().amended().show(0, 1)
			s.Headline = "The log of nl-kanaalstad holds the signed record “It is shut.” (not/1 v1, not/1 v2). The last version named here amends it." + shut(2)
			s.closes("signed|not/1 v1|not/1 v2", "no_search", "later|not/1 v1|not/1 v2", "alone", "declared", "page")
		},
		"true a headline with a title in its language": func(s *scene) {
			name := object{"texts": []object{{"lang": "de", "value": "Kai"}, {"lang": "en", "value": "Quay"}, {"lang": "nl", "value": "Kade"}}}
			s.say("dep/1", object{"deployment": object{"name": name}}, "provenance", byOthers).show(1)
			s.Headline = "The log of City of kanaalstad (nl-kanaalstad) holds the signed record “Quay” (dep/1 v1). It is a copy from another organisation’s register."
			s.closes("signed|dep/1 v1", seen, "no_search", "later|dep/1 v1", "copied", "declared", "page")
		},
	})
	const listsNoFaces = byDayEnd + "the log of City of kanaalstad (nl-kanaalstad) listed no system with “Face recognition”."
	u.collect("absence", cases{
		"true a headline in a pilot": func(s *scene) {
			s.inPilot()
			s.absent(faces, 0)
			s.Headline = "On the word of the pilot’s operator: " + listsNoFaces
			s.closes(noFaces, signed, "sought", mayChange, pilot, "declared", "page")
		},
		"true a headline in a grown alliance": func(s *scene) {
			s.crossed().absent(faces, 0)
			s.Headline = "On the word of the pilot’s operator for the time up to 2026-12-03: " + listsNoFaces
			s.closes(noFaces, signed, seen, "sought", mayChange, "grown|"+stamp(day(3)), "declared", "page")
		},
		"true a headline of a host's fork": func(s *scene) {
			s.hostedBy("jp-minato").standing["doubts"] = []object{{"proof": sum("a fork"), "vkey": vkeys(s.log...)[0]}}
			s.absent(faces, 0)
			s.Headline = "This log has two histories, and this is only one of them. From a log that jp-minato runs: " + listsNoFaces
			s.closes(noFaces, signed, seen, "sought", mayChange, "doubt"+byMinato, "hosted"+byMinato, "declared", "page")
		},
		"true a headline of words alone": func(s *scene) {
			s.lone().withSystems("A list").absent("gait_recognition", 0)
			s.Headline = noGaitWords
			s.searchCloses("absent_in_part|"+dayEnd+"|gait_recognition|dep/1 v1|uncoded=1", "uncoded", "sought")
		},
		"true a headline of a word in an observer's log": func(s *scene) {
			const begins = "This shows nothing about the observed bodies: nl-kanaalstad only copies what others published. " + byDayEnd + "no record in the log of nl-kanaalstad had exactly this word or phrase: "
			s.lone().scansFaces(1, "provenance", byOthers).unsaid("o'neil  &amp; co+")
			s.Headline = begins + "“o'neil &amp; co+”"
			s.searchCloses("absent_word|"+dayEnd+"|o'neil  &amp; co+", "spelling|o'neil  &amp; co+", "observer")
		},
	})
	u.collect("last-word", cases{
		"true a headline of a withdrawal": func(s *scene) {
			s.lone().withdrawn().whole("records", 2, 1)
			s.Headline = "The log of nl-kanaalstad holds the signed record “com/1” (com/1 v1, com/1 v2). The last version named here withdraws it. The log has no later version." + asOfHead
			s.closes("last_word|com/1 v2", "as_of|"+headTime, "signed|com/1 v1|com/1 v2", "withdrawn|com/1 v2", "no_search", "alone", "declared", "page")
		},
		"true a headline of no commitments": func(s *scene) {
			s.lone().whole("commitments", 0)
			s.Headline = "Commitments in the log of nl-kanaalstad, withdrawn ones included: 0." + asOfHead
			s.closes("no_commitments", "as_of|"+headTime, signed, "no_search", mayChange, "alone", "declared", "page")
		},
	})
}

// Each of these vectors fails a verifier that reads one sentence of "The headline" in another way.
var headlineReadings = cases{
	"true a headline of a later schema": func(s *scene) {
		s.lone().newerNotice().show(1)
		s.Headline = "The log of nl-kanaalstad holds the signed record “A plan” (not/2 v1)."
		s.closes("signed|not/2 v1", "no_search", "attachments|not/2 v1", "later|not/2 v1", "schema", "alone", "declared", "page")
	},
	"true a headline of 21 versions and a repeated receipt": func(s *scene) {
		s.log = s.log[:1]
		s.lone()
		versions := []string{"not/1 v1"}
		for index := 1; index < 21; index++ {
			s.say("not/1", notice("It is shut."), s.after(index-1, index+1, "AMEND")...)
			versions = append(versions, fmt.Sprint("not/1 v", index+1))
		}
		for index := range versions {
			s.show(index)
		}
		s.show(0)
		s.Headline = "The log of nl-kanaalstad holds the signed record “It is shut.” (" + strings.Join(versions[:20], ", ") + ", … (+1)). The last version named here amends it." + shut(21)
		records := strings.Join(versions, "|")
		s.closes("signed|"+records, "no_search", "later|"+records, "alone", "declared", "page")
	},
}

// twoSearches returns a vector with proofs about a technology and about a word, in the members of these names.
func twoSearches(ofTechnology, ofWord string) func(*scene) {
	return func(s *scene) {
		s.lone().withSystems("Kestrelware")
		technology := s.absent("gait_recognition", 0)
		s.contents[ofWord] = s.unsaid("kestrel")
		s.contents[ofTechnology] = technology
		s.Headline = noGaitWords
		s.searchCloses("absent_in_part|"+dayEnd+"|gait_recognition|dep/1 v1|uncoded=1", "absent_word|"+dayEnd+"|kestrel",
			"uncoded", "spelling|kestrel|dep/1 v1", "sought", "related|dep/1 v1")
	}
}

func (u *suite) collectHeadlineReadings() {
	u.collect("dossier", headlineReadings)
	u.collect("absence", cases{
		"true a headline of two searches":                    twoSearches("absence", "word_absence"),
		"true a headline of two searches in swapped members": twoSearches("word_absence", "absence"),
	})
	u.collect("last-word", cases{
		"true a headline of a withdrawn copy without a title or a time": func(s *scene) {
			s.log = s.log[:1]
			untitled := object{"commitment": object{"due_on": "2027-06-01"}}
			s.lone().say("com/1", untitled, "provenance", byOthers)
			s.say("com/1", untitled, s.after(1, 2, "WITHDRAW", "provenance", byOthers)...).whole("records", 2)
			s.Headline = "The log of nl-kanaalstad holds the signed record com/1 v2. It is a copy from another organisation’s register. The last version named here withdraws it. The log has no later version."
			s.closes("last_word|com/1 v2", "signed|com/1 v2", "withdrawn|com/1 v2", "no_search", "undated", "copied", "alone", "declared", "page")
		},
	})
}
