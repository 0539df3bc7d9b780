package interview

import (
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file asks for single fields of any records, such as those that a filing lacks.

// Amend returns the place in the batch of a change to a published record, which it adds unless the
// batch has one. An imported record stays one, because a few answers do not complete it. It returns
// -1 if the city has no such record.
func (b *Batch) Amend(subject string) int {
	d := b.change(subject)
	if d == nil {
		return -1
	}
	if !slices.Contains(b.Drafts, d) {
		d.Provenance = b.city.Find(subject).Statement.Provenance
		b.Drafts = append(b.Drafts, d)
	}
	return slices.Index(b.Drafts, d)
}

// AskFields returns optional questions for fields of one of the batch's records. Each path starts at
// the body, as "data_use.parties[role=data_controller].department" does, and must be in the schema.
// Where it leads through an entry that does not exist, the entry's required fields are asked too.
//
// The questions' names begin with prefix, and do not depend on the record's place in the batch.
func (b *Batch) AskFields(record int, prefix string, paths []string) (out []*Question) {
	place := strconv.Itoa(record)
	var leaves []string
	for _, path := range paths {
		if rest, ok := strings.CutPrefix(path, string(b.Drafts[record].Kind())+"."); ok {
			leaves = append(leaves, b.leavesFor(place, rest)...)
		}
	}
	for i, leaf := range leaves {
		if slices.Index(leaves, leaf) < i {
			continue
		}
		q := b.askLeaf(record, leaf)
		if q.Widget == Options && q.Options == nil && !q.Searchable { // The city has no record to choose.
			continue
		}
		for _, named := range append([]*Question{q}, q.Beside...) {
			named.Name = prefix + strings.TrimPrefix(named.Name, place)
		}
		out = append(out, q)
	}
	return out
}

// leavesFor returns the paths to ask so that steps from a record get a value.
func (b *Batch) leavesFor(at, steps string) (out []string) {
	for steps != "" {
		var s declaration.Step
		s, steps = cutStep(steps)
		if at += "." + s.Name; s.Item != "" && (steps != "" || !isLeaf(b.describe(at))) {
			at += "[" + s.Item + "]"
		}
		if fd := b.describe(at); !isLeaf(fd) && !b.has(at) {
			given, _, _ := strings.Cut(s.Item, "=")
			out = append(out, slices.DeleteFunc(requiredLeaves(at, fd.Message()), func(leaf string) bool { return leaf == at+"."+given })...)
		}
	}
	if isLeaf(b.describe(at)) {
		out = append(out, at)
	}
	return out
}

func requiredLeaves(at string, md protoreflect.MessageDescriptor) (out []string) {
	for i := range md.Fields().Len() {
		switch fd := md.Fields().Get(i); {
		case !declaration.RulesOf(fd).GetRequired():
		case isLeaf(fd):
			out = append(out, at+"."+string(fd.Name()))
		default:
			out = append(out, requiredLeaves(at+"."+string(fd.Name()), fd.Message())...)
		}
	}
	return out
}

// usualTerms returns the terms to list for a field that has too many. Nobody could answer a bare
// search field. It returns nil for the other fields.
func usualTerms(fd protoreflect.FieldDescriptor) []string {
	if typeOf(fd) != "Term" {
		return nil
	}
	switch fd.Name() {
	case "subjects", "group":
		return in("DPV_DATA_SUBJECT", "Citizen Visitor Applicant Client Employee Child")
	case "safeguards":
		return in("DPV_MEASURE", "AccessControlMethod EncryptionAtRest EncryptionInTransfer LoggingPolicy DataBackupProtocols Pseudonymisation")
	case "categories":
		return in("DPV_PD", "Name PhysicalAddress EmailAddress Picture Income Health Location")
	}
	return nil
}

func (b *Batch) askLeaf(record int, path string) *Question {
	fd, language := b.describe(path), b.Drafts[record].Body.GetLanguage()
	var id string // Most fields are asked under their own names.
	if fd.Name() == "legal_class" {
		id = "legal_class"
	}
	q := b.ask(id, path, usualTerms(fd)...).optional()
	if q.Beside = nil; isText(fd) {
		if q.Lang = language; b.has(path) {
			b.addTranslations(q)
		}
	}
	if q.Widget == Options && !q.Many && !q.Searchable { // Unlike a radio button, a menu can be emptied again.
		q.Widget = Menu
	}
	if system := b.reportedName(path); system != nil {
		asked := b.askYearly(string(fd.Name()), path)
		asked.Of = system
		q.Label, q.Hint, q.Explains = asked.FullLabel(), asked.Hint, true
	} else if within := b.entryName(path); within != "" {
		q.Label = b.l.Say("pages.pair", "name", plain(within), "value", b.l.Field(fd))
	}
	return q
}

// entryName says in words which entry or group a path's field is in, or returns "" for a field of the
// record itself.
func (b *Batch) entryName(path string) string {
	record, rest := cutStep(path)
	first, rest := cutStep(rest)
	if rest == "" {
		return ""
	}
	list := record.Name + "." + first.Name
	entry := list + "[" + first.Item + "]"
	name := b.l.Field(b.describe(list))
	if key, value, byValue := strings.Cut(first.Item, "="); byValue {
		return b.valueLabel(b.describe(list+"."+key), value).String()
	}
	number, err := strconv.Atoi(first.Item)
	if err != nil || !b.has(entry) {
		return name
	}
	for _, own := range []string{"name", "label", "address", "what", "party"} {
		if fd := b.describe(list).Message().Fields().ByName(protoreflect.Name(own)); fd != nil && b.has(entry+"."+own) {
			if !isLeaf(fd) {
				own += ".name"
			}
			return b.first(entry + "." + own)
		}
	}
	return b.l.Text("desk.item", "name", name, "count", number+1)
}

// FillFields takes the answers to questions of AskFields. Unlike Fill it derives nothing, so only
// the fields that were answered change. The changed published records get the reason that why gives
// in their language, unless they have one.
func (b *Batch) FillFields(questions []*Question, form Form, why func(language string) string) Mistakes {
	f := &filling{Batch: b, form: form, before: map[string]string{}, mistakes: Mistakes{}}
	(&Page{Questions: questions}).Each(func(q *Question) { f.before[q.Name] = b.Digest(q) })
	for _, q := range questions {
		f.take(q, false)
	}
	for _, d := range b.Drafts {
		prune(recordOf(d.Body))
	}
	for _, d := range b.Signed() {
		if d.Operation == declaration.Amend && d.Body.GetReason() == nil {
			d.Body.Reason = localized(why(d.Body.GetLanguage()), d.Body.GetLanguage())
		}
	}
	return f.mistakes
}
