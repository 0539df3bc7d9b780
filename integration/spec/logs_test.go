package spec

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/vectors"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

var complaints = fmt.Sprintf("cityproof complaints v1\n2026-12-01\nnot/1 %x\n", sum("a ticket"))

// become says what the entries after the first become.
func (s *scene) become(fates string) { s.Entries = strings.Fields("counts " + fates) }

// allied appends the entry with which the second officer's key ends. The entries 0 and 1 then count.
func (s *scene) allied() *scene { return s.tell("by", ended) }

func (s *scene) timed(on int, indexes ...int) {
	for _, i := range indexes {
		s.Entries[i] += " " + stamp(day(on))
	}
}

func (s *scene) revise(index, revision int, operation string, more ...any) *scene {
	return s.say("not/1", notice(fmt.Sprint("Text ", len(s.entries))), s.after(index, revision, operation, more...)...)
}

var logCases = cases{
	"true a whole chain": func(s *scene) {
		s.lone().amended().revise(1, 3, "WITHDRAW").revise(2, 4, "REINSTATE").add(complaints).become("counts counts counts other")
	},
	"true a former act": func(s *scene) {
		s.lone().add(envelope(act.PayloadType, canonical(object{"alliance": sum("an alliance")}), "stranger")).become("other")
	},
	"true time never goes back": func(s *scene) {
		s.allied().anchor(2, 3, 4).tell().anchor(2, 2, 2).tell().become("counts other counts other counts")
		s.timed(3, 0, 1, 3)
	},
	"C1 junk":                       func(s *scene) { s.lone().add("junk").add("{junk").amended().become("void void counts") },
	"C1 an empty list":              func(s *scene) { s.lone().add("cityproof complaints v1\n2026-12-01\n").become("void") },
	"C2 a foreign type":             func(s *scene) { s.lone().tell("type", "text/plain").become("void") },
	"C3 a stranger's amendment":     func(s *scene) { s.lone().revise(0, 2, "AMEND", "by", "stranger").amended().become("void counts") },
	"C3 a forged copy comes first":  func(s *scene) { s.lone().tell("by", officer+"!forged").tell("subject", "not/2").become("void counts") },
	"C3 an ended key in a lone log": func(s *scene) { s.lone().tell().tell("by", ended).become("counts void") },
	"C4 a new operation":            func(s *scene) { s.lone().tell("schema", 999, "operation", "MERGE").become("newer") },
	"C5 another log or city":        func(s *scene) { s.lone().tell("log", formerOrigin).tell("city", "nl-other").become("void void") },
	"C6 the same bytes":             func(s *scene) { s.lone().amended().add(s.entries[0]).become("counts repeat") },
	"C6 signed again":               func(s *scene) { s.lone().tell().tell("subject", "not/2", "by", "newcomer").become("counts repeat") },
	"C7 after a newer entry": func(s *scene) {
		s.lone().revise(0, 2, "MERGE", "schema", 999).revise(1, 3, "AMEND").become("newer newer")
	},
	"C8 a number that is taken":     func(s *scene) { s.lone().tell("subject", "not/1").become("void") },
	"C8 a gap":                      func(s *scene) { s.lone().revise(0, 3, "AMEND").amended().become("void counts") },
	"C8 after another leaf":         func(s *scene) { s.lone().tell().revise(1, 2, "AMEND").become("counts void") },
	"C8 amended after a withdrawal": func(s *scene) { s.lone().revise(0, 2, "WITHDRAW").revise(1, 3, "AMEND").become("counts void") },
	"C8 too early and then repeated": func(s *scene) {
		e := s.lone().amended().revise(1, 3, "AMEND").entries
		s.entries = []string{e[0], e[2], e[1], e[2]}
		s.become("void counts repeat")
	},
	"C9 an ended key in an alliance": func(s *scene) {
		s.allied().revise(0, 2, "AMEND", "by", ended).revise(2, 3, "AMEND").become("counts late counts")
	},
	"C10 another root": func(s *scene) {
		s.allied().add(note(origin, []string{"a", "b"}, s.log[:1], s.seen)).become("counts void")
	},
	"C10 another origin": func(s *scene) { s.allied().add(note(formerOrigin, s.entries, s.log[:1], s.seen)).become("counts void") },
	"C11 two witnesses":  func(s *scene) { s.allied().anchor(2, 2).anchor(4, 4, 4).become("counts other other"); s.timed(4, 0, 1) },
	"C12 an anchor that does not cover the last": func(s *scene) {
		s.allied().add(note(origin, s.entries[:1], s.log[:1], witnesses(day(2), witnessIDs...))).add(note(origin, s.entries[:2], s.log[:1], s.seen)).become("counts other other")
		s.timed(2, 0)
	},
}

