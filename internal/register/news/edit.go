package news

import (
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Limits of the changed words in a line.
const (
	maxSpots     = 3   // stretches that went or came
	maxSpotChars = 160 // of what went, and of what came
	contextChars = 70  // of what stayed, on each side
)

const ellipsis = "…"

// tokens returns a text's words and numbers, without case and punctuation. A percent sign and the
// sign of a number are no punctuation.
func tokens(text string) []string {
	letters := []rune(strings.ToLower(text))
	for i, r := range letters {
		isSign := r == '-' && i+1 < len(letters) && unicode.IsDigit(letters[i+1]) && (i == 0 || letters[i-1] == ' ')
		if (unicode.IsPunct(r) || r == '•') && r != '%' && !isSign {
			letters[i] = ' '
		}
	}
	return strings.Fields(string(letters))
}

// withoutPunctuation returns runs in which only words went or came. Elsewhere they spell the new text.
func withoutPunctuation(runs []changes.Run) (out []changes.Run) {
	keep := func(text string) {
		if n := len(out) - 1; n >= 0 && out[n].Op == changes.Kept {
			out[n].Text += text
		} else {
			out = append(out, changes.Run{Text: text})
		}
	}
	for len(runs) > 0 {
		if runs[0].Op == changes.Kept {
			keep(runs[0].Text)
			runs = runs[1:]
			continue
		}

		text, n := map[changes.Op]string{}, 0
		for ; n < len(runs) && runs[n].Op != changes.Kept; n++ {
			text[runs[n].Op] += runs[n].Text
		}
		next := "" // A sign belongs to the number that follows it.
		if n < len(runs) {
			next, _, _ = strings.Cut(runs[n].Text, " ")
		}
		if slices.Equal(tokens(text[changes.Deleted]+next), tokens(text[changes.Inserted]+next)) {
			keep(text[changes.Inserted])
		} else {
			out = append(out, runs[:n]...)
		}
		runs = runs[n:]
	}
	return out
}

func isChanged(r changes.Run) bool { return r.Op != changes.Kept }

// onlyPunctuates reports whether a text keeps all its words. An edit that was cut may hide some.
func onlyPunctuates(c changes.Change) bool {
	return hasWords(c) && !slices.ContainsFunc(c.Edits, func(e changes.Edit) bool {
		isCut := len(e.Runs) == 0 || e.Runs[len(e.Runs)-1].Text == " "+ellipsis
		return isCut || slices.ContainsFunc(withoutPunctuation(e.Runs), isChanged)
	})
}

// brief returns the first changed words of an edit, with some around them, or nil if it has none.
func brief(e *changes.Edit) *changes.Edit {
	if e == nil {
		return nil
	}
	runs, spots := withoutPunctuation(e.Runs), 0
	if !slices.ContainsFunc(runs, isChanged) {
		return nil
	}
	for i := range runs {
		text := runs[i].Text
		switch {
		case isChanged(runs[i]):
			runs[i].Text = head(text, maxSpotChars)
			continue
		case i == 0:
			runs[i].Text = tail(text, contextChars)
			continue
		}

		if spots++; spots == maxSpots || i == len(runs)-1 {
			if runs[i].Text = head(text, contextChars); i < len(runs)-1 && runs[i].Text == text {
				runs[i].Text += ellipsis
			}
			return &changes.Edit{Lang: e.Lang, Runs: runs[:i+1]}
		}
		if len([]rune(text)) > 2*contextChars {
			runs[i].Text = strings.TrimSuffix(head(text, contextChars), ellipsis) + " " + tail(text, contextChars)
		}
	}
	return &changes.Edit{Lang: e.Lang, Runs: runs}
}

func head(text string, chars int) string { return words.Shorten(words.Plain(text), chars).String() }

// tail returns the last characters of a text, from the start of a word if it can.
func tail(text string, chars int) string {
	letters := []rune(text)
	if len(letters) <= chars {
		return text
	}
	text = string(letters[len(letters)-chars:])
	if _, rest, _ := strings.Cut(text, " "); len(rest) > len(text)/2 {
		return ellipsis + " " + rest
	}
	return ellipsis + text
}
