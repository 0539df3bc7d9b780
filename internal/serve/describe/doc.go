// Package describe puts the records of an index into words, for the site, the desk and the commands.
// It knows nothing of requests.
//
// [PreviewOf] and [ReadRound] each make a whole text. For anything else, get a
// [Reader] from [Register.Read] and pass it to a function: [Summarise] gives a record's short
// answers, [Revision] all that its page says, and [NewChange] one change. A new wording is such a
// function too, and no method of Reader.
//
// [Parts] has the templates for the results, and [Static] their stylesheet.
//
// Every log is hostile (I8, T-38). A city's words reach HTML only through html/template or [Markup],
// and a link only through [WebAddress] or [ContactAddress]. Nothing here verifies a receipt (I10).
package describe
