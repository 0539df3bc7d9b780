package spec

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/vectors"
)

const (
	city, origin   = "nl-kanaalstad", "kanaalstad.example/log"
	formerOrigin   = "old.example/log"
	officer, ended = city + " officer-1", city + " officer-2" // The second may sign the entries 0 and 1.
	statementType  = "application/vnd.cityproof.statement.v1+json"
)

var (
	witnessIDs   = []string{"fr-quai", "jp-minato", "kr-busan", "pt-farol"}
	successorIDs = []string{"be-sluis", "de-hafen", "es-faro", "it-porto"}
	holders      = []string{"root 1", "root 2", "root 3"}
	kindByPrefix = map[string]string{"not": "notice", "dep": "deployment", "com": "commitment", "use": "data_use", "mem": "member", "svc": "service", "asm": "assessment"}
)

// day returns noon of a day in December 2026. Heads are of the 10th.
func day(n int) time.Time { return time.Date(2026, 12, n, 12, 0, 0, 0, time.UTC) }

func stamp(t time.Time) string { return t.Format(time.RFC3339) }

func witnesses(at time.Time, ids ...string) (all []line) {
	for _, id := range ids {
		all = append(all, line{id[3:] + ".example/witness", id + " witness", 4, at})
	}
	return all
}

func logKeys(origin, key string) []line {
	return []line{{origin, key, 1, day(10)}, {origin, key, 6, day(10)}}
}

// scene is a log with all that surrounds it. It begins as a true one, and each vector changes one thing.
type scene struct {
	*suite
	vectors.Vector
	keys      string // the text of the reader's root.json, unless trust is set
	trust     object
	entries   []string
	bodies    map[int]string
	titles    map[string]string // by version
	isCovered bool              // A dossier otherwise has a page of its own and markers, as those of the first releases do.

	origin, registryOrigin string
	log, seen              []line // of the city's head
	registry, registrySeen []line
	standing               object   // nil leaves the authority out
	afterStanding          []string // later entries of the registry
	contents               object   // of a dossier
	receipts               []object // of a dossier; by default that of entry 0
	tamper                 func(file string) string
}

func (u *suite) newScene() *scene {
	s := &scene{suite: u, keys: rootFile(signedPart(u.draft(witnessIDs...)), holders...), bodies: map[int]string{}, contents: object{}, origin: origin, registryOrigin: alliancetest.RegistryOrigin}
	s.log, s.registry = logKeys(origin, city+" log"), logKeys(s.registryOrigin, "registry "+s.registryOrigin)[:1]
	s.standing, s.tamper = parse(string(u.alliance.Roster.Prove(city).Standing)), func(file string) string { return file }
	s.titles = map[string]string{}
	s.witnessedBy(witnessIDs[:3]...)
	s.say("not/1", notice("The register is open."))
	return s
}

func (s *scene) witnessedBy(ids ...string) {
	s.seen, s.registrySeen = witnesses(day(10), ids...), witnesses(day(10), ids...)
}

func (s *scene) lone() *scene {
	s.standing, s.seen = nil, nil
	s.trust = object{"version": 1, "origin": origin, "city": city, "log_vkeys": vkeys(s.log...), "publishers": []object{
		{"key": public(officer), "from_size": 0}, {"key": public(ended), "from_size": 0, "to_size": 2}, {"key": public("newcomer"), "from_size": 2},
	}}
	return s
}

// withPolicy asks for witness a, and for b or c. The key of c is one of ML-DSA-44.
func (s *scene) withPolicy(signed ...int) *scene {
	all := witnesses(day(10), witnessIDs[:3]...)
	all[2].kind = 6
	k := vkeys(all...)
	s.lone().trust["witness_policy"] = []string{"witness a " + k[0], "witness b " + k[1], "witness c " + k[2], "group either 1 b c", "group both 2 a either", "quorum both"}
	for _, i := range signed {
		s.seen = append(s.seen, all[i])
	}
	return s
}

func (s *scene) inPilot() {
	s.keys = rootFile(signedPart(s.draft("xx-secretariat")), holders...)
	s.witnessedBy("xx-secretariat")
}

func text(value string) object { return object{"texts": []object{{"lang": "en", "value": value}}} }

func notice(value string) object {
	return object{"notice": object{"type": "NOTICE_TYPE_FORTHCOMING", "due_on": "2027-06-01", "text": text(value)}}
}

func system(field, scheme, code string) object {
	return object{"deployment": object{"name": text("Cameras"), field: []object{{"scheme": "SCHEME_" + scheme, "code": code}}}}
}

