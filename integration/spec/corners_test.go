package spec

import "strings"

// Each of these vectors decides a point on which two verifiers could differ, although both follow the checks.

// nested returns a number inside some levels of lists and objects.
func nested(levels int) any {
	var value any = 1
	for level := range levels {
		if level%2 == 0 {
			value = []any{value}
		} else {
			value = object{"a": value}
		}
	}
	return value
}

// inAPIForm returns the receipt of a lone log's only entry as the API has it.
func (s *scene) inAPIForm() string {
	return canonical(object{"receipt": object{
		"envelope": []byte(s.entries[0]), "body": []byte(s.bodies[0]), "checkpoint": []byte(note(origin, s.entries, s.log, s.seen)),
	}})
}

func apiFormWith(from, to string) func(*scene) {
	return func(s *scene) { s.lone().tamper = func(string) string { return replace(s.inAPIForm(), from, to) } }
}

// twoNextVersions encloses two versions that can both be taken. Only the witnesses of one have signed the receipt.
func twoNextVersions(isFirst bool) func(*scene) {
	return func(s *scene) {
		rival := rootFile(signedPart(s.next(s.keys, "fi-satama", "gr-limani", "no-havn", "se-hamn")), holders...)
		s.succeeded(nil)
		first, second := s.contents["keys"].(string), rival
		if !isFirst {
			first, second = second, first
		}
		s.contents["keys"], s.contents["dates"] = first, object{"roots": []string{second}}
	}
}

// afterVoidAnchor appends a void anchor of size 2, and then a true one of size 1.
func (s *scene) afterVoidAnchor(void string) {
	s.add(void).add(note(origin, s.entries[:1], s.log[:1], witnesses(day(2), witnessIDs...)))
	s.become("counts void other")
}

func (u *suite) collectCorners() {
	u.collect("keys", cases{
		"K1 no member publishers": func(s *scene) { delete(s.lone().trust, "publishers") },
	})
	u.collect("receipt", cases{
		"true the API's form":                                  func(s *scene) { s.lone().tamper = func(string) string { return s.inAPIForm() } },
		"true the API's answer to a repeat":                    apiFormWith(`{"receipt":{`, `{"repeat":true,"warnings":[{"rule":"V-01"}],"receipt":{`),
		"R1 the API's form with another member":                apiFormWith(`{"receipt":{`, `{"summary":"No cameras","receipt":{`),
		"R1 the API's form with another member in its receipt": apiFormWith(`{"receipt":{`, `{"receipt":{"repeat":true,`),
		"A7 a standing without publishers": func(s *scene) {
			delete(s.tell("by", ended).standing["entry"].(object), "publishers")
		},
		"true an unknown value of 32 levels": func(s *scene) {
			s.lone().say("not/2", withField("zeal", nested(32)), "schema", 999, "zone", nested(32))
		},
		"R9 an unknown value of 33 levels":  func(s *scene) { s.lone().tell("schema", 999, "zone", nested(33)) },
		"R15 an unknown value of 33 levels": func(s *scene) { s.lone().say("not/2", withField("zeal", nested(33)), "schema", 999) },
	})
	u.collect("dossier", cases{
		"R1 a receipt in the API's form": func(s *scene) { s.lone().receipts = []object{{"name": "0.json", "text": s.inAPIForm()}} },
	})
	u.collect("version", cases{
		"true the first of two next versions": twoNextVersions(true),
		"A5 the second of two next versions":  twoNextVersions(false),
	})
	u.collect("absence", cases{
		"true a word of 200 characters inside a longer one": func(s *scene) {
			word := strings.Repeat("k", 200)
			s.lone().withSystems("x" + word + "x").unsaid(word)
			s.titles["dep/1 v1"] = "x" + word[:99] + "…"
			s.searchCloses("absent_word|"+dayEnd+"|"+word, "spelling|"+word+"|dep/1 v1")
		},
		"N6 a word of 200 characters and a star of its own": func(s *scene) { s.lone().unsaid(strings.Repeat("k", 200) + "*") },
		"N10 another word beside an unknown member": func(s *scene) {
			body := named("Gezichtsvergelijking", "APP")
			body["zenses"] = true
			s.lone().say("dep/1", body, "schema", 999).unsaid("Gezichtsherkenning")
		},
	})
	u.collect("last-word", cases{
		"true by a later version": func(s *scene) {
			s.succeeded(nil)
			s.tell().whole("records", 0, 1)
		},
		"P4 receipts that need different versions": func(s *scene) {
			s.tell().show(0).succeeded(nil)
			s.whole("records", 1)
		},
		"true a time by a later version than the first receipt's": func(s *scene) {
			s.tell().succeeded(nil)
			successors := witnesses(day(11), successorIDs[:3]...)
			s.seen, s.registrySeen = append(witnesses(day(10), witnessIDs[:3]...), successors...), append(witnesses(day(11), witnessIDs[:3]...), successors...)
			s.show(0).seen, s.registrySeen = successors, successors
			s.whole("records", 1)
			const both = "|not/1 v1|not/2 v1"
			s.closes("last_word"+both, "as_of|"+stamp(day(11)), "signed"+both, "witnessed|"+stamp(day(11)), "no_search", "declared", "page")
		},
	})
	u.collect("log", cases{
		"C10 a larger anchor with another root is earlier": func(s *scene) {
			s.allied().afterVoidAnchor(note(origin, []string{"a", "b"}, s.log[:1], s.seen))
		},
		"C10 a larger anchor of another origin is not earlier": func(s *scene) {
			s.allied().afterVoidAnchor(note(formerOrigin, s.entries, s.log[:1], s.seen))
			s.timed(2, 0)
		},
	})
}
