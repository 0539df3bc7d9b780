package spec

import (
	"regexp"
	"time"
)

// neutral is a public key of small order.
var neutral = append([]byte{1}, make([]byte, 31)...)

func (s *scene) rootWith(from, to string) {
	s.keys = rootFile(replace(signedPart(s.draft(witnessIDs...)), from, to), holders...)
}

func (s *scene) signedBy(names ...string) {
	s.keys = rootFile(signedPart(s.draft(witnessIDs...)), names...)
}

var keyCases = cases{
	"K1 a witness in two groups": func(s *scene) {
		policy := s.withPolicy(0).trust["witness_policy"].([]string)
		s.trust["witness_policy"] = append(policy[:3], "group west 1 a b", "group east 1 a c", "group both 2 west east", "quorum both")
	},
	"K1 an unknown member":                func(s *scene) { s.lone().trust["quorum"] = 2 },
	"K1 a publisher's key of small order": func(s *scene) { s.lone().trust["publishers"].([]object)[1]["key"] = neutral },
	"K1 a publisher twice":                func(s *scene) { s.lone().trust["publishers"].([]object)[1]["key"] = public(officer) },
	"K1 the log's key as a publisher":     func(s *scene) { s.lone().trust["publishers"].([]object)[1]["key"] = public(city + " log") },
	"K1 the log as its own earlier one":   func(s *scene) { s.lone().trust["earlier"] = []object{{"origin": s.origin, "size": 1}} },
	"K2 a quorum of half the witnesses":   func(s *scene) { s.rootWith(`"quorum":3`, `"quorum":2`) },
	"K2 a threshold of one":               func(s *scene) { s.rootWith(`"threshold":3`, `"threshold":1`) },
	"K2 two witnesses of one operator":    func(s *scene) { s.rootWith(`"operator":"pt-farol"`, `"operator":"fr-quai"`) },
	"K2 two witnesses with one key": func(s *scene) {
		both := witnesses(day(10), "fr-quai", "pt-farol")
		s.rootWith(vkeys(both[1])[0], vkeys(line{name: both[1].name, key: both[0].key, kind: 4})[0])
	},
	"K2 a root key as a witness": func(s *scene) {
		last := witnesses(day(10), "pt-farol")[0]
		s.rootWith(vkeys(last)[0], vkeys(line{name: last.name, key: "root 5", kind: 4})[0])
	},
	"K3 too few holders":        func(s *scene) { s.signedBy("root 1", "root 2") },
	"K3 a forged signature":     func(s *scene) { s.signedBy("root 1", "root 2", "root 3!forged") },
	"K3 a stranger's signature": func(s *scene) { s.signedBy("root 1", "root 2", "stranger") },
}

func withField(name string, value any) object {
	body := notice("A report will follow.")
	body["notice"].(object)[name] = value
	return body
}

func (s *scene) goesOn() *scene {
	if s.trust != nil {
		s.trust["earlier"] = []object{{"origin": formerOrigin, "size": 2}}
	} else {
		s.standing["earlier"] = []object{{"origin": formerOrigin, "size": "2", "root": sum("a root")}}
	}
	return s
}

