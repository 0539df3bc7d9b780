package interview

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Reply is what somebody wrote for one question of an inquiry.
type Reply struct {
	Key string // see Asked.Key
	// Label is the question as they saw it.
	Label string
	// Texts are the cells that they filled. Options are named by their labels.
	Texts []string
	// Hidden says that a cell was out of sight, and ForAll that it was given for many systems.
	Hidden, ForAll bool
}

// Verdict says what became of a reply, or of a question without one.
type Verdict string

// The verdicts. The last two are about questions that got no answer.
const (
	Taken     Verdict = "taken"
	Same      Verdict = "same"     // the draft said so already
	Conflict  Verdict = "conflict" // the draft said something else
	Unread    Verdict = "unread"   // it is not understood
	Unsent    Verdict = "unsent"   // it names a document that is not there
	Unplaced  Verdict = "unplaced" // its question does not apply, or the draft can't hold it
	Assumed   Verdict = "assumed"  // the other answers have answered the question
	StillOpen Verdict = "open"
)

// Outcome is a verdict with what an officer needs to check it.
type Outcome struct {
	Verdict Verdict
	Reply   Reply
	// Page is the id of the question's page, or "" if the interview does not have the question.
	Page string
	// Theirs is the reply as it was understood, or what is assumed. Ours is what the draft said.
	Theirs, Ours []words.Phrase
	// Problem is the id of a message that says why a reply is Unread.
	Problem string
	// Documents are the names that a reply gives: all of them, or if it is Unsent the missing ones.
	Documents []string
	// Choice names a Conflict for Taking.Prefers. Equal conflicts of several batches have one name.
	Choice string
	// Unknown are the parts of an Unread reply that name no option, and Mends what can be taken instead.
	Unknown []Unknown
	Mends   []Mend

	values []string
}

// Taking is what TakeReplies asks of its caller.
type Taking struct {
	// Prefers reports whether a reply is to replace the draft's answer.
	Prefers func(choice string) bool
	// Mended reports whether the Mend of a name is to stand for its reply. It may be nil.
	Mended func(name string) bool
	// Document returns a document that came with the replies, and the name under which it will be
	// saved beside the draft. Its content is nil if no document of that name came.
	Document func(name string) (saveAs string, content []byte)
}

// held is a question's answer before any reply was taken.
type held struct {
	blank  bool
	values []string
	told   []words.Phrase
}

// replying is one batch while it takes replies.
type replying struct {
	*Batch
	Taking
	left     map[string]Reply
	before   map[string]held
	outcomes []Outcome
	given    []given // since the batch was last settled
}

type given struct {
	q      *Question
	values []string
}

// TakeReplies writes replies into the batch, which must have been opened in the language of the
// inquiry. Each reply gets one outcome. No two replies may have the same key.
func (b *Batch) TakeReplies(replies []Reply, how Taking) []Outcome {
	r := &replying{Batch: b, Taking: how, left: map[string]Reply{}, before: map[string]held{}}
	for _, reply := range replies {
		r.left[reply.Key] = reply
	}
	for _, m := range b.meet() {
		if _, known := r.before[m.key]; !known {
			r.before[m.key] = held{m.blank, b.Answer(m.Question), b.inWords(m.Question, b.Answer(m.Question))}
		}
	}
	for r.takePage() {
	}
	for _, reply := range replies {
		if _, isLeft := r.left[reply.Key]; isLeft {
			r.outcomes = append(r.outcomes, Outcome{Verdict: Unplaced, Reply: reply})
		}
	}
	r.review()
	return r.outcomes
}

// takePage takes the replies to the first page that has some, and reports whether there was one.
// They may change the other pages.
func (r *replying) takePage() bool {
	n := len(r.left)
	if n == 0 {
		return false
	}
	derived, summary := r.derive(), r.summary()
	for _, p := range r.Pages() {
		if p.ID != Why {
			r.takeAll(p, p.Questions)
		}
		if len(r.left) == n {
			continue
		}
		r.derived = r.settle(derived)
		r.insist()
		if r.hasSummary(summary) && r.summary() != summary {
			r.set(publicSummary, r.summary())
		}
		return true
	}
	return false
}

// insist gives again the answers that settling has changed. It takes an answer that equals what
// the desk had derived for a derived one, and lets it follow the other answers.
func (r *replying) insist() {
	for _, g := range r.given {
		if g.q.field && g.q.seen == "" && !strings.Contains(g.q.path, "[new]") && r.Digest(g.q) != digest(g.q, g.values) {
			r.apply(g.q, g.values)
			r.derived = r.settle(r.derived)
		}
	}
	r.given = nil
}

