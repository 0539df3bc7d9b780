package changes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Limits of one call of Explain.
const (
	maxLookups  = 128       // other records that are read
	maxCompared = 64        // pairs of records
	maxBytes    = 256 << 10 // of compared records, after which no further pair begins
	maxAlike    = 20        // changes of one field with one effect
)

// revision is a statement to explain.
type revision struct {
	Subject   string
	Operation declaration.Operation
	// Old is the body of the revision before, and New that of this one. A body is nil if there
	// is none or it can't be read.
	Old, New *declarationv1.Body
	// Copied is set if the provenance is IMPORTED_BY_OTHERS.
	Copied bool
	// WasOwn is set if Owns holds for an earlier revision. Such a record is never compared as a copy, which lists less.
	WasOwn bool
	Days   days
	// Codes says that Old is an import, whose words may get their codes. Answers says that it has gaps,
	// which New may fill, and Completes that New does so in the city's own name. Rules know none of them.
	Codes, Answers, Completes bool
	AsRuled                   bool
	Signed                    time.Time // zero if it is not known
}

// Owns reports whether a statement declares a record in the member's own name. An observer may withdraw a copy in its own
// name, so a withdrawal does not count.
func Owns(s *declaration.Statement) bool {
	return s.Provenance != declaration.ImportedByOthers && s.Operation != declaration.Withdraw
}

// view finds the city's other records as they stood at a revision. Any function may be nil.
type view struct {
	// Record returns the newest body of a subject, even if it is withdrawn, or nil.
	Record func(subject string) *declarationv1.Body
	// IsWithdrawn is the opposite of History.Stands.
	IsWithdrawn func(subject string) bool
	// Namesakes is that method of History.
	Namesakes func(declaration.Kind, NameKey) []declaration.Subject
	// Sites returns all sites of a deployment, also those in attachments; see places.Reader.
	Sites func(*declarationv1.Body) (Sites, error)
}

// compare is Explain, with the answers about the revision's own record in r.
func compare(r revision, v view) []Change {
	if r.New == nil {
		return nil
	}
	d := &differ{view: v, asRuled: r.AsRuled, signed: r.Signed, reinstates: r.Operation == declaration.Reinstate,
		read: map[string]*declarationv1.Body{}, alike: map[[2]string][]int{},
		identifying: map[*declarationv1.Deployment]bool{}, withheld: map[*declarationv1.Body]map[string]bool{}}
	at := place{subject: r.Subject, name: nameOf(r.Subject, r.New), old: r.Old, new: r.New}
	isCopy := r.Copied && !r.WasOwn
	if isCopy {
		d.of = Value{Type: unnamedType}
		if name := cmp.Or(Organisation(r.New), r.New.GetSource().GetRegister()); name != "" {
			d.of = stringValue(name)
		}
	}
	switch {
	case r.Operation == declaration.Publish:
	case isCopy && IsRow(r.New):
		d.copied(at, r.Operation)
	default:
		d.disowned = r.Copied && r.WasOwn
		if d.disowned { // Rules and proofs of absence leave copies out.
			d.add(at, at.in("disowned").change(Value{}, Value{}).about(TopicRecord).with(Weakens))
		}
		d.operation(at, r.Operation)
		own := at
		own.codes, own.answers, own.completes = r.Codes, r.Answers, r.Completes
		d.records(own)
		d.day(at, r)
	}
	// An observer's log holds many organisations, whose records often share a name. So a record is compared with all its
	// predecessors at its first revision that is not a copy.
	owns := !r.Copied && r.Operation != declaration.Withdraw
	d.predecessors(at, owns, owns && !r.WasOwn)
	order := []Effect{Weakens, NotCompared, Strengthens, Neutral}
	slices.SortStableFunc(d.out, func(a, b Change) int { return slices.Index(order, a.Effect) - slices.Index(order, b.Effect) })
	return d.out
}

// Uncompared returns the change that stands for all that a caller's own limits have kept out of a record's comparison. It
// weakens, because the city decides how much there is to compare.
func Uncompared(subject string) Change {
	return Change{Record: subject, Name: stringValue(subject), Field: FieldUnknown, Topic: TopicRecord, Effect: Weakens}
}

// differ collects the changes of one revision.
type differ struct {
	view        view
	read        map[string]*declarationv1.Body // by subject
	compared    int
	askedStands int                                     // records of which it was asked whether they stand
	listPairs   int                                     // pairs of lists of sites that were read
	bytes       int                                     // of the compared records
	identifying map[*declarationv1.Deployment]bool      // results of identifies
	withheld    map[*declarationv1.Body]map[string]bool // the paths that each body lists as withheld
	alike       map[[2]string][]int                     // positions in out, by field and effect
	out         []Change
	disowned    bool
	asRuled     bool
	reinstates  bool
	signed      time.Time
	gaps        *gaps // of the revision's own record, once they are needed
	of          Value // the organisation, if the revision is a copy
	edited      int   // pairs of texts that were compared word by word
	editBytes   int   // of their edits
}