func replayed(path string) *roster.Roster {
	var files []string
	must(0, json.Unmarshal(must(os.ReadFile(path)), &files))
	members := &roster.Roster{}
	for _, file := range files {
		entry, _, err := members.Entry([]byte(file))
		must(members.Apply(must(entry, err), []byte(file)))
	}
	return members
}

func TestTheAuditAndTheIndexAgreeWithTheVectorsOfLogs(t *testing.T) {
	founded, grown := replayed(dir+"vectors/keys/registry.json"), replayed(dir+"vectors/keys/registry-grown.json")
	vectors.OfSpec(t, true, func(t *testing.T, v vectors.Vector) {
		members := founded
		if keys, _ := os.ReadFile(v.Root); bytes.Contains(keys, []byte(`"grown"`)) {
			members = grown
		}
		var file struct {
			Head, Registry  string
			Entries, Bodies [][]byte
		}
		must(0, json.Unmarshal(must(os.ReadFile(v.File)), &file))
		if file.Registry != "" {
			members = replayed(filepath.Join(filepath.Dir(v.File), "..", file.Registry))
		}
		if members.Root().IsGrown() {
			checkTimesWithoutC10(t, members, file.Entries, v.Entries)
		}
		log := alliancetest.NewLog(t, alliancetest.NewCity(t, city))
		for _, e := range file.Entries {
			log.Append(e, file.Bodies...)
		}
		l, trust := index.Log{City: city, Roster: members, Checkpoint: []byte(file.Head), Source: log}, must(receipt.TrustIn(members.Member(city)))
		if v.Trust != "" {
			trust = must(receipt.ParseTrust(must(os.ReadFile(v.Trust))))
			l.Roster, l.Trust = nil, trust
		}
		report := must(audit.Run(t.Context(), audit.Options{Trust: trust, Roster: l.Roster, Checkpoint: l.Checkpoint, Sources: []*client.LogReader{served(log)}}))
		if got := audited(report, log); string(report.Verdict) != v.Verdict || !slices.Equal(got, v.Entries) {
			t.Errorf("the audit says %s %q %v, want %s %q", report.Verdict, got, report.Reasons, v.Verdict, v.Entries)
		}
		if got := indexed(t, l, len(file.Entries)); !slices.Equal(got, v.Entries) {
			t.Errorf("the index has %q, want %q", got, v.Entries)
		}
	})
}

func served(log *alliancetest.Log) *client.LogReader {
	files, hashes, entries := fstest.MapFS{}, &fstest.MapFile{}, &fstest.MapFile{}
	for _, e := range log.Entries {
		hashes.Data, entries.Data = append(hashes.Data, leaf(string(e))...), must(tile.AppendEntry(entries.Data, e))
	}
	files[fmt.Sprint("tile/0/000.p/", len(log.Entries))], files[fmt.Sprint("tile/entries/000.p/", len(log.Entries))] = hashes, entries
	for hash, body := range log.Files {
		files[fmt.Sprintf("bodies/%x", hash)] = &fstest.MapFile{Data: body}
	}
	return client.NewLogReader(client.NewDir(files, "the vector"))
}

// audited takes a statement that the report does not name for one that counts, as far as the report counts any.
func audited(r *audit.Report, log *alliancetest.Log) []string {
	fates, left := slices.Repeat([]string{"other"}, len(log.Entries)), r.Statements
	for fate, notes := range map[string][]audit.Note{"void": r.VoidLeaves, "newer": r.NewerLeaves, "repeat": r.RepeatsOf, "late": r.LateLeaves} {
		for _, n := range notes {
			fates[n.Index] = fate
		}
	}
	for i, e := range log.Entries {
		if fates[i] == "other" && bytes.Contains(e, []byte(statementType)) && left > 0 {
			fates[i], left = "counts", left-1
			if anchor, ok := cmp.Or(r.Clock(), &logtime.Clock{}).Of(uint64(i)); ok {
				fates[i] += " " + stamp(time.Unix(anchor.Time, 0).UTC())
			}
		}
	}
	return append(fates, make([]string, left)...)
}

func indexed(t *testing.T, l index.Log, size int) []string {
	x := index.Open(t.TempDir(), index.Options{Now: func() time.Time { return day(10) }})
	defer func() { must(0, x.Close()) }()
	must(0, x.Update(t.Context(), []index.Log{l}))
	fates := slices.Repeat([]string{"other"}, size)
	const query = `SELECT id % 1000000000, lower(why), 0 FROM ignored UNION ALL SELECT id % 1000000000, 'counts', iif(logged_on > '9999', 0, logged_at) FROM record_revision`
	for _, row := range must(x.Query(t.Context(), "", query, 100)).Rows {
		i, at := row[0].(int64), row[2].(int64)
		if fates[i] = row[1].(string); at != 0 && l.Roster != nil { // For a lone log, the index shows the city's own time.
			fates[i] += " " + stamp(time.Unix(at, 0).UTC())
		}
	}
	return fates
}
