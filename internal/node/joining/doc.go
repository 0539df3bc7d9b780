// Package joining puts a node's keys into its city's entry in an alliance, and signs the request to join with them.
//
// Every key of a new entry must sign the request, but the node's keys and the officer's are on different machines. So the
// node's operator gives the officer an invitation, with which the officer's program asks the node to sign:
//
//	POST /api/v1/join  {"code": "…", "entry": {"name": "…", "publishers": […], "recoveryKey": "…"}}
//
// The command cityproof uses the same code where it can read the node's key files. The package opens no sockets, and does
// not decide who is admitted.
package joining
