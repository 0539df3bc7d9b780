// Package questionnaire writes the open questions of a draft into a workbook for a colleague, and
// reads that workbook when it comes back. Package interview has the questions, and understands the
// answers.
//
// The first sheet is a letter. On the second, each row is a question and each system has a column:
//
//	Question | Help | Your answer    | Remarks | cityproof-questions-1 en station-cameras
//	         |      | Station square |         |
//	         |      | [station]      |         |
//	How …    | …    |                |         | q-abcdef-ghij-klmn
//
// The mark in the head names the language and the draft. A system's head ends with its nickname,
// and that of the column for all systems with [*]. A row's code has the key of its question and
// checksums of its label and its help. So no answer depends on where its row or column stands, and
// every text that the colleague wrote elsewhere can be told from ours, and is handed on as a note.
//
// Nothing in a workbook is trusted. The package reads no files, and decides nothing about a draft.
package questionnaire
