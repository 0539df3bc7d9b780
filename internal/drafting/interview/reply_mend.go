package interview

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

const wrongOption = "colleague.wrong.option"

// What people put between the entries of a list in a cell.
const (
	semicolons = "\n;；؛"
	commas     = ",，、،"
)

// mostGuesses bounds the unknown parts of a reply that get a suggestion, and the words tried of each.
const mostGuesses = 10

// Unknown is a part of a reply that names no option.
type Unknown struct {
	Text string
	// Nearest is the label of the option that may be meant, or "".
	Nearest string
}

// Mend is an answer that the officer can take in place of a reply with unknown parts.
type Mend struct {
	// Name is for Taking.Mended. Equal mends of several batches have one name.
	Name   string
	Labels []string
}

// optionLabels returns the values of a question's options by the keys of their labels, and the labels.
func (b *Batch) optionLabels(q *Question) (byLabel map[string]string, labels []string) {
	byLabel = map[string]string{}
	for _, o := range b.choices(q) {
		if key := table.Key(o.Label.String()); byLabel[key] == "" {
			byLabel[key], labels = o.Value, append(labels, o.Label.String())
		}
	}
	return byLabel, labels
}

// mend finds the unknown parts of a reply, and offers it with the nearest options in their place, and
// without them. A guess becomes the answer only if the officer has chosen it.
func (r *replying) mend(q *Question, o *Outcome) {
	byLabel, labels := r.optionLabels(q)
	isKnown := func(part string) bool { return optionsNamed(part, byLabel) != nil }
	var guessed, rest []string
	for _, whole := range split(strings.Join(o.Reply.Texts, "\n"), semicolons) {
		parts := split(whole, commas)
		if !q.Many || isKnown(whole) || !slices.ContainsFunc(parts, isKnown) {
			parts = []string{whole} // Its commas may be those of a label.
		}
		for _, part := range parts {
			if isKnown(part) {
				guessed, rest = append(guessed, part), append(rest, part)
				continue
			}
			u := Unknown{Text: part}
			if len(o.Unknown) < mostGuesses {
				u.Nearest = nearestLabel(part, labels)
			}
			if o.Unknown = append(o.Unknown, u); u.Nearest != "" && !slices.Contains(guessed, u.Nearest) {
				guessed = append(guessed, u.Nearest)
			}
		}
	}
	for _, texts := range slices.CompactFunc([][]string{guessed, rest}, slices.Equal) {
		if texts == nil {
			continue
		}
		values, problem := r.readReply(q, texts)
		if problem != "" {
			continue
		}
		name := fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", [][]string{{o.Reply.Key}, o.Reply.Texts, texts})))
		if r.Mended != nil && r.Mended(name) {
			o.values, o.Problem, o.Unknown, o.Mends = values, "", nil, nil
			return
		}
		o.Mends = append(o.Mends, Mend{name, texts})
	}
}

// nearestLabel returns the label that is close to a text, or else to one of its words, or "".
func nearestLabel(text string, labels []string) string {
	each := strings.Fields(text)
	for i, word := range append([]string{text}, each[:min(len(each), mostGuesses)]...) {
		for _, label := range draft.Nearest(word, labels) {
			// Any two short Chinese words are few edits apart, and a word such as "data" begins labels
			// that have nothing to do with the rest of the text.
			if strings.ContainsAny(table.Key(label), table.Key(word)) && (i == 0 || !strings.Contains(label, " ")) {
				return label
			}
		}
	}
	return ""
}
