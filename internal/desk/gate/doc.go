// Package gate serves the desks of package desk to people who have only a browser. Start with [Open].
//
// The gate knows who belongs to which city, and nothing of records or keys. It logs a person in by a link that works
// once, starts a desk for her in a process of its own, and passes her requests to it. That process calls [TakeSeat].
// All that the gate must remember is in its [Folder]:
//
//	gate.json                    its address and its node's, for the operator's commands
//	cities/CITY/people.json      the city's officers and colleagues
//	cities/CITY/workspace/       their drafts and receipts
//	cities/CITY/homes/PERSON/    one person's settings and encrypted key; PERSON is a hash of her address
//	passes/HASH                  a link or a login, under the hash of its secret
//	locks/, cache/               nothing that lasts
//
// Only a link that was mailed to her, or the sign-on, opens all cities of an address: whoever joins may type any.
// The list of her cities asks the node, and reads one number that the desks leave in each workspace.
//
// Logins, refusals and changes of people go to the logger (trail.go).
//
// A city sends one form at a time, so that its desks never write side by side. A backup takes the same turn.
//
// The gate does not protect a city from whoever runs it. docs/served-desks.md has its limits.
package gate
