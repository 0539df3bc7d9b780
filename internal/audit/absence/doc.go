// Package absence proves that a city had declared no system with a technology by the end of a day (UTC), that none of its
// records had a word by then, or that it has said nothing later about some records.
//
// A log has no short proof of absence, so a Proof holds the log itself: every entry with its body, up to the first anchor
// that a whole quorum signed after the day. Without such an anchor it holds the whole log. Verify hashes the entries, links
// them to a receipt's signed head, and searches them (I9, I10).
//
// Every doubt counts for the city. An entry is in time if an anchor of that day covers it or if the city itself dates it so.
// If only the city's date puts a system after the day, the proof is inconclusive. Anchors by former witnesses date nothing.
// A system counts even if it is planned, retired or withdrawn, or its signature is invalid. A system whose body is erased,
// missing or not fully understood makes the proof inconclusive.
//
// Imported records have few codes. So a system whose words, type or other codes may mean the technology makes the proof
// inconclusive too, and of one without any code only the words are searched. technologies.tsv has those words and codes.
//
// A system that the log's owner copied from others does not count. So a proof shows nothing about the
// bodies that such copies are about, and whoever shows a result must tell its [Scope] first.
//
// A proof does not show that the city did not use the technology, or that it said nothing elsewhere: in an attachment, in
// other words, or outside its log. In a lone log, all dates are the city's own word. One witness with an early clock can
// make a proof claim less time than the day that was asked for, but never more.
//
// # Words
//
// A word is searched for in every text of every revision, by the rules of spelling.Finder. Any
// record refutes its absence, even a denial or a copy, so any erased body makes the proof
// inconclusive. Attachments and withheld values are never searched, and whoever shows a result
// must tell which records have them. A proof by older [Rules] is searched by today's, because a
// forger could leave the version out. If only those find the word, it is inconclusive.
//
// # The last word
//
// A [Whole] holds all entries under a head. Their statements say which record each is about, so
// it needs no bodies. It checks no signature of a later entry: it names the entry, which may be
// void. A record's entries must form one chain, or a repeat could pass for the newest.
// It shows nothing after the head, so whoever shows a result must tell the head's time.
package absence
