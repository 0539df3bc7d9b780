package spec

import (
	"cmp"
	"crypto/ed25519"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// next returns the draft that follows a version, with these witnesses if there are any.
func (s *scene) next(file string, ids ...string) root.Draft {
	d := alliancetest.NextDraft(must(root.Parse([]byte(file))))
	if ids != nil {
		alliancetest.SetWitnesses(&d, s.cities(ids...)...)
	}
	return d
}

// succeeded encloses a second version, whose new witnesses sign the receipt.
func (s *scene) succeeded(edit func(*root.Draft), signers ...string) {
	d := s.next(s.keys, successorIDs...)
	s.witnessedBy(successorIDs[:3]...)
	if edit != nil {
		edit(&d)
	}
	if signers == nil {
		signers = holders
	}
	s.contents["keys"] = rootFile(signedPart(d), signers...)
}

func newHolders(d *root.Draft) {
	d.Keys, d.Threshold = []ed25519.PublicKey{public("new 1"), public("new 2")}, 2
}

func (s *scene) moveRegistry(d *root.Draft, key string) {
	s.registryOrigin = "new.example/registry/log"
	keys := logKeys(s.registryOrigin, key)
	s.registry, d.Terms.Registry.Origin, d.Terms.Registry.VKeys = keys[:1], s.registryOrigin, vkeys(keys...)
}

func (s *scene) movedWith(key string) {
	d := s.next(s.keys)
	s.moveRegistry(&d, key)
	s.contents["keys"] = rootFile(signedPart(d), holders...)
}

var versionCases = cases{
	"true new witnesses":    func(s *scene) { s.succeeded(nil) },
	"true new holders":      func(s *scene) { s.succeeded(newHolders, append(holders, "new 1", "new 2")...) },
	"true a moved registry": func(s *scene) { s.movedWith("a new registry") },
	"true two versions on": func(s *scene) {
		second := rootFile(signedPart(s.next(s.keys)), holders...)
		s.succeeded(func(d *root.Draft) { *d = s.next(second, successorIDs...) })
		s.contents["dates"] = object{"roots": []string{second}}
	},
	"A5 an earlier version than the reader's": func(s *scene) {
		s.contents["keys"], s.keys = s.keys, rootFile(signedPart(s.next(s.keys, successorIDs...)), holders...)
	},
	"V1 after another version":     func(s *scene) { s.succeeded(func(d *root.Draft) { d.Terms.Previous = sum("another") }) },
	"V1 a gap in the numbers":      func(s *scene) { s.succeeded(func(d *root.Draft) { d.Version, d.Terms.WitnessesSince = 3, 3 }) },
	"V1 another alliance":          func(s *scene) { s.succeeded(func(d *root.Draft) { d.Terms.Alliance = "other.example/registry/log" }) },
	"V2 too few old holders":       func(s *scene) { s.succeeded(newHolders, "root 1", "root 2", "new 1", "new 2") },
	"V3 too few new holders":       func(s *scene) { s.succeeded(newHolders, append(holders, "new 1")...) },
	"V4 a stranger's signature":    func(s *scene) { s.succeeded(nil, append(holders, "stranger")...) },
	"V5 an alliance after a pilot": func(s *scene) { s.inPilot(); s.succeeded(nil) },
	"V6 new witnesses in silence":  func(s *scene) { s.succeeded(func(d *root.Draft) { d.Terms.WitnessesSince = 1 }) },
	"V7 a move with the old keys":  func(s *scene) { s.movedWith(s.registry[0].key) },
	"V7 a move with new witnesses": func(s *scene) { s.succeeded(func(d *root.Draft) { s.moveRegistry(d, "a new registry") }) },
	"V8 a former witness's key as a root key": func(s *scene) {
		s.succeeded(func(d *root.Draft) { d.Keys = append(d.Keys, public("fr-quai witness")) })
	},
	"V9 four of seven witnesses stay": func(s *scene) {
		s.keys = rootFile(signedPart(s.draft(slices.Concat(witnessIDs[:3], successorIDs)...)), holders...)
		s.succeeded(nil)
	},
	"V9 a witness comes back with its key": func(s *scene) {
		second := rootFile(signedPart(s.next(s.keys, "fi-satama", "gr-limani", "no-havn", "se-hamn")), holders...)
		s.succeeded(func(d *root.Draft) { *d = s.next(second, slices.Concat(successorIDs[:3], witnessIDs[:1])...) })
		s.contents["dates"] = object{"roots": []string{second}}
	},
}

// dated gives the receipt of entry 0 a proof under the last entry, which is an anchor.
func (s *scene) dated(index int) *scene {
	last := len(s.entries) - 1
	s.show(0).receipts[0]["date"] = proofFile(s.entries[:last], index, s.entries[last])
	return s
}

// handedOver has former witnesses date entry 0 on the 2nd, and some others confirm their anchor on a day.
func (s *scene) handedOver(on int, by []string) {
	d, first := s.next(s.keys, successorIDs...), s.keys
	d.Expires = day(5)
	s.keys = rootFile(signedPart(d), holders...)
	s.witnessedBy(successorIDs...)
	s.anchor(2, 2, 2).dated(0)
	confirmed := proofFile(s.entries, 1, note(origin, s.entries, s.log[:1], witnesses(day(on), by...)))
	s.contents["dates"] = object{"roots": []string{first}, "proofs": object{b64(leaf(s.entries[1])): []string{confirmed}}}
}

var dateCases = cases{
	"true the median of three":                 func(s *scene) { s.anchor(4, 2, 3).dated(0).Date = stamp(day(3)) },
	"true the upper median of four":            func(s *scene) { s.anchor(2, 5, 4, 3).dated(0).Date = stamp(day(4)) },
	"true former witnesses who were confirmed": func(s *scene) { s.handedOver(5, successorIDs); s.Date = stamp(day(2)) },
	"true the earlier of two proofs": func(s *scene) {
		s.anchor(2, 2, 2).anchor(3, 3, 3).dated(0).Date = stamp(day(2))
		s.contents["dates"] = object{"proofs": object{b64(leaf(s.entries[0])): []string{proofFile(s.entries[:1], 0, s.entries[1])}}}
	},
	"D1 a pilot": func(s *scene) {
		s.inPilot()
		s.add(note(origin, s.entries, s.log[:1], witnesses(day(2), "xx-secretariat"))).dated(0)
	},
	"D2 the same bytes at another index": func(s *scene) { s.add(s.entries[0]).anchor(2, 2, 2).dated(1) },
	"D3 a stranger's log key": func(s *scene) {
		s.add(note(origin, s.entries, logKeys(origin, "stranger")[:1], witnesses(day(2), witnessIDs...))).dated(0)
	},
	"D4 two witnesses": func(s *scene) { s.anchor(2, 2).dated(0) },
	"D4 a first version that is not the named one": func(s *scene) {
		s.handedOver(5, successorIDs)
		s.contents["dates"].(object)["roots"] = []string{rootFile(replace(signedPart(s.draft(witnessIDs...)), "the tests", "others"), holders...)}
	},
	"D5 a head without the entry": func(s *scene) {
		s.add(note(origin, []string{"another"}, s.log[:1], witnesses(day(2), witnessIDs...))).dated(0)
	},
	"D6 former witnesses who confirm themselves": func(s *scene) { s.handedOver(5, witnessIDs) },
	"D7 confirmed after the expiry":              func(s *scene) { s.handedOver(6, successorIDs); s.Date = stamp(day(6)) },
}

var dossierCases = cases{
	"true two receipts":                 func(s *scene) { s.lone().show(0).tell().show(1) },
	"true only the last contents count": func(s *scene) { s.lone().swap("<title>", contentsStart+"{}</script><title>") },
	"P1 no receipt":                     func(s *scene) { s.lone().receipts = []object{} },
	"P1 no contents":                    func(s *scene) { s.lone().swap("proof-file", "other") },
	"P2 a forged receipt after an erased one": func(s *scene) {
		delete(s.lone().bodies, 0)
		s.tell("by", officer+"!forged").show(0, 1).Verdict = "false"
	},
	"P2 true only by the enclosed keys": func(s *scene) {
		s.lone().tell("by", "thief").show(1).Verdict = "false"
		s.contents["keys"] = replace(indented(s.trust), b64(public(officer)), b64(public("thief")))
	},
	"P3 two entries at one index": func(s *scene) { s.lone().show(0).entries = nil; s.tell().tell().show(0) },
	"P3 two roots at one size":    func(s *scene) { s.lone().tell().show(0).entries = s.entries[:1]; s.tell("by", ended).show(1) },
}

// absent asks about the 5th, with the first n entries, or with all if n is 0.
func (s *scene) absent(term string, n int) object {
	n = cmp.Or(n, len(s.entries))
	var path [][32]byte
	for _, hash := range must(treeOf(s.entries...).ConsistencyProof(uint64(n), uint64(len(s.entries)))) {
		path = append(path, [32]byte(hash))
	}
	p := object{"term": term, "day": "2026-12-05", "entries": asBytes(s.entries[:n]), "bodies": s.allBodies(), "consistency": path}
	s.contents[map[bool]string{true: "word_"}[term == ""]+"absence"] = p
	return p
}

func (s *scene) unsaid(word string) object {
	p := s.absent("", 0)
	p["word"], p["rules"] = word, 2
	return p
}

const faces = "FaceRecognition"

func (s *scene) scansFaces(on int, changes ...any) *scene {
	return s.say("dep/1", system("capabilities", "DPV_AI", faces), append(changes, "declared_at", stamp(day(on)))...)
}

func (s *scene) erased() *scene { delete(s.bodies, len(s.entries)-1); return s }

var absenceCases = cases{
	"true another technology": func(s *scene) { s.scansFaces(1).absent("Licence plates", 0) },
	"true only a broader technology": func(s *scene) {
		s.lone().say("dep/1", system("capabilities", "DPV_AI", "BiometricCapability")).absent(faces, 0)
	},
	"true only named in a text":            func(s *scene) { s.lone().say("not/2", notice("Face recognition")).absent(faces, 0) },
	"true a copy of another's system":      func(s *scene) { s.lone().scansFaces(1, "provenance", "IMPORTED_BY_OTHERS").absent(faces, 0) },
	"true an erased notice":                func(s *scene) { s.lone().tell().erased().absent(faces, 0) },
	"true a list of complaints":            func(s *scene) { s.lone().add(complaints).absent(faces, 0) },
	"true cut at a closing anchor":         func(s *scene) { s.tell().anchor(6, 6, 6).scansFaces(7).tell().absent(faces, 3) },
	"true declared after a closing anchor": func(s *scene) { s.anchor(6, 6, 6).scansFaces(7).absent(faces, 0) },
	"true declared later in a lone log":    func(s *scene) { s.lone().scansFaces(6).absent(faces, 0) },
	"true a head of that very day":         func(s *scene) { s.absent(faces, 0)["day"] = "2026-12-10" },
	"true a pilot":                         func(s *scene) { s.inPilot(); s.absent(faces, 0) },
	"true by a later version":              func(s *scene) { s.succeeded(nil); s.absent(faces, 0) },

	"P2 a head that is not final": func(s *scene) { s.seen, s.Verdict = s.seen[:2], "could not tell"; s.absent(faces, 0) },
	"P2 a forged head":            func(s *scene) { s.log[0].key += "!forged"; s.Verdict = "false"; s.absent(faces, 0) },
	"N1 no such day":              func(s *scene) { s.lone().absent(faces, 0)["day"] = "2026-11-31" },
	"N1 a year before 1000":       func(s *scene) { s.lone().absent(faces, 0)["day"] = "0001-01-01" },
	"N1 a name in capitals": func(s *scene) {
		p := s.lone().absent(faces, 0)
		p["DAY"] = p["day"]
		delete(p, "day")
	},
	"N1 rules as a text":                      func(s *scene) { s.lone().unsaid("zeppelin")["rules"] = "2" },
	"N2 a system is replaced":                 func(s *scene) { s.lone().scansFaces(1).absent(faces, 0)["entries"].([][]byte)[1] = []byte(complaints) },
	"N2 a wrong hash":                         func(s *scene) { s.anchor(6, 6, 6).tell().absent(faces, 2)["consistency"].([][32]byte)[0][0]++ },
	"N3 cut at an anchor of two witnesses":    func(s *scene) { s.anchor(6, 6).scansFaces(1).absent(faces, 2) },
	"N3 cut where only the median is later":   func(s *scene) { s.anchor(5, 6, 6).scansFaces(1).absent(faces, 2) },
	"N3 cut at an anchor later than the head": func(s *scene) { s.anchor(11, 11, 11).scansFaces(1).absent(faces, 2)["day"] = "2026-12-10" },
	"N4 cut before a system":                  func(s *scene) { s.scansFaces(1).absent(faces, 1) },
	"N4 cut at an anchor of the day":          func(s *scene) { s.anchor(5, 5, 5).scansFaces(5).absent(faces, 2) },
	"N4 a lone log that is cut":               func(s *scene) { s.lone().anchor(6, 6, 6).tell().absent(faces, 2) },
	"N5 newer rules":                          func(s *scene) { s.lone().unsaid("zeppelin")["rules"] = 3 },
	"N6 no technology":                        func(s *scene) { s.lone().absent("zeppelin", 0) },
	"N7 declared":                             func(s *scene) { s.scansFaces(5).absent("face recognition", 0) },
	"N7 declared in the day's last second": func(s *scene) {
		s.lone().say("dep/1", system("capabilities", "LOCAL", "licence_plate_recognition"), "declared_at", "2026-12-05T23:59:59Z").absent("ANPR", 0)
	},
	"N7 a narrower technology": func(s *scene) { s.lone().scansFaces(1).absent("BiometricCapability", 0) },
	"N7 a device that implies it": func(s *scene) {
		s.lone().say("dep/1", system("tech", "DTPR_DEVICE_TECH", "identifiable_wifi_sensor")).absent("wifi_tracking", 0)
	},
	"N7 a void statement":       func(s *scene) { s.lone().scansFaces(1, "by", "stranger").absent(faces, 0) },
	"N7 postdated but anchored": func(s *scene) { s.scansFaces(9).anchor(5, 5, 6).absent(faces, 0) },
	"N7 found by rules 1":       func(s *scene) { delete(s.lone().say("not/2", notice("A Scan-Auto.")).unsaid("scan auto"), "rules") },
	"N7 across two pieces of a cell": func(s *scene) {
		body := notice("A report.")
		body["words"] = []object{{"head": "Maker", "meaning": "text", "value": "The Zepp"}, {"head": "Maker", "meaning": "text", "value": "elin works"}}
		s.lone().say("not/2", body, "schema", 5).unsaid("zeppelin")
	},
	"N7 a word in a code":               func(s *scene) { s.lone().scansFaces(1, "provenance", "IMPORTED_BY_OTHERS").unsaid("face recognition") },
	"N8 found only by rules 2":          func(s *scene) { delete(s.lone().say("not/2", notice("Free Wi-Fi.")).unsaid("wifi"), "rules") },
	"N9 later only by the city's word":  func(s *scene) { s.scansFaces(6).anchor(6, 6, 6).absent(faces, 0) },
	"N10 a system's body is left out":   func(s *scene) { s.lone().scansFaces(1).erased().absent(faces, 0) },
	"N10 a body in doubt is left out":   func(s *scene) { s.scansFaces(6).erased().absent(faces, 0) },
	"N10 an erased notice hides a word": func(s *scene) { s.lone().tell().erased().unsaid("zeppelin") },
	"N10 an entry that can't be read":   func(s *scene) { s.lone().add("junk").absent(faces, 0) },
	"N10 an unknown field": func(s *scene) {
		s.lone().say("dep/1", system("zenses", "DPV_AI", faces), "schema", 999).absent(faces, 0)
	},
	"N11 a head from before the day":              func(s *scene) { s.lone().absent(faces, 0)["day"] = "2026-12-11" },
	"N11 one of the quorum signed before the day": func(s *scene) { s.seen[0].at = day(4); s.absent(faces, 0) },

	"N12 named in Dutch":            func(s *scene) { s.lone().say("dep/1", named("Gezichtsherkenning", "APP")).absent(faces, 0) },
	"N12 named beside another code": func(s *scene) { s.lone().say("dep/1", named("Face recognition", "APP", "radar")).absent(faces, 0) },
	"N12 named by a pair":           func(s *scene) { s.lone().say("dep/1", named("Het vergelijkt uw gezicht", "APP")).absent(faces, 0) },
	"N12 named by a narrower word": func(s *scene) {
		s.lone().say("dep/1", named("顔認証ゲート", "APP")).absent("BiometricIdentification", 0)
	},
	"N12 named in a cell": func(s *scene) {
		body := named("A list", "OTHER")
		body["words"] = []object{{"head": "Type", "meaning": "text", "value": "ANPR"}}
		s.lone().say("dep/1", body, "schema", 5, "provenance", "IMPORTED_BY_CITY").absent("licence plates", 0)
	},
	"N12 named in a statement in doubt":   func(s *scene) { s.say("dep/1", named("CCTV", "APP"), "declared_at", stamp(day(6))).absent("cctv", 0) },
	"N12 a type without codes":            func(s *scene) { s.lone().say("dep/1", named("The quay", "CAMERA_SYSTEM")).absent("cctv", 0) },
	"N12 a type with only the code other": func(s *scene) { s.lone().say("dep/1", named("The quay", "CAMERA_SYSTEM", "other")).absent("cctv", 0) },
	"N12 a type with only a capability": func(s *scene) {
		body := named("The quay", "CAMERA_SYSTEM")
		body["deployment"].(object)["capabilities"] = []object{{"scheme": "SCHEME_LOCAL", "code": "crowd_counting"}}
		s.lone().say("dep/1", body).absent("cctv", 0)
	},
	"N12 a narrower code":     func(s *scene) { s.lone().say("dep/1", named("Bins", "APP", "identifiable_rfid")).absent("rfid", 0) },
	"N12 an overlapping code": func(s *scene) { s.lone().say("dep/1", named("The quay", "APP", "image")).absent("cctv", 0) },
	"true one side of a pair": func(s *scene) {
		s.lone().say("dep/1", named("Het vergelijkt adressen", "APP", "radar")).absent(faces, 0)
	},
}

// named returns a system with a name, a type, and some codes of devices.
func named(name, systemType string, devices ...string) object {
	record := object{"name": text(name), "type": "DEPLOYMENT_TYPE_" + systemType}
	var tech []object
	for _, code := range devices {
		tech = append(tech, object{"scheme": "SCHEME_DTPR_DEVICE_TECH", "code": code})
		record["tech"] = tech
	}
	return object{"deployment": record}
}

func wordCases() cases {
	all := cases{}
	for name, c := range map[string][2]string{
		"true a word inside another":            {"drone", "Two hydrones and some drones."},
		"true two words for one":                {"atone", "We meet at one."},
		"true a name of a field":                {"notice", "A report."},
		"true a value of an enum":               {"forthcoming", "A report."},
		"true a language's tag":                 {"en", "A report."},
		"true letters that are no umlaut":       {"bok", "Het boek."},
		"true Japanese with Latin letters":      {"AIカメラ", "A report."},
		"true Korean":                           {"안면 인식", "A report."},
		"true Cyrillic":                         {"Яндекс Go", "A report."},
		"true a digit and a letter":             {"5G", "A report."},
		"N13 one Cyrillic letter":               {"K\u0435strel", "Made by Kestrel."},
		"true a unit":                           {"\u03bcg", "A report."},
		"N12 a comma after the word":            {"Kestrel,", "Made by Kestrel."},
		"N13 a Cyrillic letter between joiners": {"K\u200d\u0435\u200dstrel", "Made by Kestrel."},
		"N13 one Armenian letter":               {"Pl\u0585ver", "Made by Plover."},
		"N13 one Greek letter":                  {"\u039aestrel", "Made by Kestrel."},
		"N13 a letter that nobody sees":         {"Kestrel\u1160", "Made by Kestrel."},
		"N6 a hidden character":                 {"dro\u202ene", "A report."},
		"N6 a star in the middle":               {"dr*ne", "A report."},
		"N6 one letter":                         {"x", "A report."},
		"N7 case and accents":                   {"CAMERA", "Une caméra."},
		"N7 an open end":                        {"drone*", "Some drones."},
		"N7 an open start":                      {"*camera", "Een scancamera."},
		"N7 a hyphen":                           {"wifi", "Free Wi-Fi."},
		"N7 initials":                           {"IBM", "Made by I.B.M. here."},
		"N7 an umlaut spelled out":              {"Mueller", "Müller AG"},
		"N7 a sharp s":                          {"Straße", "An der STRASSE."},
		"N7 a trade mark":                       {"Acme", "Acme™ cameras"},
		"N7 a number apart":                     {"ISO27001", "ISO 27001"},
		"N7 a middle dot":                       {"ナンバープレート", "ナンバー・プレート"},
		"N7 a repeated kana":                    {"イスヾ", "いすゞ"},
		"N7 an accent for an apostrophe":        {"ONeil", "O´Neil"},
		"N7 the Arabic article":                 {"كاميرا", "الكاميرا"},
		"N7 a Persian keyboard":                 {"کامیرا", "كاميرا"},
		"N7 a script without spaces":            {"かめら", "防犯カメラを設置"},
	} {
		all[name] = func(s *scene) { s.lone().say("not/2", notice(c[1])).unsaid(c[0]) }
	}
	return all
}

func (s *scene) whole(about string, shown ...int) object {
	s.show(shown...).contents["whole"] = object{"about": about, "entries": asBytes(s.entries)}
	return s.contents["whole"].(object)
}

func (s *scene) amended() *scene {
	return s.say("not/1", notice("It is shut."), s.after(0, 2, "AMEND")...)
}

func (s *scene) pledge(subject string, changes ...any) *scene {
	return s.say(subject, object{"commitment": object{"text": text(subject)}}, changes...)
}

var lastWordCases = cases{
	"true the last revision": func(s *scene) { s.amended().anchor(2, 2, 2).tell().whole("records", 1) },
	"true all commitments":   func(s *scene) { s.lone().pledge("com/1").pledge("com/2").amended().whole("commitments", 0, 1, 2) },
	"true an erased commitment": func(s *scene) {
		s.lone().pledge("com/1")
		s.say("not/2", s.erasureOf(1)).whole("commitments", 2)
	},
	"L1 about something else":          func(s *scene) { s.lone().whole("systems", 0) },
	"L2 the last entry is cut":         func(s *scene) { s.lone().amended().whole("records", 0)["entries"] = asBytes(s.entries[:1]) },
	"L2 the last entry is replaced":    func(s *scene) { s.lone().amended().whole("records", 0)["entries"].([][]byte)[1] = []byte(complaints) },
	"L3 a receipt from after the head": func(s *scene) { s.lone().whole("records", 0); s.tell().show(1) },
	"L4 a later revision":              func(s *scene) { s.lone().amended().whole("records", 0) },
	"L4 another commitment":            func(s *scene) { s.lone().pledge("com/1").pledge("com/2").whole("commitments", 2) },
	"L4 a system's data use": func(s *scene) {
		s.lone().say("use/1", object{"data_use": object{"name": text("Video")}}).say("dep/1", object{"deployment": object{"data_uses": []string{"use/1"}}}).whole("records", 2)
	},
	"L5 an admitted revision":        func(s *scene) { s.lone().amended().whole("records", 0)["admitted"] = []int{1} },
	"L5 an entry that can't be read": func(s *scene) { s.lone().add("{junk").whole("records", 0) },

	"true a repeat of the newest revision":     func(s *scene) { s.lone().withdrawn().repeat(2).whole("records", 3) },
	"true a repeat before the newest revision": func(s *scene) { s.lone().repeat(0).amended().whole("records", 2) },
	"L6 a repeat after a withdrawal":           func(s *scene) { s.lone().withdrawn().repeat(1).whole("commitments", 3) },
	"L6 a repeat with other signatures":        func(s *scene) { s.lone().withdrawn().pledge("com/1", "by", "newcomer").whole("records", 3) },
	"L6 a second revision 2":                   func(s *scene) { s.lone().withdrawn().pledge("com/1", s.after(1, 2, "AMEND")...).whole("records", 3) },
	"L6 an amendment of a withdrawal":          func(s *scene) { s.lone().withdrawn().pledge("com/1", s.after(2, 3, "AMEND")...).whole("records", 3) },
	"L7 a data use of the second receipt": func(s *scene) {
		s.lone().say("use/1", object{"data_use": object{"name": text("Video")}}).say("dep/1", object{"deployment": object{"data_uses": []string{"use/1"}}}).whole("records", 0, 2)
	},
}

func (s *scene) repeat(index int) *scene {
	s.bodies[len(s.entries)] = s.bodies[index]
	return s.add(s.entries[index])
}

// withdrawn appends a pledge and its withdrawal.
func (s *scene) withdrawn() *scene {
	s.pledge("com/1")
	return s.pledge("com/1", s.after(len(s.entries)-1, 2, "WITHDRAW")...)
}
