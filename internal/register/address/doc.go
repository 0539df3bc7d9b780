// Package address reads the addresses that commands and pages print, so that each takes those of
// all the others:
//
//	dep/17   nl-kanaalstad/dep/17   nl-kanaalstad/dep/17@2   kanaalstad.example/r/dep/17
//	https://minato.example/ja/records/nl-kanaalstad/dep/17/places?revision=2
//	https://minato.example/ja/cities/nl-kanaalstad   https://krant.example/nl/organisations/tolhuis
//
// It is lenient about case and the punctuation of a sentence, so nothing that is signed uses it.
// It fetches nothing, and does not know whose site an address is on.
package address