var receiptCases = cases{
	"true a lone log":                       func(s *scene) { s.lone().tell().tell() },
	"true a log of one entry":               func(s *scene) { s.lone() },
	"true two signers":                      func(s *scene) { s.lone().tell("by", officer+","+ended) },
	"true a key's first index":              func(s *scene) { s.lone().tell().tell("by", "newcomer") },
	"true a stranger's damaged line":        func(s *scene) { s.lone().seen = []line{{"other.example/witness", "stranger!forged", 4, day(10)}} },
	"true a policy that is met":             func(s *scene) { s.withPolicy(0, 1) },
	"true a witness with ML-DSA":            func(s *scene) { s.withPolicy(0, 2).MLDSA = true },
	"true an entry of an earlier log":       func(s *scene) { s.lone().goesOn().tell("log", formerOrigin) },
	"true any city where none is trusted":   func(s *scene) { delete(s.lone().tell("city", "nl-other").trust, "city") },
	"true escapes and other scripts":        func(s *scene) { s.lone().say("not/2", notice("\"é\" \\ <監視>\n\t\x01 😀")) },
	"true unknown fields of a later schema": func(s *scene) { s.lone().say("not/2", withField("zeal", 7), "schema", 999, "zone", "x") },

	"R1 a member of a later version": func(s *scene) { s.lone().swap(`"tlog_proof":`, "\"seal\":1,\n\"tlog_proof\":") },
	"R2 reformatted":                 func(s *scene) { s.lone().swap(",\n\"body\":", ", \"body\":") },
	"R2 a proof with extra data":     func(s *scene) { s.lone().swap(`@v1\n`, `@v1\nextra c2FsdA==\n`) },
	"R2 one signer twice":            func(s *scene) { s.lone().tell("by", officer+","+officer) },
	"R2 no signer": func(s *scene) {
		s.lone().entries[0] = regexp.MustCompile(`\[.*\]`).ReplaceAllString(s.entries[0], "[]")
	},
	"R3 an unknown member":         func(s *scene) { s.lone().tell("zone", "x") },
	"R3 a subject of another kind": func(s *scene) { s.lone().tell("subject", "dep/1") },
	"R4 another log": func(s *scene) {
		s.lone().tell("log", formerOrigin)
		s.origin, s.log = formerOrigin, logKeys(formerOrigin, "another log")
	},
	"R5 our keys under another origin":        func(s *scene) { s.lone().origin = formerOrigin },
	"R5 a forged Ed25519 line":                func(s *scene) { s.lone().log[0].key += "!forged" },
	"R5 a forged ML-DSA line":                 func(s *scene) { s.lone().log[1].key += "!forged"; s.MLDSA = true },
	"R5 no Ed25519 line":                      func(s *scene) { s.log = s.lone().log[1:] },
	"R5 no ML-DSA line":                       func(s *scene) { s.log = s.lone().log[:1] },
	"R5 an ML-DSA line of time 0":             func(s *scene) { s.lone().log[1].at = time.Unix(0, 0) },
	"R5 one line twice":                       func(s *scene) { s.lone().seen = s.log[:1] },
	"R6 another index":                        func(s *scene) { s.lone().tell().swap("index 1", "index 0") },
	"R6 an index beyond the tree":             func(s *scene) { s.lone().swap("index 0", "index 1") },
	"R6 another path":                         func(s *scene) { s.lone().tell().swap(b64(leaf(s.entries[0])), b64(sum("another"))) },
	"R7 a stranger":                           func(s *scene) { s.lone().tell("by", "stranger") },
	"R7 a stranger beside an officer":         func(s *scene) { s.lone().tell("by", officer+",stranger") },
	"R7 a key at its end":                     func(s *scene) { s.lone().tell().tell("by", ended) },
	"R7 a key before its beginning":           func(s *scene) { s.lone().tell("by", "newcomer") },
	"R8 a forged signature":                   func(s *scene) { s.lone().tell("by", officer+"!forged") },
	"R8 one of two is forged":                 func(s *scene) { s.lone().tell("by", officer+","+ended+"!forged") },
	"R8 the other of two is forged":           func(s *scene) { s.lone().tell("by", officer+"!forged,"+ended) },
	"R8 a point R of small order":             func(s *scene) { s.lone().tell("by", officer+"!small") },
	"R8 an S above the order":                 func(s *scene) { s.lone().tell("by", officer+"!large") },
	"R9 another type":                         func(s *scene) { s.lone().tell("type", "application/vnd.cityproof.statement.v2+json") },
	"R9 a new operation":                      func(s *scene) { s.lone().tell("schema", 999, "operation", "MERGE") },
	"R9 a later payload with a fraction":      func(s *scene) { s.lone().tell("schema", 999, "weight", 1.5) },
	"R10 made for another log":                func(s *scene) { s.lone().tell("log", formerOrigin) },
	"R10 beyond the earlier log's end":        func(s *scene) { s.lone().goesOn().tell().tell("log", formerOrigin) },
	"R11 another city":                        func(s *scene) { s.lone().tell("city", "nl-other") },
	"R12 an erased body":                      func(s *scene) { delete(s.lone().bodies, 0) },
	"R13 a changed word":                      func(s *scene) { s.lone().swap("is open", "is shut") },
	"R13 another size":                        func(s *scene) { s.lone().tell("body", 7) },
	"R14 a repeated member":                   func(s *scene) { s.lone().tell("raw", `{"language":"nl",`+s.bodies[0][1:]) },
	"R14 a record of another kind":            func(s *scene) { s.lone().say("dep/1", notice("No system.")) },
	"R15 an unknown field":                    func(s *scene) { s.lone().say("not/2", withField("zeal", 7)) },
	"R15 a field of a later schema":           func(s *scene) { s.lone().say("not/2", withField("requested_year", 2026), "schema", 3) },
	"R15 a known field of another type":       func(s *scene) { s.lone().say("not/2", withField("due_on", 7), "schema", 999) },
	"R16 a forged line of a policy's witness": func(s *scene) { s.withPolicy(0, 1).seen[1].key += "!forged" },
	"R17 a group that is not met":             func(s *scene) { s.withPolicy(0) },
	"R17 enough witnesses of the wrong group": func(s *scene) { s.withPolicy(1, 2) },
}

