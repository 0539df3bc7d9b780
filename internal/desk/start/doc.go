// Package start has the desk's pages for an officer who can't sign yet.
//
// A desk without a workspace shows [Visit.First] in place of every page. It asks for the node or an
// invitation, and has a fingerprint compared before [Setup] saves anything to trust (I10).
//
// [Visit.Key] is the page of the officer's key. It makes that key, prints and takes in its recovery
// sheet, and has it approved, through [Keyring].
//
// The package knows nothing of drafts, and opens no file or connection itself. Package desk has
// the routes, and fills in a [Visit] for each request.
package start
