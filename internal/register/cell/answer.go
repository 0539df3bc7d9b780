package cell

import (
	"errors"
	"strings"
	"unicode"
)

// maxShort is the length in bytes beyond which a cell is no placeholder, count, date or period.
const maxShort = 100

var errYesNo = errors.New("it is neither yes nor no")

// Said reports whether a cell holds more than a placeholder such as "N/A", "unbekannt" or a dash.
// "None", "no" and "0" are answers, so they are said.
func Said(s string) bool {
	s = strings.TrimSpace(s)
	// This is asked of every cell, and most have a digit that no placeholder has.
	if len(s) > maxShort || strings.ContainsAny(s, "123456789") {
		return true
	}
	s = fold(s)
	if strings.Trim(s, ` -_?.,;/[]{}()"'…ー─・؟`) == "" {
		return false
	}
	return !is("unsaid", strings.TrimRight(s, ".。"))
}

// YesNo reads a word or a mark for yes or no, perhaps with the letter of a choice before it
// ("a) Yes") or a remark behind a yes ("Yes - since May"). The letter x is a tick, and so yes.
func YesNo(s string) (yes bool, err error) { return YesNoIn(s, "") }

// IsQualifiedYes reports whether words follow a yes, as in "Yes, once legal has agreed".
func IsQualifiedYes(s string) bool {
	s = strings.TrimRight(fold(s), ".。!")
	word, remark := cutLetters(withoutChoice(s))
	return !is("yes", s) && is("yes", word) && remark != ""
}

// withoutChoice takes away the letter of a choice, as in "a) yes".
func withoutChoice(s string) string {
	if len(s) > 3 && s[0] >= 'a' && s[0] <= 'z' && s[1] == ')' {
		return strings.TrimSpace(s[2:])
	}
	return s
}

// YesNoIn is [YesNo] for a table in a known language. In Chinese, Japanese and Korean the letters
// O and X stand for a circle and a cross, so there X is no.
func YesNoIn(s, language string) (yes bool, err error) {
	language, _, _ = strings.Cut(language, "-")
	circles := language == "ja" || language == "ko" || language == "zh"
	wide := strings.ContainsAny(s, "Ｘｘ")
	s = strings.TrimRight(fold(s), ".。!")
	switch {
	case s == "x":
		return !circles && !wide, nil
	case s == "1", s == "1.0", s == "o" && circles, is("yes", s):
		return true, nil
	case s == "0", s == "0.0", is("no", s):
		return false, nil
	}
	word, remark := cutLetters(withoutChoice(s))
	yes = is("yes", word)
	// A remark takes a no back in part: "No, except number plates".
	if len(word) < 2 || (!yes && (!is("no", word) || remark != "")) || !isRemark(remark) {
		return false, errYesNo
	}
	// "Yes, no" and "Yes (A), No (B)" are two answers.
	other := "yes"
	if yes {
		other = "no"
	}
	for part := range strings.FieldsFuncSeq(remark, func(r rune) bool { return r != ' ' && !unicode.IsLetter(r) }) {
		if part = strings.TrimSpace(part); len(part) > 1 && is(other, part) {
			return false, errYesNo
		}
	}
	return yes, nil
}

// isRemark reports whether what follows an answer is set apart from it. "No idea", "non-public"
// and "No. 5" only begin like an answer.
func isRemark(s string) bool {
	if rest, ok := strings.CutPrefix(s, ". "); ok {
		word, _ := cutLetters(rest)
		return len(word) > 1
	}
	for _, mark := range []string{" -", "- ", ",", ":", ";", "(", " (", " :", "、", "。", "،"} {
		if strings.HasPrefix(s, mark) {
			return true
		}
	}
	return s == ""
}
