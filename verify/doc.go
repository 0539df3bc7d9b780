// Package verify checks Cityproof receipts and dossiers offline, as the command "cityproof verify" does. It uses no network, file or clock.
//
// A receipt proves that a city's officer signed a declaration, and that it is in the city's log. It does not prove that the
// declaration is true, or still in force.
//
// The folder npm checks receipts in JavaScript. Both must pass the vectors of docs/spec, and the cases in testdata/cases.json.
package verify
