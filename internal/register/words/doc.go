// Package words is the message catalogue of the pages, feeds, commands and notices. It also
// writes numbers, dates, durations and the fields and values of a declaration in plain words.
//
// # Messages
//
// messages/AREA.LANGUAGE.json is a flat go-i18n file whose ids begin with "AREA.":
//
//	"format.quote": "“{text}”",
//	"format.days": {"one": "{n} day", "other": "{n} days"}
//
// A message is plain text with placeholders in braces. The argument n selects the CLDR plural
// form. If n is 0 and the message "ID.none" exists, that message is used instead. A file is
// parsed when its first message is needed, so a command pays only for what it prints.
//
// To add a language, choose its words in GLOSSARY.md, translate every *.en.json and add it to
// countryNames. The tests fail on a missing message, plural form or placeholder. A language with only
// the form "other" has plain strings. The labels of terms are in package vocabulary.
//
// # What it does not do
//
// It never translates a city's own words: a [Phrase] keeps them apart, with their language. It
// does not escape a Phrase; the page or terminal that shows it does.
package words
