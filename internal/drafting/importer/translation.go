package importer

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// maxLanguages is how many languages a text holds.
const maxLanguages = 12

// findTranslations notes the languages into which the mapping's columns translate.
func (im *importer) findTranslations() error {
	for _, c := range im.Mapping.Columns {
		switch _, tag := c.To.Translates(); {
		case tag == "" || slices.Contains(im.translations, tag):
		case im.opt.Quote:
			return fmt.Errorf("an observer signs no translation: write text or unused for the column %q", c.Head)
		case tag == im.lang:
			return fmt.Errorf("the column %q is given as a translation into %s, but that is the workspace's language: correct the mapping, or the language in cityproof.yaml", c.Head, tag)
		case len(im.translations) == maxLanguages-1:
			return fmt.Errorf("a text holds %d languages, and the column %q has one more", maxLanguages, c.Head)
		default:
			im.translations = append(im.translations, tag)
		}
	}
	return nil
}

// translate adds the row's translations to a text, which may be nil. The text is made of the cells of
// some fields. A language that lacks one of them is left out, because its readers would see less.
func (r *row) translate(text *declarationv1.LocalizedText, limit int, fields ...mapping.Field) {
	if text == nil {
		return
	}
	for _, tag := range r.im.translations {
		var cells []value
		var parts []string
		for _, f := range fields {
			if v, part := r.translation(f, tag); part != "" {
				cells = append(cells, v)
				parts = append(parts, part)
			}
		}
		if len(parts) < len(fields) {
			continue
		}

		for _, v := range cells {
			r.code(v)
		}
		whole := strings.Join(parts, "\n\n")
		fitted := fitTranslation(whole, limit)
		if fitted != whole {
			r.problem(cells[0], fmt.Sprintf("the translation is longer than %d characters: shortened in one of the record's texts", limit))
		}
		text.Texts = append(text.Texts, &declarationv1.Text{Lang: new(tag), Value: &fitted})
	}
}

// translation returns the first cell that translates a field into a language, and its cleaned text.
func (r *row) translation(f mapping.Field, tag string) (value, string) {
	for _, v := range r.said(f.In(tag)) {
		if text := r.cleaned(v, f != mapping.Name); text != "" {
			return v, text
		}
	}
	return value{}, ""
}

// fitTranslation cuts a text as its original is cut: a summary after its first sentence, if that fits.
func fitTranslation(text string, limit int) string {
	short, isCut := shorten(text, limit)
	if !isCut || limit != maxSummary {
		return short
	}
	first := firstSentence(text)
	if n := utf8.RuneCountInString(first); minSentence <= n && n <= maxSummary {
		return first
	}
	return short
}

// loseTranslations reports the cells that translate has put into no text.
func (r *row) loseTranslations() {
	for _, tag := range r.im.translations {
		for _, f := range mapping.Translatable() {
			for _, v := range r.said(f.In(tag)) {
				if !r.coded[valueKey{v.column, v.text}] {
					r.lose(v, Unfit)
					r.problem(v, "the translation is left out: the row lacks the text that it translates, or the translation of another part of that text")
				}
			}
		}
	}
}
