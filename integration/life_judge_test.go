package integration_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/verify"
)

// savedProof is a file that the reader keeps.
type savedProof struct {
	file   string
	about  *published
	absent string    // the word of a proof of absence
	dated  time.Time // the date that it showed first
}

func (*life) proofKinds() []string { return []string{"receipt", "record", "last-word", "absence"} }

// save has the reader keep proofs about a record. The absence is that of a word which is yet to come,
// in this city's log or in another.
func (l *life) save(p *published, kinds ...string) {
	l.t.Helper()
	for _, kind := range kinds {
		s := &savedProof{file: l.file(p.word + "-" + kind + ".html"), about: p}
		args := []string{"dossier", p.city + "/" + p.subject, "--out", s.file}
		switch kind {
		case "receipt":
			s.file, args = l.file(p.word+".receipt"), []string{"search", p.word}
		case "last-word":
			args = append(args, "--last-word")
		case "absence":
			if slices.ContainsFunc(l.list, func(o *published) bool { return o.city == p.city && o.erased }) {
				continue
			}
			s.absent, args[1] = wordOf(len(l.list)+l.draw.IntN(3)), p.city
			args = append(args, "--absent-word", s.absent)
		}
		l.retry("reader", args...)
		l.proofs = append(l.proofs, s)
		l.judgeProof(s)
	}
}

func (l *life) verdicts(person, file string, flags ...string) (all []prooffile.Result, out string, code int) {
	l.t.Helper()
	out, code = l.as(person, append([]string{"verify", "--json", file}, flags...)...)
	if err := json.NewDecoder(strings.NewReader(out)).Decode(&all); err != nil || code == 1 {
		l.t.Fatalf("%s was true, and verify now exits with %d\n%s", file, code, out)
	}
	return all, out, code
}

// judge holds all that readers are told against the list.
func (l *life) judge() {
	l.t.Helper()
	if out, code := l.as("reader", "search", "town"); code != 0 && strings.Contains(out, "cityproof use HOST") {
		l.retry("reader", "use", l.keeper.url, "--yes")
	}
	for _, p := range []*published{l.list[len(l.list)-1], l.list[l.draw.IntN(len(l.list))]} {
		l.denyAbsence(p)
	}
	for _, s := range l.proofs {
		l.judgeProof(s)
	}
	l.proveAllAt(l.pick(l.running()))
	l.runMonitor()
}

// denyAbsence asks for a proof that a published word was absent on its own day.
func (l *life) denyAbsence(p *published) {
	l.t.Helper()
	file := filepath.Join(l.t.TempDir(), "absent.html")
	l.as("reader", "dossier", p.city, "--absent-word", p.word, "--on", p.final.UTC().Format(time.DateOnly), "--out", file)
	if _, code := l.as("reader", "verify", file); code == 0 {
		l.judgeProof(&savedProof{file: file, about: p, absent: p.word})
	}
}

// judgeProof wants a saved proof to be true, if need be after the step that its message names, or else
// a cause that the list confirms.
func (l *life) judgeProof(s *savedProof, source ...string) {
	l.t.Helper()
	l.eventually(func() string {
		all, out, code := l.verdicts("reader", s.file)
		if code != 0 && !strings.Contains(out, "cityproof receipt renew") {
			return s.file + " names no step:\n" + out
		}
		lost := code == 0 && !s.dated.IsZero() && all[0].Dated.IsZero()
		if code != 0 || lost || source != nil {
			said, _ := l.as("reader", append([]string{"receipt", "renew", s.file}, source...)...)
			if l.isPrevented(s, unwrap(said)) {
				return ""
			}
			if all, out, code = l.verdicts("reader", s.file); code != 0 || strings.Contains(said, "unchanged") {
				return s.file + " is not renewed:\n" + said + out
			}
		}
		for _, r := range all {
			l.judgeTrue(s, r)
		}
		if dated := all[0].Dated; s.dated.IsZero() {
			s.dated = dated
		} else if (dated.IsZero() || dated.After(s.dated)) && !l.isFrozen(s.about.city) && !strings.Contains(out, s.dated.Format(time.RFC3339)) {
			return fmt.Sprintf("%s has lost its date %v:\n%s", s.file, s.dated, out)
		}
		return ""
	})
}

// isPrevented reports whether a renewal names a record that, by the list, does stand in its way.
func (l *life) isPrevented(s *savedProof, said string) bool {
	return strings.Contains(said, "no longer proves the same") && slices.ContainsFunc(l.list, func(p *published) bool {
		blocks := s.absent != "" && (p.word == s.absent || p.erased) || p == s.about && !p.amended.IsZero()
		return p.city == s.about.city && blocks && strings.Contains(said, p.subject+" (entry")
	})
}

// judgeTrue fails if a true verdict contradicts the list.
func (l *life) judgeTrue(s *savedProof, r prooffile.Result) {
	l.t.Helper()
	stamp := regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:]+Z`)
	for _, text := range stamp.FindAllString(fmt.Sprint(r.Claims, r.LastWord), -1) {
		if at, _ := time.Parse(time.RFC3339, text); at.After(l.now().Add(time.Minute)) && text != r.LogTime {
			l.t.Fatalf("%s is TRUE with a time that has not come: %s", r.File, text)
		}
	}
	upTo, _ := time.Parse(time.RFC3339, stamp.FindString(r.Absent+r.LastWord))
	for _, p := range l.list {
		switch {
		case p.city != r.City:
		case r.Absent != "" && p.word == s.absent && p.final.Before(upTo),
			r.LastWord != "" && p == s.about && !p.amended.IsZero() && p.amended.Before(upTo),
			p.subject == r.Subject && r.Revision == 1 && (p.index != r.Index || !r.Dated.IsZero() && r.Dated.Before(p.from.Add(-time.Second))):
			l.t.Fatalf("%s, dated %v, contradicts %+v", r.Sentence(), r.Dated, *p)
		}
	}
}

// proveAllAt gets a true receipt of every record from one node.
func (l *life) proveAllAt(m *member) {
	l.t.Helper()
	v, err := verify.ForAlliance(read(l.t, l.root))
	noError(l.t, err)
	for _, p := range l.list {
		l.eventually(func() string {
			file, _, _ := m.get(m, fmt.Sprintf("/api/v1/receipts/%s/%d.receipt", p.city, p.index))
			if _, err := v.Verify(file); p.erased == bytes.Contains(file, []byte(p.word)) || !p.erased && err != nil {
				return fmt.Sprintf("%s does not prove %+v: %v", m.id, *p, err)
			}
			return ""
		})
	}
}

// watching is the monitor's command line of the first day.
func (l *life) watching() []string {
	return []string{"watch", "--once", "--state", l.file("watched"), "--root", l.firstRoot, "--kind", "declared,member,root,away,trouble"}
}

// runMonitor runs it until it has told every record, and some more words.
func (l *life) runMonitor(more ...string) {
	l.t.Helper()
	for _, p := range l.list {
		if !p.erased {
			more = append(more, p.word)
		}
	}
	l.eventually(func() string {
		out, code := l.as("monitor", l.watching()...)
		if l.told += out; code != 0 && code != 3 {
			l.t.Fatalf("the monitor exits with %d, and nobody has done wrong:\n%s", code, out)
		}
		if i := slices.IndexFunc(more, func(word string) bool { return !strings.Contains(l.told, word) }); i >= 0 {
			return fmt.Sprintf("the monitor has not told %q:\n%s", more[i], l.told)
		}
		return ""
	})
}
