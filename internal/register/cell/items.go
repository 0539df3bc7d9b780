package cell

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const commas = ",，،"

// Items divides a cell that lists things: at line breaks, semicolons and 、, and at a comma between
// two names of at most five words. It divides nothing within brackets, and never at a comma before
// a legal form or within a sentence. The items have no bullets.
func Items(s string) (items []string) {
	for _, line := range cutAfter(s, "\n;；؛、") {
		parts := cutAfter(strings.TrimLeft(line, "-–•·*・● "), commas)
		start := 0
		for i := 1; i < len(parts) && !isClause(parts[i-1]) && !isClause(parts[i]); i++ {
			if isShort(parts[i-1]) && isShort(parts[i]) && !continues(parts[i]) && !(hasWord("of", parts[i-1]) && hasWord("plus", parts[i])) {
				items, start = appendItem(items, parts[start:i]), i
			}
		}
		items = appendItem(items, parts[start:])
	}
	return items
}

func appendItem(items, parts []string) []string {
	item := strings.Join(strings.Fields(strings.Trim(strings.Join(parts, ""), " \n;；؛、"+commas)), " ")
	if first, rest, ok := strings.Cut(item, " "); ok && items != nil && is("and", first) {
		item = rest
	}
	if item == "" {
		return items
	}
	return append(items, item)
}

// cutAfter cuts a text behind each of the marks that stands outside brackets.
func cutAfter(s, marks string) (parts []string) {
	isPaired := strings.Count(s, "(")+strings.Count(s, "（") == strings.Count(s, ")")+strings.Count(s, "）")
	start, depth := 0, 0
	for i, r := range s {
		switch {
		case isPaired && (r == '(' || r == '（'):
			depth++
		case depth > 0 && (r == ')' || r == '）'):
			depth--
		case depth == 0 && strings.ContainsRune(marks, r):
			end := i + utf8.RuneLen(r)
			parts, start = append(parts, s[start:end]), end
		}
	}
	return append(parts, s[start:])
}

// wordsOf returns the words of a text that stand before a remark in brackets.
func wordsOf(s string) []string {
	if i := strings.IndexAny(s, "(（"); i > 0 && strings.ContainsFunc(s[:i], unicode.IsLetter) {
		s = s[:i]
	}
	return strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(";；؛、"+commas, r) })
}

func isShort(s string) bool { return len(wordsOf(s)) <= 5 }

// continues reports whether what follows a comma belongs to the name before it: a legal form, or
// the rest of a number.
func continues(part string) bool {
	digits, _ := cutDigits(part)
	all := wordsOf(strings.ReplaceAll(part, ".", ""))
	return len(digits) == 3 || len(all) > 0 && (is("form", fold(strings.Join(all, ""))) || len(all[0]) > 2 && is("form", fold(all[0])) && strings.Contains(part, "."))
}

// isClause reports whether a text has a word that only a sentence has. In "On Device Research" and
// "Open To All" the capitals tell that it is a name.
func isClause(s string) bool {
	all := wordsOf(s)
	for i, word := range all {
		isLower := word == strings.ToLower(word)
		opens := i == 0 && (isLower || len(all) == 1 && word != strings.ToUpper(word) || len(all) > 1 && all[1] == strings.ToLower(all[1]))
		word = strings.TrimRight(fold(word), ".")
		if i == 0 && is("past", word) || opens && is("opener", word) || (opens || isLower) && is("clause", word) {
			return true
		}
	}
	return unspaced(s) && hasPart("within", s)
}

// hasWord reports whether a word of some kind follows the first word of a text.
func hasWord(kind, s string) bool {
	all := wordsOf(s)
	return len(all) > 1 && slices.ContainsFunc(all[1:], func(word string) bool { return is(kind, fold(word)) })
}

// hasPart reports whether a word of some kind stands anywhere in a text.
func hasPart(kind, s string) bool {
	for word := range words()[kind] {
		if strings.Contains(s, word) {
			return true
		}
	}
	return false
}

// Names returns those of a cell's [Items] that can be the name of an organisation, and the others.
// What goes on from a sentence is no name either: "Never shared with:" may stand above a list.
func Names(s string) (names, others []string) {
	inSentence, underHeading := false, false
	for _, item := range Items(s) {
		first, _ := utf8.DecodeRuneInString(item)
		underHeading = underHeading || strings.HasSuffix(item, ":") || strings.HasSuffix(item, "：") || strings.Contains(item, ": ") && isClause(item)
		if inSentence = underHeading || inSentence && !unicode.IsUpper(first) || !isName(item); inSentence {
			others = append(others, item)
		} else {
			names = append(names, item)
		}
	}
	return names, others
}

func isName(s string) bool {
	const mostWords, mostLetters = 8, 200
	if _, remark, _ := strings.Cut(s, "("); isClause(strings.TrimSuffix(remark, ")")) { // "Police (never)"
		return false
	}
	return len(strings.Fields(s)) <= mostWords && utf8.RuneCountInString(s) <= mostLetters && strings.ContainsFunc(s, unicode.IsLetter) &&
		!isClause(s) && !slices.ContainsFunc(cutAfter(s, commas)[1:], func(part string) bool { return !continues(part) })
}
