// Package desk serves the officer's desk: web pages on the officer's own machine for writing, checking and signing
// declarations. The pages are complete without JavaScript, which only draws the street map and makes a
// search answer while one types.
//
// Package interview has the questions. This package has the pages around them, and keeps the drafts as YAML files in the
// workspace's folder, where the command finds them too. Every page that was sent is saved, and
// the files are the only state: the desk keeps the last table in memory only as long as its file is unchanged.
//
// Package office signs and sends. The program that runs a desk gives it the key and the connections
// through [Options.Access].
//
// The pages for other readers have packages of their own: start has the first start and the officer's
// key, and secretariat the secretariat's work. This package routes to them, and readers.go gives them
// what they need. Package frame has what all pages share. Everything but signing and reading the
// node's tray works without a key.
//
// An uploaded table is read by package importer. It waits in memory as a sheet while the officer
// corrects its mapping, and its account is saved beside the draft that it becomes.
//
// The maps are those of package streetmap. The desk relays the node's street map and the tiles of a
// raster server, so its pages talk to no other origin. A plot holds the places of a sheet or a
// draft, and says in words which of them seem wrong.
//
// # Who can use it
//
// Whoever can send a request can prepare a declaration, and with an unencrypted key sign it. So every address begins with a
// random token, the Host header must be the desk's own, and a form must come from the desk's own origin. The token is in the
// path and not in a cookie, because browsers send a cookie to every port of a host.
//
// Behind a gate, the token is in a header that the gate adds, and each route says which of a city's people may open it. See [frame.Served].
//
// The passphrase opens the key for one request. What is signed is the text that the officer was shown: the form carries
// its hash.
package desk