func (r *replying) takeAll(p *Page, questions []*Question) {
	for _, q := range questions {
		chosen := r.Answer(q)
		if reply, ok := r.left[r.keyOf(q)]; ok && q.Widget != Group {
			delete(r.left, reply.Key)
			o := Outcome{Reply: reply, Page: p.ID}
			if q.Widget == File {
				r.takeDocuments(q, &o)
			} else if r.takeValues(q, &o) {
				chosen = o.values // Some options hold only with the answer that they ask for.
			}
			r.outcomes = append(r.outcomes, o)
		}
		for _, o := range q.Options {
			if slices.Contains(chosen, o.Value) {
				r.takeAll(p, o.Then)
			}
		}
		r.takeAll(p, q.Beside)
	}
}

// takeValues gives a reply its verdict, and reports whether it is now the question's answer.
func (r *replying) takeValues(q *Question, o *Outcome) bool {
	if o.values, o.Problem = r.readReply(q, o.Reply.Texts); o.Problem == wrongOption {
		r.mend(q, o)
	}
	if o.Problem != "" {
		o.Verdict = Unread
		return false
	}
	o.Theirs = r.inWords(q, o.values)
	was := r.before[o.Reply.Key]
	if r.hasItem(q, o.values) {
		o.Verdict = Same
		return true
	}
	isTaken, values := r.judge(o, digest(q, was.values) == digest(q, o.values)), o.values
	if !isTaken {
		values = was.values // Another option of the question above it may have taken it away.
	}
	if values == nil {
		return false
	}
	if r.Digest(q) != digest(q, values) {
		r.apply(q, values)
	}
	r.given = append(r.given, given{q, values})
	return isTaken
}

// judge compares a reply with what the draft said, and reports whether the reply is to stand.
func (r *replying) judge(o *Outcome, isSame bool) bool {
	switch was, known := r.before[o.Reply.Key]; {
	case isSame:
		o.Verdict = Same
	case !known || was.blank:
		o.Verdict = Taken
	default:
		o.Verdict, o.Ours = Conflict, was.told
		o.Choice = fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", [][]string{{o.Reply.Key}, o.Reply.Texts, was.values})))
		return r.Prefers(o.Choice)
	}
	return true
}

// hasItem reports whether a question adds an item to a list that has it already.
func (b *Batch) hasItem(q *Question, values []string) bool {
	list, rest, adds := strings.Cut(q.path, "[new]")
	for i := 0; adds && i < b.count(list); i++ {
		if slices.Equal(b.get(fmt.Sprintf("%s[%d]%s", list, i, rest)), values) {
			return true
		}
	}
	return false
}

// readReply turns cells into what a form would send, and reads that as a form is read.
func (b *Batch) readReply(q *Question, texts []string) (values []string, problem string) {
	sent := slices.Clone(texts)
	switch q.Widget {
	case Options, Menu:
		byLabel, _ := b.optionLabels(q)
		sent = nil
		for _, text := range texts {
			named := optionsNamed(text, byLabel)
			if named == nil {
				return nil, wrongOption
			}
			sent = append(sent, named...)
		}
	case Lines, Places:
		sent = []string{strings.Join(texts, "\n")}
	default:
	}
	if !q.Many && slices.ContainsFunc(sent, func(s string) bool { return s != sent[0] }) {
		return nil, "colleague.wrong.several"
	}
	if q.Options == nil && slices.ContainsFunc(texts, func(text string) bool { return !cell.Said(text) }) {
		return nil, "colleague.wrong.unsaid" // A dash or "don't know" must not be published as a law or a name.
	}
	if q.Widget == Duration {
		iso := b.period(sent[0])
		if iso == "" {
			return nil, "colleague.wrong.duration"
		}
		amount, unit := SplitDuration(iso)
		sent = []string{amount, unit}
	}
	values, problem = (&filling{Batch: b, form: Form{q.Name: sent}}).read(q)
	if problem == "" && values == nil {
		problem = "colleague.wrong.unsaid"
	}
	return values, problem
}

// period reads a period with its unit in any language, or returns "". Arabic says one and two of a
// unit without a number.
func (b *Batch) period(text string) string {
	if iso, err := cell.Duration(text, ""); err == nil {
		return iso
	}
	for _, unit := range Units() {
		for _, amount := range []string{"1 ", "2 "} {
			if iso := parseDuration(amount + unit); table.Key(b.l.Duration(iso)) == table.Key(text) {
				return iso
			}
		}
	}
	return ""
}