// place is a field in a pair of records.
type place struct {
	subject                   string
	name, item                Value
	old, new                  *declarationv1.Body
	path                      string
	blank                     bool              // an import left the field empty, or it was withheld
	codes, answers, completes bool              // as in revision
	stated                    bool              // a completion fills the field
	first                     bool              // an import had neither code nor cell for the field
	lost                      bool              // an import no longer has the field
	said                      []string          // the whole texts of a first answer
	keep                      func(Change) bool // if not nil, it selects the changes to report
	texts                     []rewording       // the whole values, if they are texts
}

func (p place) in(name protoreflect.Name) place {
	p.path = strings.TrimPrefix(p.path+"."+string(name), ".")
	return p
}

// change returns the change of this field, with the effect that the table gives it.
func (p place) change(old, new Value) Change {
	rule := rules()[p.path]
	if strings.HasSuffix(p.path, ".status") {
		rule.Topic = "status"
	}
	return Change{Record: p.subject, Name: p.name, Field: p.path, Topic: cmp.Or(rule.Topic, TopicOther),
		Item: p.item, Old: old, New: new, Effect: rule.effect(old, new)}
}

func (c Change) with(e Effect) Change {
	c.Effect = e
	return c
}

func (c Change) about(topic string) Change {
	c.Topic = topic
	return c
}

func (d *differ) add(at place, c Change) {
	if at.blank {
		c.Effect = Neutral
	}
	if at.keep != nil && !at.keep(c) {
		return
	}
	if !d.asRuled {
		c = d.forReaders(at, c)
		c.Repeats = d.repeats(at, c)
	}
	c.Disowned = d.disowned
	c.Of = d.of
	key := [2]string{c.Field, string(c.Effect)}
	if alike := d.alike[key]; len(alike) == maxAlike {
		d.out[alike[maxAlike-1]].More++
		return
	}
	if at.texts != nil {
		c.Edits = d.edits(at.texts)
	}
	d.alike[key] = append(d.alike[key], len(d.out))
	d.out = append(d.out, c)
}

// operation reports a withdrawal or a reinstatement.
func (d *differ) operation(at place, op declaration.Operation) {
	// The old body says what is withdrawn, because the withdrawal's own body may differ.
	verb, sign, body := "withdrawn", 1, cmp.Or(at.old, at.new)
	if op == declaration.Reinstate {
		verb, sign, body = "reinstated", -1, at.new
	} else if op != declaration.Withdraw {
		return
	}
	kind, _ := declaration.KindOf(body)
	at.path = string(kind) + "." + verb
	if t := body.GetCommitment().GetNegative().GetTerm(); t != nil {
		at.item = messageValue(t.ProtoReflect())
	}
	c := at.change(Value{}, Value{}).about(TopicRecord)
	if rule, ok := rules()[string(kind)+".withdrawn"]; ok {
		c = c.about(rule.Topic).with(weakensIfPositive(sign))
	}
	d.add(at, c)
}

// bookkeeping lists the fields of Body that don't describe the declared thing, and the words,
// which are compared as whole cells.
var bookkeeping = []string{"nonce", "language", "reason", "nickname", "source_id", "imported_from", "source", "replaces", "revealed", "words"}

// records compares at.old with at.new.
func (d *differ) records(at place) {
	d.compared++
	// The city decides how much there is to compare. If running out were neutral, padding would hide a weakening.
	spent := d.compared > maxCompared || d.bytes > maxBytes || at.old == nil && len(d.read) >= maxLookups
	if at.old == nil || spent {
		at.keep, at.blank = nil, false
		d.add(at, at.in(FieldUnknown).change(Value{}, Value{}).about(TopicRecord).with(weakensIf(spent)))
		return
	}
	if !namesSource(at.old) && namesSource(at.new) && !d.disowned && at.old.GetRecord() != nil { // From now on, filling in a blank is neutral.
		source := cmp.Or(append([]string{at.new.GetSourceId()}, at.new.GetImportedFrom()...)...)
		d.add(at, at.in("imported_from").change(Value{}, stringValue(source)).about(TopicRecord).with(Weakens))
	}
	// A program that knows no words must run out at the same record, or its scores would differ.
	d.bytes += proto.Size(declaration.WithoutWords(at.old)) + proto.Size(declaration.WithoutWords(at.new))
	lists, done := d.listedSites(at)
	if !done && !d.asRuled {
		done = d.sitesInBodies(at)
	}
	d.fields(at, d.asCompared(at.old, lists, done).ProtoReflect(), d.asCompared(at.new, lists, done).ProtoReflect(), bookkeeping...)
	d.words(at)
}

