package prooffile

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/absence"
)

// Line is one claim of a true file, or one limit. Its Kind says which values it has.
type Line struct {
	Kind string `json:"kind"`
	City string `json:"city,omitempty"`
	Term string `json:"term,omitempty"` // a technology's code
	Word string `json:"word,omitempty"`
	From string `json:"from,omitempty"` // RFC 3339
	Time string `json:"time,omitempty"` // RFC 3339
	// Records are versions, like "dep/17 v2".
	Records []string `json:"records,omitempty"`
	// Text says it in English.
	Text string `json:"text"`
}

// Wording is the sentence of a kind of Line.
type Wording struct {
	Kind string `json:"kind"`
	Text string `json:"text"`
}

// ClaimWordings returns the kinds of claim, in the order in which a verdict says them.
func ClaimWordings() []Wording {
	return []Wording{
		{"absent", "By {time}, {city} had declared no system with “{term}”."},
		{"absent_in_part", "By {time}, {city} had declared no system with “{term}”, unless it is one of these, which list no technology and are not covered: {records}."},
		{"absent_word", "By {time}, no record of {city} had the word “{word}” in its text."},
		{"last_word", "The log of {city} has no later version of these records: {records}."},
		{"commitments", "These are all commitments in the log of {city}, each in its last version: {records}."},
		{"no_commitments", "The log of {city} has no commitment."},
		{"as_of", "That holds for the log as it stood at {time}, and says nothing about the time since."},
		{"signed", "{city} signed these records (v is the version), and has them in its log: {records}."},
		{"withdrawn", "With these versions, {city} withdrew the record: {records}."},
		{"witnessed", "Witnesses had seen the signed records by {time}."},
	}
}

// LimitWordings returns the kinds of limit, in the order in which a verdict says them.
func LimitWordings() []Wording {
	return []Wording{
		{"unproved", "Rely on nothing in this file, even if some of its parts hold."},
		{"no_search", "This file holds no proof that a technology or a word is absent."},
		{"uncoded", "None of the systems of {city} lists a technology. So this shows only that their texts lack its usual names."},
		{"early", "The log of {city} had no record at all by then, so the absence means nothing."},
		{"loss", "The log was restored from a backup. At least what was published from {from} to {time} is lost, unless it was sent again."},
		{"letters", "The word has characters that may only look like those you expect. Here they are shown by their numbers: {word}"},
		{"spelling", "Only this spelling was sought, and no other name or language. Letters can look alike, so read it in lower case too: {word}"},
		{"sought", "Only the technologies that systems list, and a fixed list of names, were sought. A system may be described in other words."},
		{"related", "These records of {city} name or deny it, or have something similar, so read them: {records}."},
		{"copies", "The log of {city} also lists systems of other bodies. This shows nothing about those bodies."},
		{"observer", "This shows nothing about the observed bodies: {city} only copies what others published."},
		{"unread", "The texts of these records of {city} are erased, left out or unreadable: {records}."},
		{"attachments", "The attachments and withheld values of these records of {city} were not checked or searched: {records}."},
		{"undated", "Nobody says when the log stood like this, so it may have grown since."},
		{"later", "These records of {city} may have been changed or withdrawn since: {records}."},
		{"copied", "{city} copied this from another register. The organisation that it is about did not sign it."},
		{"schema", "The text may have fields that are newer than this checker."},
		{"served", "This was signed with a key that was kept on a server. Whoever ran that server could also sign with it."},
		{"doubt", "{city} signed two different histories. You can quote this record, but the city may have told others something else."},
		{"left", "{city} has left the alliance since."},
		{"expired", "The founding file had expired by then. Get its newest version."},
		{"former", "The receipt names witnesses in an early form that is no longer believed. That part was not checked."},
		{"unowned", "The file of keys names no city, so whose log this is was not checked."},
		{"outside", "{city} chose its witnesses itself."},
		{"alone", "Nobody has witnessed this log. All times are the word of {city}, which could show others another log."},
		{"pilot", "This is a pilot: one operator runs everything, and nobody independent has witnessed it."},
		{"grown", "This alliance was a pilot until {time}, and has had independent witnesses only after that. Earlier dates are its operator's word."},
		{"declared", "This shows what a log says, and not what a city really does or has said elsewhere."},
		{"page", "What this file shows when you open it was not checked, and its sender could have changed even the headline. Quote only these lines and the signed texts."},
	}
}

// maxNamed is the most records or entries that a sentence names.
const maxNamed = 20

// say fills a sentence with the line's values.
func (l Line) say(sentence string) string {
	records := strings.Join(l.Records[:min(len(l.Records), maxNamed)], ", ")
	if more := len(l.Records) - maxNamed; more > 0 {
		records += fmt.Sprintf(", … (+%d)", more)
	}
	label := ""
	if l.Term != "" {
		term, _ := absence.Resolve(l.Term) // The search has resolved it.
		label = term.Label("en")
	}
	moment := strings.NewReplacer("T", " ", "Z", " UTC")
	return strings.NewReplacer("{city}", l.City, "{term}", label, "{word}", l.Word, "{records}", records,
		"{from}", moment.Replace(l.From), "{time}", moment.Replace(l.Time)).Replace(sentence)
}

// worded returns the lines of some kinds in their order. Lines that differ only in their records become one.
func worded(lines []Line, wordings []Wording) []Line {
	out := []Line{}
	for _, w := range wordings {
		for _, l := range merged(lines, w.Kind) {
			l.Text = l.say(w.Text)
			out = append(out, l)
		}
	}
	return out
}

func merged(lines []Line, kind string) (out []Line) {
	places := map[[5]string]int{}
	for _, l := range lines {
		if l.Kind != kind {
			continue
		}
		values := [5]string{l.City, l.Term, l.Word, l.From, l.Time}
		if at, ok := places[values]; ok {
			out[at].Records = slices.Concat(out[at].Records, l.Records)
			continue
		}
		places[values] = len(out)
		out = append(out, l)
	}
	for i := range out {
		out[i].Records = distinct(out[i].Records)
	}
	return out
}

func distinct(records []string) (out []string) {
	seen := map[string]bool{}
	for _, r := range records {
		if !seen[r] {
			out = append(out, r)
		}
		seen[r] = true
	}
	return out
}
