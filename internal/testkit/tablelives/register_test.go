package tablelives_test

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/prototext"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file reads the register as anybody can, and holds the tables against it.

// erasedMark stands in a text in place of erased words.
const erasedMark = "[…]"

// entry is a standing system, or a place of a standing list.
type entry struct {
	subject, nickname, name string
	text                    string // all that the register says of it
}

// register is what the node serves.
type register struct {
	revisions map[string]string // the signed bytes of each, with its attachments
	standing  []entry
}

func (l *life) readRegister() register {
	ctx := l.t.Context()
	files, err := l.reader.Files()
	l.must(err)

	found := register{revisions: map[string]string{}}
	l.must(l.reader.List(ctx, "", true, func(newest *client.Record) error {
		subject := newest.Statement.Subject.String()
		history, err := l.reader.History(ctx, subject, "")
		for _, r := range history {
			var attached []byte
			for _, a := range declaration.Attachments(r.Body) {
				file, err := files.Attachment(ctx, [sha256.Size]byte(a.GetSha256()))
				l.must(err)
				attached = append(attached, file...)
			}

			found.revisions[fmt.Sprintf("%s@%d", subject, r.Statement.Revision)] = string(r.Raw) + string(attached)
			if r.Statement.Revision == newest.Statement.Revision && r.Statement.Operation != declaration.Withdraw {
				found.standing = append(found.standing, entriesOf(r, string(attached))...)
			}
		}
		return err
	}))
	return found
}

func entriesOf(r *client.Record, attached string) (all []entry) {
	subject, system := r.Statement.Subject.String(), r.Body.GetDeployment()
	if system != nil && len(system.GetSites()) == 0 {
		return []entry{{subject, r.Body.GetNickname(), system.GetName().GetTexts()[0].GetValue(), prototext.Format(r.Body)}}
	}

	for _, site := range system.GetSites() {
		text := prototext.Format(site)
		for line := range strings.Lines(attached) {
			if strings.Contains(line, site.GetLabel()) {
				text += line
			}
		}
		all = append(all, entry{subject, r.Body.GetNickname(), site.GetLabel(), text})
	}
	return all
}

// of returns the entries that have one of a row's names.
func (reg register) of(r *row) []entry {
	return slices.DeleteFunc(slices.Clone(reg.standing), func(e entry) bool {
		return !slices.ContainsFunc(r.names, func(name string) bool { return strings.Contains(e.name, name) })
	})
}

// check reads the register anew, and fails if it has a marked or an erased word, or a row twice. It reports
// whether anything was signed since the last time.
func (l *life) check() (hasGrown bool) {
	before := len(l.register.revisions)
	l.register = l.readRegister()

	for revision, signed := range l.register.revisions {
		for _, word := range append([]string{mark}, l.erased...) {
			if strings.Contains(strings.ToLower(signed), strings.ToLower(word)) {
				l.t.Fatalf("a leak: %s has %s:\n%q", revision, word, signed)
			}
		}
	}

	for _, t := range l.tables {
		for _, r := range t.rows {
			if entries := l.register.of(r); len(entries) > 1 {
				l.t.Fatalf("a doubling: the row %s stands as %s in %s, and as %s in %s", r.name, entries[0].name, entries[0].subject, entries[1].name, entries[1].subject)
			}
			r.isExcused = r.isExcused && t.lacking(r) != ""
		}
	}
	return len(l.register.revisions) > before
}

// lacking returns a decided cell of a row that the register does not say, or "".
func (t *table) lacking(r *row) string {
	entries := t.register.of(r)
	if len(entries) == 0 {
		return r.name
	}

	cells := []string{r.name}
	if t.isPlaces {
		cells = append(cells, strings.Replace(r.latitude(), ".", "", 1))
	}
	if !t.isTextOpen && !t.isTextPrivate && t.textHeader != "" && !t.hasErased(r) && !strings.Contains(entries[0].text, erasedMark) {
		cells = append(cells, r.text)
	}
	for _, cell := range cells {
		if !strings.Contains(strings.ReplaceAll(entries[0].text, ".", ""), cell) {
			return cell
		}
	}
	return ""
}

func (l *life) hasErased(r *row) bool {
	return slices.ContainsFunc(l.erased, func(word string) bool { return strings.Contains(r.text, word) })
}

// checkCells fails unless the register says each decided cell. It follows a run that has left nothing open.
func (t *table) checkCells() {
	for _, r := range t.inFile() {
		if cell := t.lacking(r); cell != "" && !r.isSecret && !r.isExcused && !t.hasErased(r) {
			t.t.Fatalf("a false cell: the row %s has %s, and the register says %v", r.name, cell, t.register.of(r))
		}
	}
}

// excuseAll follows a yes to keeping the records as they are.
func (t *table) excuseAll() {
	for _, r := range t.rows {
		r.isExcused = true
	}
}
