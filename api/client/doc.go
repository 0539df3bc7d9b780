// Package client lets a program publish a city's records, and follow a city's log. It verifies what
// the node answers with the code of the command cityproof (I8, I10).
//
// Call [New] with the node's address and the file that you trust. [Log.Follow] then reads what is
// new since a saved position, and [Publisher.Put] publishes a record or brings it up to date.
//
// It does not withdraw, erase or audit. Package verify checks receipts.
package client