// fields compares the fields of two messages, apart from those in skip.
func (d *differ) fields(parent place, a, b protoreflect.Message, skip ...string) {
	fields := a.Descriptor().Fields()
	for i := range fields.Len() {
		fd := fields.Get(i)
		if slices.Contains(skip, string(fd.Name())) || a.Has(fd) == b.Has(fd) && (!a.Has(fd) || a.Get(fd).Equal(b.Get(fd))) {
			continue
		}
		at := parent.in(fd.Name())
		at.blank = !a.Has(fd) && slices.Contains(blanks, at.path) && namesSource(at.old)
		at.stated = at.completes && !a.Has(fd) && !d.withholds(at.old, at.path)
		at.blank = at.blank || !a.Has(fd) && d.withholds(at.old, at.path)
		at.first, at.lost, at.said = !a.Has(fd) && d.wasOpen(at), at.answers && !b.Has(fd), nil
		if at.first {
			at.said = textsIn(fd, b.Get(fd))
		}
		switch {
		case !b.Has(fd) && d.withholds(at.new, at.path) && !d.withholds(at.old, at.path): // The value is hidden, not gone.
		case !a.Has(fd) && d.withholds(at.old, at.path) && reveals(at.new, at.path): // The value is shown, not new.
		case rules()[at.path].Weakens == Linked || at.path == "deployment.assessments":
			d.links(at, items(a, fd), items(b, fd))
		case fd.IsList():
			d.list(at, fd, items(a, fd), items(b, fd))
		case fd.Message() == nil, a.Has(fd) != b.Has(fd) && slices.Contains(wholes, fd.Message().Name()):
			d.value(at, fieldValue(a, fd), fieldValue(b, fd))
		default:
			d.message(at, a.Get(fd).Message(), b.Get(fd).Message())
		}
	}
}

// reveals reports whether a body gives the salt of a value. The record's page says whether that matches.
func reveals(body *declarationv1.Body, path string) bool {
	return slices.ContainsFunc(body.GetRevealed(), func(r *declarationv1.Revealed) bool { return withoutItems(r.GetFieldPath()) == path })
}

// withoutItems turns the path of a withheld value, such as "deployment.parties[1].contract_ref",
// into that of its field. The items of a list are paired by what they say, not by their number.
func withoutItems(path string) string {
	steps, _ := declaration.SplitPath(path)
	names := make([]string, len(steps))
	for i, step := range steps {
		names[i] = step.Name
	}
	return strings.Join(names, ".")
}

// withholds reports whether a body withholds a field that may be withheld. A hostile node can let in any other.
func (d *differ) withholds(body *declarationv1.Body, path string) bool {
	if d.withheld[body] == nil { // A hostile body has thousands, and as many fields to compare.
		d.withheld[body] = map[string]bool{}
		for _, w := range body.GetWithheld() {
			d.withheld[body][withoutItems(w.GetFieldPath())] = true
		}
	}
	return d.withheld[body][path] &&
		slices.ContainsFunc(fieldsOf(path), func(fd protoreflect.FieldDescriptor) bool { return declaration.RulesOf(fd).GetMayWithhold() })
}

// namesSource reports whether a body says that it was imported.
func namesSource(b *declarationv1.Body) bool {
	return b.GetSourceId() != "" || len(b.GetImportedFrom()) > 0
}

// blanks are the lists that an import leaves empty although every system has them. A city that
// fills them in weakens nothing.
var blanks = []string{"deployment.purpose", "deployment.tech", "deployment.data_uses",
	"data_use.purposes", "data_use.categories", "data_use.subjects", "data_use.retention"}

// wholes are the messages that come and go in one change. Others do so field by field.
var wholes = []protoreflect.Name{"LocalizedText", "Term", "Point", "Area", "LegalBasis", "Party", "Purpose", "Attachment", "Exemption", "Budget"}

// value reports that a value came, went or differs.
func (d *differ) value(at place, old, new Value) {
	c := at.change(old, new)
	if test := rules()[at.path].Weakens; test == MoreUnits || test == MoreSites {
		c.Effect = d.devicesEffect(at, test)
	}
	d.add(at, c)
}