// stop has the registry stop an older pair of the log's keys, which signs the head.
func (s *scene) stop(end string) {
	s.log = logKeys(origin, "an older log key")
	s.standing["stopped"] = []object{{"log_vkeys": vkeys(s.log...), "end": end}}
}

var authorityCases = cases{
	"true a quorum":                       func(s *scene) { s.tell().tell() },
	"true all witnesses":                  func(s *scene) { s.witnessedBy(witnessIDs...) },
	"true a pilot":                        (*scene).inPilot,
	"true a stopped officer's last entry": func(s *scene) { s.tell("by", ended) },
	"true stopped log keys at their end":  func(s *scene) { s.tell().stop("2") },
	"true a member's earlier log":         func(s *scene) { s.goesOn().tell("log", formerOrigin) },
	"true a member that has left":         func(s *scene) { s.standing["left"] = true },
	"true an expired root":                func(s *scene) { s.rootWith("2027-11-24", "2026-11-25") },

	"A1 no authority":                  func(s *scene) { s.standing = nil },
	"A2 another registry":              func(s *scene) { s.registryOrigin = "other.example/registry/log" },
	"A3 the registry's forged line":    func(s *scene) { s.registry[0].key += "!forged" },
	"A3 a witness's forged line":       func(s *scene) { s.registrySeen[2].key += "!forged" },
	"A3 a witness twice":               func(s *scene) { s.registrySeen = append(s.registrySeen, witnesses(day(11), witnessIDs[0])...) },
	"A4 no line of the registry":       func(s *scene) { s.registry = nil },
	"A5 two witnesses":                 func(s *scene) { s.registrySeen = s.registrySeen[:2] },
	"A6 an entry that is not the last": func(s *scene) { s.afterStanding = []string{"a key is stopped"} },
	"A7 a thief's key in the standing": func(s *scene) { s.tell("by", "thief").swap(b64(public(officer)), b64(public("thief"))) },
	"A8 a head of the log before its move": func(s *scene) {
		s.origin, s.log = formerOrigin, logKeys(formerOrigin, "an older log key")
		s.goesOn().tell("log", formerOrigin).standing["stopped"] = []object{{"log_vkeys": vkeys(s.log...), "end": "2"}}
	},
	"A9 a head of a log that is not the member's": func(s *scene) {
		s.origin, s.log = formerOrigin, logKeys(formerOrigin, "an older log key")
		s.standing["stopped"] = []object{{"log_vkeys": vkeys(s.log...)}}
	},
	"A10 an earlier log without an end":    func(s *scene) { s.standing["earlier"] = []object{{"origin": formerOrigin}} },
	"A11 a stranger's log keys":            func(s *scene) { s.log = logKeys(origin, "stranger") },
	"A11 stopped log keys after their end": func(s *scene) { s.tell().stop("1") },
	"A12 a registry's head from before":    func(s *scene) { s.registrySeen[2].at = day(10).Add(-time.Second) },
	"A12 two quorums that differ":          func(s *scene) { s.registrySeen = witnesses(day(10), witnessIDs[1:]...) },
	"A13 a stopped key without an end":     func(s *scene) { s.tell("by", ended).standing["stopped"] = []object{{"officer": public(ended)}} },

	"R5 a member's forged line":         func(s *scene) { s.log[0].key += "!forged" },
	"R5 a member's head without ML-DSA": func(s *scene) { s.log = s.log[:1] },
	"R7 a stopped officer at her end":   func(s *scene) { s.tell().tell("by", ended) },
	"R7 the recovery key":               func(s *scene) { s.tell("by", city+" recovery") },
	"R11 another member":                func(s *scene) { s.tell("city", "fr-quai") },
	"R16 a forged line beside a quorum": func(s *scene) { s.witnessedBy(witnessIDs...); s.seen[3].key += "!forged" },
	"R16 a witness twice":               func(s *scene) { s.seen = append(s.seen, witnesses(day(9), witnessIDs[0])...) },
	"R17 two witnesses":                 func(s *scene) { s.seen = s.seen[:2] },
	"R17 a mirror in a witness's place": func(s *scene) { s.seen[2] = line{"busan.example/mirror", "kr-busan mirror", 4, day(10)} },
	"R17 a witness's line of time 0":    func(s *scene) { s.seen[2].at = time.Unix(0, 0) },
	"R17 the log's own key as a witness": func(s *scene) {
		was := vkeys(s.seen[2])[0]
		s.seen[2].key, s.registrySeen[2].key = city+" log", city+" log"
		s.rootWith(was, vkeys(s.seen[2])[0])
	},
}
