package spec

// headed gives a dossier its own headline, as markup, and says that it is the verdict's in a language.
func (s *scene) headed(lang, headline string) {
	s.contents["headline"] = lang
	s.markup = `<h1 id="title">` + headline + "</h1>"
}

const (
	byDayEnd   = "By 2026-12-05 23:59:59 UTC, "
	asOfHead   = " That is as of 2026-12-10 12:00:00 UTC."
	noticeLine = "According to its log, nl-kanaalstad signed the record “The register is open.” (not/1 v1)."
)

// ownHeadline returns a vector of one receipt under some markup, and with the warning that this earns.
func ownHeadline(lang any, markup string, warning ...string) func(*scene) {
	return func(s *scene) {
		s.lone().contents["headline"] = lang
		s.markup, s.Headline = markup, noticeLine
		s.closes(append(warning, signed, "no_search", mayChange, "alone", "declared", "page")...)
	}
}

func (u *suite) collectHeadlines() {
	const honest, noCameras = "<h1>" + noticeLine + "</h1>", `headline|says="No cameras"`
	u.collect("dossier", cases{
		"true an honest headline":                  ownHeadline("en", "<title>\n"+noticeLine+"</title>"+honest+"<template><h1>Check a file</h1>"),
		"true a doctored headline":                 ownHeadline("en", "<title>A vector</title><h1>No  cameras</h1>", noCameras),
		"true a doctored title":                    ownHeadline("en", "<title>No cameras</title>"+honest, noCameras),
		"true a second headline":                   ownHeadline("en", honest+"<H1 lang=en>No cameras</H1>", noCameras),
		"true a headline that is gone":             ownHeadline("en", "<h2>No cameras</h2>", "headline"),
		"true a headline with other markup":        ownHeadline("en", "<h1><s></s>"+noticeLine+"</h1>", `headline|says="<s></s>According to its log, nl-kanaalstad signed the record 'The register is open.' (not/1 v1)."`),
		"true a headline of an older dossier":      ownHeadline(nil, "<h1>No cameras</h1>"),
		"true a headline in an unknown language":   ownHeadline("constructor", "<h1>No cameras</h1>"),
		"true a member's headline by a trust file": func(s *scene) { ownHeadline("en", "<h1>No cameras</h1>")(s.show(0)) },
		"true a headline with a title in its language": func(s *scene) {
			name := object{"texts": []object{{"lang": "de", "value": "Kai"}, {"lang": "en", "value": "Quay"}, {"lang": "nl", "value": "Kade"}}}
			s.say("dep/1", object{"deployment": object{"name": name}}, "provenance", byOthers).show(1)
			s.headed("nl", "Volgens het logboek ondertekende City of kanaalstad (nl-kanaalstad) de vermelding “Kade” (dep/1 v1). Het is een kopie uit het register van een andere organisatie.")
			s.Headline = "According to its log, City of kanaalstad (nl-kanaalstad) signed the record “Quay” (dep/1 v1). It is a copy from another organisation’s register."
			s.closes("signed|dep/1 v1", seen, "no_search", "later|dep/1 v1", "copied", "declared", "page")
		},
	})
	u.collect("absence", cases{
		"true a headline of a technology in Dutch": func(s *scene) {
			s.lone().absent(faces, 0)
			s.headed("nl", "Tot 2026-12-05 23:59:59 UTC had nl-kanaalstad volgens het logboek geen systeem met “Gezichtsherkenning” gemeld.")
			s.Headline = byDayEnd + "nl-kanaalstad had declared no system with “Face recognition”, according to its log."
			s.searchCloses(noFaces, "sought")
		},
		"true a headline of words alone": func(s *scene) {
			s.lone().withSystems("A list").absent("gait_recognition", 0)
			s.Headline = byDayEnd + "the systems in the log of nl-kanaalstad had none of the words that were sought for “Gait recognition”. One may still use it, described in other words."
			s.searchCloses("absent_in_part|"+dayEnd+"|gait_recognition|dep/1 v1|uncoded=1", "uncoded", "sought")
		},
		"true a headline of a word in an observer's log": func(s *scene) {
			const begins = "This shows nothing about the observed bodies: nl-kanaalstad only copies what others published. " + byDayEnd + "no record in the log of nl-kanaalstad had exactly this word or phrase: "
			s.lone().scansFaces(1, "provenance", byOthers).unsaid("o'neil  &amp; co+")
			s.headed("en", begins+"“<code><bdi>o&#39;neil&nbsp;&amp;amp; co&#43;</bdi></code>”")
			s.Headline = begins + "“o'neil &amp; co+”"
			s.searchCloses("absent_word|"+dayEnd+"|o'neil  &amp; co+", "spelling|o'neil  &amp; co+", "observer")
		},
	})
	u.collect("last-word", cases{
		"true a headline of a withdrawal": func(s *scene) {
			s.lone().withdrawn().whole("records", 2, 1)
			s.Headline = "According to its log, nl-kanaalstad signed the record “com/1” (com/1 v1, com/1 v2). The last version named here withdraws it. The log has no later version." + asOfHead
			s.closes("last_word|com/1 v2", "as_of|"+headTime, "signed|com/1 v1|com/1 v2", "withdrawn|com/1 v2", "no_search", "alone", "declared", "page")
		},
		"true a headline of no commitments": func(s *scene) {
			s.lone().whole("commitments", 0)
			s.Headline = "Commitments in the log of nl-kanaalstad, withdrawn ones included: 0." + asOfHead
			s.closes("no_commitments", "as_of|"+headTime, signed, "no_search", mayChange, "alone", "declared", "page")
		},
	})
}