// message compares two messages. One of them may be absent, unless they are wholes.
func (d *differ) message(at place, a, b protoreflect.Message) {
	switch old := a.Interface().(type) {
	case *declarationv1.LocalizedText:
		d.text(at, old, as[*declarationv1.LocalizedText](b))
	case *declarationv1.Term:
		// The words of a city's own term are all that it says, so other words make another term.
		new := as[*declarationv1.Term](b)
		if old.GetScheme() == new.GetScheme() && old.GetCode() == new.GetCode() && !reworded(old.GetOther(), new.GetOther()) {
			return
		}
		if list, ok := strings.CutSuffix(at.path, ".term"); ok && rules()[at.path].Field == "" {
			at.path, at.item = list, Value{}
		}
		d.value(at, messageValue(a), Value{})
		d.value(at, Value{}, messageValue(b))
	case *declarationv1.Point, *declarationv1.Area, *declarationv1.Budget:
		d.value(at, messageValue(a), messageValue(b))
	case *declarationv1.Retention:
		d.retention(at, old, as[*declarationv1.Retention](b))
	case *declarationv1.GovernmentAccess:
		d.access(at, old, as[*declarationv1.GovernmentAccess](b))
	default:
		d.fields(at, a, b)
	}
}

func as[T proto.Message](m protoreflect.Message) T {
	t, _ := m.Interface().(T)
	return t
}

// text reports a rewording. A translation that is added is no change, unless the words are a promise.
func (d *differ) text(at place, old, new *declarationv1.LocalizedText) {
	switch {
	case !reworded(old, new):
		if rules()[at.path].Weakens == Changed && len(new.GetTexts()) > len(old.GetTexts()) { // Readers of that language get other words.
			d.add(at, at.change(textValue(old), textValue(new)).about(TopicWording).with(Neutral))
		}
	case at.path == "data_use.summary" && repeatsPurpose(at.old) && repeatsPurpose(at.new) && reworded(purposeOf(at.old), purposeOf(at.new)):
	case at.path == "data_use.prohibited_uses" || at.path == "commitment.negative.term":
		// Here the words are the promise.
		d.value(at, textValue(old), Value{})
		d.value(at, Value{}, textValue(new))
	case rules()[at.path].Weakens == Changed:
		at.texts = rewordings(old, new)
		d.value(at, textValue(old), textValue(new))
	case at.path == "data_use.purposes.text" && at.item.Type == "text": // It has no term, and only its start is the same.
		at.texts = rewordings(old, new)
		d.add(at, at.change(textValue(old), textValue(new)).about(TopicWording).with(NotCompared))
	default:
		at.texts = rewordings(old, new)
		d.add(at, at.change(textValue(old), textValue(new)).about(TopicWording).with(Neutral))
	}
}

// reworded reports whether a language of the old text reads differently, or is gone. Otherwise a city could drop a language
// and bring it back with other words, or put an "en-GB" text before the "en" one, which readers would then be shown.
func reworded(old, new *declarationv1.LocalizedText) bool {
	if max(len(old.GetTexts()), len(new.GetTexts())) > maxLanguages { // The door refuses so many, but pages would show any of them.
		return !proto.Equal(old, new)
	}
	was, is := old.GetTexts(), new.GetTexts()
	shown := func(texts []*declarationv1.Text, tag string) string {
		base, _, _ := strings.Cut(tag, "-")
		for _, t := range texts {
			if other, _, _ := strings.Cut(t.GetLang(), "-"); strings.EqualFold(other, base) {
				return t.GetValue()
			}
		}
		return ""
	}
	return (old == nil) != (new == nil) || len(was) == 0 && len(is) > 0 || slices.ContainsFunc(was, func(a *declarationv1.Text) bool {
		kept := slices.ContainsFunc(is, func(b *declarationv1.Text) bool {
			return a.GetLang() == b.GetLang() && strings.EqualFold(a.GetValue(), b.GetValue())
		})
		return !kept || !strings.EqualFold(shown(was, a.GetLang()), shown(is, a.GetLang()))
	})
}

// retention compares two retention items, of which one may be nil. Mode, duration, date and
// event together are one value.
func (d *differ) retention(at place, old, new *declarationv1.Retention) {
	item := cmp.Or(new, old)
	at.item = at.name
	if item.GetWhat() != nil {
		at.item = textValue(item.GetWhat())
	}
	c := at.change(periodOf(old), periodOf(new))
	// Only an item that comes is harmless. If one could go unnoticed, it could come back with a longer period.
	if old == nil && new.GetIdentifiability() == declarationv1.Identifiability_IDENTIFIABILITY_NONE {
		c.Effect = Neutral
	}
	// An event may hold a period, so the change of its cell tells it, as not compared.
	isInWords := c.Effect == Neutral && quotes(at.old, old.GetEvent()) && quotes(at.new, new.GetEvent()) &&
		old.GetEvent().GetTexts()[0].GetValue() != new.GetEvent().GetTexts()[0].GetValue()
	if c.Old.Type != c.New.Type || c.Old.Code != c.New.Code || !isInWords && reworded(old.GetEvent(), new.GetEvent()) {
		period := at
		period.texts = rewordings(old.GetEvent(), new.GetEvent())
		d.add(period, c)
	}
	if old != nil && new != nil {
		d.fields(at, old.ProtoReflect(), new.ProtoReflect(), "mode", "duration", "until", "event")
	}
}