// say appends a statement. changes are pairs of a payload's member and its value; "by", "type" and "raw" set its signers, its type and its body's bytes.
func (s *scene) say(subject string, record object, changes ...any) *scene {
	body := object{"language": "en", "nonce": sum(canonical(record))[:16]}
	maps.Copy(body, record)
	p := object{
		"by": officer, "type": statementType, "raw": canonical(body), "city": city, "log": origin, "declared_at": stamp(day(1)), "effective_on": "2026-12-01",
		"kind": kindByPrefix[subject[:3]], "subject": subject, "operation": "PUBLISH", "provenance": "CITY_OWN", "revision": 1, "schema": 1,
	}
	for pair := range slices.Chunk(changes, 2) {
		p[pair[0].(string)] = pair[1]
	}
	take := func(name string) string { defer delete(p, name); return p[name].(string) }
	by, payloadType, raw := take("by"), take("type"), take("raw")
	p["body"] = object{"sha256": hex.EncodeToString(sum(raw)), "size": cmp.Or(p["body"], any(len(raw)))}
	s.bodies[len(s.entries)] = raw
	_, title, _ := strings.Cut(raw, `"lang":"en","value":"`)
	s.titles[fmt.Sprint(subject, " v", p["revision"])], _, _ = strings.Cut(title, `"`)
	return s.add(envelope(payloadType, canonical(p), strings.Split(by, ",")...))
}

// tell appends a new notice.
func (s *scene) tell(changes ...any) *scene {
	return s.say(fmt.Sprint("not/", len(s.entries)+1), notice("A report will follow."), changes...)
}

// after returns the changes that make a statement follow an entry.
func (s *scene) after(index, revision int, operation string, more ...any) []any {
	return append([]any{"previous", hex.EncodeToString(leaf(s.entries[index])), "revision", revision, "operation", operation}, more...)
}

func (s *scene) add(entry string) *scene { s.entries = append(s.entries, entry); return s }

// anchor appends a head that the first witnesses have signed, each on its day.
func (s *scene) anchor(days ...int) *scene {
	var seen []line
	for i, n := range days {
		seen = append(seen, witnesses(day(n), witnessIDs[i])...)
	}
	return s.add(note(origin, s.entries, s.log[:1], seen))
}

func (s *scene) receipt(index int) string {
	out := `{"statement":` + s.entries[index] + ",\n"
	if s.bodies[index] != "" {
		out += `"body":` + s.bodies[index] + ",\n"
	}
	if s.standing != nil {
		roster := treeOf("a", canonical(s.standing), "c")
		entry := fmt.Sprintf("cityproof/registry/v1\n%s\n%s\n", b64(sum("a file")), b64(roster.Hash()))
		entries := append([]string{"0", "1", entry}, s.afterStanding...)
		out += `"authority":` + canonical(object{
			"registry": note(s.registryOrigin, entries, s.registry, s.registrySeen), "entry": entry, "path": must(treeOf(entries...).InclusionProof(2, uint64(len(entries)))),
			"standing": canonical(s.standing), "place": "1", "members": "3", "standing_path": must(roster.InclusionProof(1, 3)),
		}) + ",\n"
	}
	return out + `"tlog_proof":` + canonical(proofFile(s.entries, index, note(s.origin, s.entries, s.log, s.seen))) + "}\n"
}

func (s *scene) swap(from, to string) {
	s.tamper = func(file string) string { return replace(file, from, to) }
}

func asBytes(texts []string) (all [][]byte) {
	for _, t := range texts {
		all = append(all, []byte(t))
	}
	return all
}

func (s *scene) allBodies() [][]byte { return asBytes(slices.Sorted(maps.Values(s.bodies))) }

// show puts receipts under the present head into a dossier.
func (s *scene) show(indexes ...int) *scene {
	for _, i := range indexes {
		s.receipts = append(s.receipts, object{"name": fmt.Sprint(i, ".receipt"), "text": s.receipt(i)})
	}
	return s
}

const contentsStart = `<script type="application/json" id="proof-file">`

// file returns the vector's content, and the ending of its name.
func (s *scene) file() (content, ending string) {
	switch s.Kind {
	case "keys", "receipt":
		return s.receipt(len(s.entries) - 1), ".receipt"
	case "log":
		return indented(object{"head": note(origin, s.entries, s.log, s.seen), "entries": asBytes(s.entries), "bodies": s.allBodies(), "standing": s.standing}), ".json"
	}
	if s.receipts == nil {
		s.show(0)
	}
	for _, member := range []string{"word_absence", "whole"} {
		if s.contents[member] != nil && !s.isCovered {
			s.receipts = append(s.receipts, object{"name": member, "text": `{"needs_newer_cityproof":"` + member + `"}`})
		}
	}
	s.contents["keys"], s.contents["receipts"] = cmp.Or(s.contents["keys"], any("")), s.receipts
	contents := string(must(json.Marshal(s.contents)))
	if s.isCovered {
		return inCover(contents), ".html"
	}
	return "<!doctype html><title>A vector</title>" + contentsStart + contents + "</script>\n", ".html"
}

func inCover(contents string) string { return covers()[0].Start + contents + covers()[0].End + "\n" }

func indented(v any) string { return string(must(json.MarshalIndent(v, "", " "))) + "\n" }
