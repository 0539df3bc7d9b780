package prooffile

// Wording says a kind of Line in English.
type Wording struct {
	Kind string `json:"kind"`
	// Place is Warning, WhoseWord, or empty.
	Place string `json:"place,omitempty"`
	// Text has parts with newlines between them. A part is left out if the line lacks one of its values.
	Text string `json:"text"`
}

// The limits with one of these places stand beside the headline, because it would mislead without them.
const (
	Warning   = "warning"
	WhoseWord = "whose_word"
)

// ClaimWordings returns the kinds of claim, in the order in which a verdict says them.
func ClaimWordings() []Wording {
	return []Wording{
		{Kind: "absent", Text: "By {time}, the log of {city} listed no system with “{term}”.\nSystems that were checked by the technologies that they list: {coded}."},
		{Kind: "absent_in_part", Text: "By {time}, the systems in the log of {city} had none of the words that were sought for “{term}”.\n" +
			"Systems that were checked by the technologies that they list: {coded}.\n" +
			"Systems that list no technology, so that only their words were searched: {uncoded}. They are {records}.\n" +
			"These words were sought (* lets a word go on): {words}."},
		{Kind: "absent_word", Text: "By {time}, no record in the log of {city} had exactly this word or phrase:\n“{word}”"},
		{Kind: "last_word", Text: "The log of {city} has no later version of these records: {records}."},
		{Kind: "commitments", Text: "These are all commitments in the log of {city}, each in its last version: {records}."},
		{Kind: "no_commitments", Text: "The log of {city} has no commitment."},
		{Kind: "as_of", Text: "That holds for the log as it stood at {time}, and says nothing about the time since."},
		{Kind: "signed", Text: "{city} signed these records (v is the version), and has them in its log: {records}."},
		{Kind: "withdrawn", Text: "With these versions, {city} withdrew the record: {records}."},
		{Kind: "witnessed", Text: "Witnesses had seen the signed records by {time}.\nWhat the alliance has recorded about the log and its keys is as of {standing}."},
	}
}

// LimitWordings returns the kinds of limit, in the order in which a verdict says them.
func LimitWordings() []Wording {
	return []Wording{
		{Kind: "unproved", Text: "Rely on nothing in this file, even if some of its parts hold."},
		{Kind: "no_search", Text: "This file holds no proof that a technology or a word is absent."},
		{Kind: "uncoded", Text: "None of the systems of {city} lists a technology. So this shows only that their texts lack its usual names."},
		{Kind: "early", Place: Warning, Text: "The log of {city} had no record at all by then, so the absence means nothing."},
		{Kind: "other_words", Place: Warning, Text: "These records of {city} name the same technology by another word. Read them, since they may declare or deny it: {records}."},
		{Kind: "loss", Place: Warning, Text: "The log was restored from a backup. At least what was published from {from} to {time} may be lost, unless it was sent again."},
		{Kind: "versions", Text: "The file lacks earlier versions of the founding file, which may declare that records were lost."},
		{Kind: "letters", Text: "The word has characters that may only look like those you expect. Here they are shown by their numbers:\n“{word}”"},
		{Kind: "spelling", Text: "The word does stand inside a longer word in these records. Read them before you report that it is absent: {records}.\n" +
			"Only this spelling was sought, and no other name or language. Letters can look alike, so read it in lower case too:\n“{word}”"},
		{Kind: "sought", Text: "Only the technologies that systems list, and a fixed list of names, were sought. A system may be described in other words."},
		{Kind: "related", Text: "These records of {city} name or deny it, or have something similar, so read them: {records}."},
		{Kind: "copies", Text: "The log of {city} also lists systems of other bodies. This shows nothing about those bodies."},
		{Kind: "observer", Place: WhoseWord, Text: "This shows nothing about the observed bodies: {city} only copies what others published."},
		{Kind: "unread", Text: "The texts of these records of {city} are erased, left out or unreadable: {records}."},
		{Kind: "attachments", Text: "The attachments and withheld values of these records of {city} were not checked or searched: {records}."},
		{Kind: "undated", Text: "Nobody says when the log stood like this, so it may have grown since."},
		{Kind: "later", Text: "These records of {city} may have been changed or withdrawn since: {records}."},
		{Kind: "copied", Place: WhoseWord, Text: "{city} copied this from another register. The organisation that it is about did not sign it."},
		{Kind: "schema", Text: "The text may have fields that are newer than this checker."},
		{Kind: "served", Place: WhoseWord, Text: "This was signed with a key that was kept on a server. Whoever ran that server could also sign with it."},
		{Kind: "doubt", Place: Warning, Text: "Whoever holds the keys of the log of {city} signed two different histories. Others may have been shown something else.\nThe log is run by {operator}."},
		{Kind: "left", Text: "{city} has left the alliance since."},
		{Kind: "expired", Place: Warning, Text: "The founding file had expired by then. Get its newest version."},
		{Kind: "expired_now", Place: Warning, Text: "Your founding file expired at {time}, so others may hold its keys by now. Get its newest version."},
		{Kind: "former", Text: "The receipt names witnesses in an early form that is no longer believed. That part was not checked."},
		{Kind: "unowned", Place: WhoseWord, Text: "The file of keys names no city, so whose log this is was not checked."},
		{Kind: "outside", Place: WhoseWord, Text: "{city} chose its witnesses itself."},
		{Kind: "alone", Place: WhoseWord, Text: "Nobody has witnessed this log. All times are the word of {city}, which could show others another log."},
		{Kind: "hosted", Place: WhoseWord, Text: "{operator} runs the log of {city}, and holds the log’s keys. It could have delayed or refused a record."},
		{Kind: "pilot", Place: WhoseWord, Text: "This is a pilot: one operator runs everything, and nobody independent has witnessed it.\n" +
			"What the log holds, what it lacks, its dates and whose keys signed are the word of that operator, {operator}."},
		{Kind: "grown", Place: WhoseWord, Text: "This alliance was a pilot until {time}. For that time, which records a log holds or lacks, and who signed them and when, is only the word of the pilot’s operator.\n" +
			"The log is run by {operator}."},
		{Kind: "declared", Place: WhoseWord, Text: "This shows what a log says, and not what a city really does or has said elsewhere."},
		{Kind: "page", Text: "What this file shows when you open it was not checked, and its sender could have written all of it. Quote only these lines and the signed texts."},
	}
}
