package tablelives_test

import (
	"crypto/sha256"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file reads the register as anybody can.

// entry is a standing system, or a place of a standing list.
type entry struct {
	kind           kind
	subject, label string
	// values has what it says today. all also has its nickname and the id of its source, which outlast a renaming.
	values, all canaries
	// details has those values of a place that only its list's attachment has.
	details canaries
}

type register struct {
	revisions map[string]uint32  // the newest of each subject
	entries   map[string][]entry // by subject
	gone      canaries           // in the entries that were withdrawn, or have left their lists
	signed    canaries           // in any revision or attachment
}

// readRegister reads what is new in the log, and reports whether there is anything.
func (l *life) readRegister() (hasGrown bool) {
	ctx, reg := l.t.Context(), &l.register
	l.must(l.reader.List(ctx, "", true, func(newest *client.Record) error {
		subject := newest.Statement.Subject.String()
		if known, isKnown := reg.revisions[subject]; isKnown && known == newest.Statement.Revision {
			return nil
		}
		hasGrown = true
		reg.revisions[subject] = newest.Statement.Revision

		history, err := l.reader.History(ctx, subject, "")
		for _, r := range history {
			attached := l.attachmentsOf(r)
			reg.signed.add(canariesIn(string(r.Raw), prototext.Format(r.Body), attached))
			if r.Statement.Revision == newest.Statement.Revision {
				reg.replace(subject, entriesOf(r, attached))
			}
		}
		return err
	}))
	return hasGrown
}

func (reg *register) replace(subject string, entries []entry) {
	for _, old := range reg.entries[subject] {
		if !slices.ContainsFunc(entries, func(e entry) bool { return e.all.touches(old.all) }) {
			reg.gone.add(old.all)
		}
	}
	reg.entries[subject] = entries
}

func (l *life) attachmentsOf(r *client.Record) string {
	files, err := l.reader.Files()
	l.must(err)

	var all strings.Builder
	for _, a := range declaration.Attachments(r.Body) {
		content, err := files.Attachment(l.t.Context(), [sha256.Size]byte(a.GetSha256()))
		l.must(err)
		all.Write(content)
	}
	return all.String()
}

func entriesOf(r *client.Record, attached string) (all []entry) {
	subject, system := r.Statement.Subject.String(), r.Body.GetDeployment()
	if system == nil || r.Statement.Operation == declaration.Withdraw {
		return nil
	}

	k := cameras
	if r.Body.GetNickname() == typedNickname {
		k = poles
	} else if len(system.GetSites()) == 0 {
		today := proto.CloneOf(r.Body)
		today.Nickname, today.SourceId, today.Reason = nil, nil, nil
		return []entry{{kind: systems, subject: subject, values: canariesIn(prototext.Format(today)), all: canariesIn(prototext.Format(r.Body))}}
	}

	for _, site := range system.GetSites() {
		values, own := canariesIn(prototext.Format(site)), canariesIn(prototext.Format(site.GetPoint()))
		if site.GetPoint() == nil {
			own = canariesIn(site.GetId(), site.GetLabel())
		}
		for line := range strings.Lines(attached) { // Its other cells are in a table that names each place by its point, if it has one.
			if cells := canariesIn(line); len(own) > 0 && len(own.without(cells)) == 0 {
				values.add(cells)
			}
		}
		details := values.without(canariesIn(prototext.Format(site)))
		all = append(all, entry{kind: k, subject: subject, label: site.GetLabel(), values: values, all: values, details: details})
	}
	return all
}

// entries returns those of a table, in the order of their subjects.
func (t *table) entries() (all []entry) {
	for _, some := range t.register.entries {
		if len(some) > 0 && some[0].kind == t.kind {
			all = append(all, some...)
		}
	}
	slices.SortStableFunc(all, func(a, b entry) int { return strings.Compare(a.subject, b.subject) })
	return all
}

func (t *table) hasRecords() bool { return t.entries() != nil }

// said returns the values that the table's records have today.
func (t *table) said() canaries {
	all := canaries{}
	for _, e := range t.entries() {
		all.add(e.values)
	}
	return all
}

// standing returns the canaries that the table's records have.
func (t *table) standing() canaries {
	all := canaries{}
	for _, e := range t.entries() {
		all.add(e.all)
	}
	return all
}
