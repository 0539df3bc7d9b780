package desk

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file makes the data of templates/review.html, which shows the rows of a review whole.

// reviewRow is one row with its cells and its margin.
type reviewRow struct {
	link
	Key      string
	About    []words.Phrase // where it stands in the file, and the like
	Effect   changes.Effect
	Warnings []words.Phrase // why it needs a tick of its own
	Effects  []effect
	Cells    []reviewCell
	Margin   []marginCell
	Remarks  []words.Phrase

	// Tick stands before the row's name, and Other below its cells. Either may be nil.
	Tick, Other *checkbox
	Renaming    *renaming // nil unless it may be a record under another name
	CanOpen     bool      // see canOpen
}

// checkbox is a box in a row.
type checkbox struct {
	Name, Value string
	Label       words.Phrase // says what the tick does, if that is not to publish the row
	Chosen      bool
}

// reviewCell is a value as it was and as it will be. A new row has only Value.
type reviewCell struct {
	Label, Value words.Phrase
	Old, New     *markedText
}

// markedText is a whole value, of which Part differs from the other side.
type markedText struct{ Before, Part, After words.Phrase }

type marginCell struct {
	Text   words.Phrase
	IsRare bool
}

// reviewRowOf returns a row without its boxes.
func reviewRowOf(l *words.Language, city words.Phrase, row update.ReviewedRow) *reviewRow {
	out := &reviewRow{link: link{Text: words.Own(row.Name, "")}, Key: row.Key, Effect: changes.Neutral}
	out.Warnings = tables.SayWaiting(l, row)
	if row.Line > 0 && !row.IsList {
		out.About = append(out.About, sayLine(l, row.Line, row.Sheet))
	}
	if row.IsPlace && row.List != "" {
		out.About = append(out.About, words.Own(row.List, ""))
	}
	if row.Translations {
		out.Remarks = append(out.Remarks, l.Say("update.translations"))
	}

	for _, c := range row.Cells {
		out.Cells = append(out.Cells, reviewCellOf(c, row.State == update.Changed))
	}
	for _, c := range row.Margin {
		label, value := tables.SayMargin(l, c)
		out.Margin = append(out.Margin, marginCell{l.Say("pages.pair", "name", label, "value", value), c.IsRare})
	}

	if row.State != update.Changed {
		return out
	}
	for _, c := range row.Changes {
		if c.Effect == changes.Weakens {
			out.Effect = changes.Weakens
		}
		if c.Effect == changes.Weakens || c.Effect == changes.Strengthens {
			out.Effects = append(out.Effects, effect{Effect: c.Effect, Text: c.Sentence(l, city)})
		}
	}
	return out
}

// sayLine names a row's place in its file.
func sayLine(l *words.Language, line int, sheet string) words.Phrase {
	at := l.Say("desk.account.line", "line", strconv.Itoa(line))
	if sheet != "" {
		return slices.Concat(words.Own(sheet, ""), words.Plain(" · "), at)
	}
	return at
}

// shortTexts is how many bytes an old and a new text may have together to be marked as wholes.
const shortTexts = 120

func reviewCellOf(c update.ReviewedCell, isChanged bool) reviewCell {
	out := reviewCell{Label: slices.Clone(c.Label)}
	if len(out.Label) > 0 && !out.Label[0].Own {
		out.Label[0].Text = words.Capital(out.Label[0].Text)
	}
	if c.Old == nil && !isChanged {
		out.Value = c.New
		return out
	}

	if c.Old != nil {
		out.Old = &markedText{Part: c.Old}
	}
	if c.New != nil {
		out.New = &markedText{Part: c.New}
	}
	if len(c.Old) == 1 && len(c.New) == 1 && len(c.Old[0].Text)+len(c.New[0].Text) > shortTexts {
		start, end := sharedEnds(c.Old[0].Text, c.New[0].Text)
		out.Old = markBetween(c.Old[0], start, end)
		out.New = markBetween(c.New[0], start, end)
	}
	return out
}

// sharedEnds returns how many bytes two texts share at their start, and how many more at their end. Neither ends
// inside a word.
func sharedEnds(a, b string) (start, end int) {
	shorter := min(len(a), len(b))
	for start < shorter && a[start] == b[start] {
		start++
	}
	start = afterLastBreak(a[:start])

	for end < shorter-start && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	tail := a[len(a)-end:]
	if at := strings.IndexAny(tail, wordBreaks); at >= 0 {
		return start, len(tail) - at
	}
	return start, 0
}

// wordBreaks has the marks that end a clause in scripts without spaces too.
const wordBreaks = " \n。、，"

func afterLastBreak(text string) int {
	at := strings.LastIndexAny(text, wordBreaks)
	if at < 0 {
		return 0
	}
	_, size := utf8.DecodeRuneInString(text[at:])
	return at + size
}

func markBetween(whole words.Span, start, end int) *markedText {
	part := func(text string) words.Phrase {
		if text == "" {
			return nil
		}
		span := whole
		span.Text = text
		return words.Phrase{span}
	}
	text := whole.Text
	return &markedText{part(text[:start]), part(text[start : len(text)-end]), part(text[len(text)-end:])}
}