// optionsNamed returns the values of the options that a text lists, or nil unless it knows all.
// Labels have commas of their own, so those are tried last.
func optionsNamed(text string, byLabel map[string]string) []string {
	for _, separators := range []string{"", "\n", semicolons, semicolons + commas} {
		var values []string
		for _, part := range split(text, separators) {
			values = append(values, byLabel[table.Key(part)])
		}
		if !slices.Contains(values, "") {
			return values
		}
	}
	return nil
}

func split(text, separators string) (parts []string) {
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(separators, r) }) {
		if part = strings.TrimSpace(part); part != "" {
			parts = append(parts, part)
		}
	}
	return parts
}

// takeDocuments attaches the documents that a reply names, once all of them are there.
func (r *replying) takeDocuments(q *Question, o *Outcome) {
	names := split(strings.Join(o.Reply.Texts, "\n"), semicolons)
	if len(names) == 0 || slices.ContainsFunc(names, func(name string) bool { return !cell.Said(name) }) {
		o.Verdict, o.Problem = Unread, "colleague.wrong.unsaid"
		return
	}
	if len(names) > 1 && !q.Many {
		o.Verdict, o.Problem = Unread, "colleague.wrong.several"
		return
	}
	for _, name := range names {
		if _, content := r.Document(name); content == nil {
			o.Verdict, o.Documents = Unsent, append(o.Documents, name)
		}
		o.Theirs = append(o.Theirs, words.Own(name, ""))
	}
	if o.Verdict == Unsent {
		return
	}
	o.Documents = slices.Clone(names)
	isAttached := func(name string) bool {
		_, content := r.Document(name)
		p, _ := r.find(q.path, false)
		sum := sha256.Sum256(content)
		return p.d != nil && r.has(q.path) && slices.ContainsFunc(p.d.Files, func(f draft.File) bool { return f.SHA256 == sum })
	}
	if q.Many { // A list takes further documents, and loses none.
		delete(r.before, o.Reply.Key)
	}
	if !r.judge(o, len(slices.DeleteFunc(slices.Clone(names), isAttached)) == 0) {
		return
	}
	for _, name := range names {
		if saveAs, content := r.Document(name); !isAttached(name) && r.Attach(q, saveAs, content) != nil {
			o.Verdict, o.Problem = Unread, "desk.error.upload"
		}
	}
}

// inWords returns values of a question as the officer reads them, all of them and in full.
func (b *Batch) inWords(q *Question, values []string) (out []words.Phrase) {
	for _, value := range values {
		if o := q.option(value); o != nil {
			out = append(out, o.Label)
		} else {
			out = append(out, b.valueLabel(b.describe(q.path), value))
		}
	}
	return out
}

// review compares the outcomes with what the draft says in the end, and adds those of the questions
// without an answer. A record can't hold every answer alone: "nothing else" counts only once another
// question is answered, and then it counts even if nobody said it.
func (r *replying) review() {
	now, replied := map[string]*Question{}, map[string]bool{}
	all := slices.DeleteFunc(r.meet(), func(m met) bool { return m.under != nil })
	for _, m := range all {
		now[m.key] = m.Question
	}
	for i := range r.outcomes {
		o := &r.outcomes[i]
		q := now[o.Reply.Key]
		isLost := q != nil && o.values != nil && r.Digest(q) != digest(q, o.values) && !r.hasItem(q, o.values)
		if o.Verdict == Taken && isLost {
			o.Verdict = Unplaced
		}
		replied[o.Reply.Key] = o.Verdict == Taken || o.Verdict == Same || o.Verdict == Conflict
	}
	for _, m := range all {
		o := Outcome{Page: m.page.ID, Reply: Reply{Key: m.key, Label: LabelUnder(m.topic, m.Label)}}
		was, known := r.before[m.key]
		switch answer := r.Answer(m.Question); {
		case replied[m.key]:
			continue
		case len(answer) == 0 && r.isMissing(m.Question):
			o.Verdict = StillOpen
		case len(answer) > 0 && (was.blank || !known && answer[0] == none):
			o.Verdict, o.Theirs = Assumed, r.inWords(m.Question, answer)
		default:
			continue
		}
		r.outcomes = append(r.outcomes, o)
	}
}

// LabelUnder returns a question's label so that it can be read alone: below its topic, if that is
// not nil.
func LabelUnder(topic, label words.Phrase) string {
	if topic.String() == label.String() {
		return label.String()
	}
	return strings.TrimSpace(topic.String() + "\n" + label.String())
}
