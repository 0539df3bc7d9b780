// Package look checks how a city wants its public pages to look, and which sites may embed them.
//
// Call [Settings.Check] when the settings are read, and [Open] for the [Look] that package web
// takes. [FromNodeFile] does both for a program that is no node.
//
// A look is a name, a logo, one colour and the [Links]. It is the operator's word and stands in no
// log, so it never replaces a name that a record was signed under. The colour fills the masthead
// and the buttons, and nothing that carries a meaning. The logo is bounded (I8), and safe to serve
// even from a file server that sends no Content-Security-Policy.
//
// The package does not decide on which pages a look is shown. Package web does.
package look
