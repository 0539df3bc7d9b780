package spec

// These vectors are of a headline's sentences about other records.

const (
	cameraLine  = "The log of nl-kanaalstad holds the signed record “Gate camera” (dep/1 v1)."
	videoChange = " This file also proves a change to “Gate video” (use/1 v2). Time kept: removed “Duration: 7 days, When: for a fixed time”, added “Duration: 28 days, When: for a fixed time” (use/1 v2)."
)

func video(kept string) object {
	return object{"data_use": object{"name": text("Gate video"), "retention": []object{{"mode": "RETENTION_MODE_FIXED", "duration": kept}}}}
}

// changedCamera appends a data use, its camera, and an amendment of the data use, as the entries 1 to 3.
func (s *scene) changedCamera() *scene {
	s.say("use/1", video("P7D"))
	s.say("dep/1", object{"deployment": object{"name": text("Gate camera"), "data_uses": []string{"use/1"}}})
	return s.say("use/1", video("P28D"), s.after(1, 2, "AMEND")...)
}

func (u *suite) collectOtherRecords() {
	u.collect("dossier", cases{
		"true a headline of another record": func(s *scene) {
			s.lone().changedCamera().show(2, 1, 3)
			s.Headline = cameraLine + videoChange
			const records = "|use/1 v1|dep/1 v1|use/1 v2"
			s.closes("signed"+records, "no_search", "later"+records, "alone", "declared", "page")
		},
		"true a headline of other records by their newest receipts": func(s *scene) {
			s.log = s.log[:1]
			s.lone().changedCamera().withdrawn().pledge("com/1", s.after(5, 3, "REINSTATE")...)
			s.say("not/1", object{"notice": object{"due_on": "2027-06-01"}}, s.after(0, 2, "AMEND")...)
			s.say("use/1", video("P28D"), s.after(3, 3, "WITHDRAW")...).show(2, 8, 7, 7, 6, 5, 3)
			s.Headline = cameraLine + " This file also proves a change to “com/1” (com/1 v3), not/1 v2. This file also proves the withdrawal of “Gate video” (use/1 v3)."
			const records = "|dep/1 v1|use/1 v2|com/1 v2|com/1 v3|not/1 v2|use/1 v3"
			s.closes("signed"+records, "withdrawn|com/1 v2|use/1 v3", "no_search", "later"+records, "alone", "declared", "page")
		},
		"true a headline of two cities": twoCities,
	})
	u.collect("last-word", cases{
		"true a headline of a changed data use": func(s *scene) {
			s.lone().changedCamera().whole("records", 2, 1, 3)
			s.Headline = cameraLine + " The log has no later version." + asOfHead + videoChange
			s.closes("last_word|dep/1 v1|use/1 v2", "as_of|"+headTime, "signed|use/1 v1|dep/1 v1|use/1 v2", "no_search", "alone", "declared", "page")
		},
	})
}

// twoCities adds an amendment from a second city, which has left and whose log has forked. None of that is the first city's.
func twoCities(s *scene) {
	const id, itsOrigin = "jp-minato", "minato.example/log"
	other := s.newScene()
	other.entries, other.origin, other.log = nil, itsOrigin, logKeys(itsOrigin, id+" log")
	other.standing = parse(string(s.alliance.Roster.Prove(id).Standing))
	other.standing["left"], other.standing["doubts"] = true, []object{{"proof": sum("a fork"), "vkey": vkeys(other.log...)[0]}}
	its := []any{"city", id, "log", itsOrigin, "by", id + " officer-1"}
	other.say("not/2", notice("The quay is open."), its...)
	other.say("not/2", notice("The quay is shut."), other.after(0, 2, "AMEND", its...)...).show(1)
	s.show(0).receipts = append(s.receipts, other.receipts...)
	s.titles["not/2 v2"] = other.titles["not/2 v2"]
	s.Headline = "The log of City of kanaalstad (nl-kanaalstad) holds the signed record “The register is open.” (not/1 v1)."
	const ofIt = `|city="` + id + `"`
	s.closes("signed|not/2 v2"+ofIt, signed, seen, "no_search", "later|not/2 v2"+ofIt, mayChange, "doubt"+ofIt, "left"+ofIt, "declared", "page")
}
