// Package joining puts a node's keys into its city's entry in an alliance, and signs the request to join with them.
//
// Every key of a new entry must sign the request, but the node's keys and the officer's are on different machines. So the
// node's operator gives the officer an invitation, with which the officer's program asks the node to sign:
//
//	POST /api/v1/join  {"code": "…", "entry": {"name": "…", "publishers": […], "recoveryKey": "…"}}
//
// Before that, the program asks whether the invitation is still good, who hosts the city, and
// what the city takes on (see Duties and StatedTerms):
//
//	POST /api/v1/invitation  {"code": "…", "terms": true}
//
// In a pilot the invitation also admits the city, once the officer's keys have signed too:
//
//	POST /api/v1/admission  {"code": "…", "request": ACT}
//
// A city's own node has one invitation, which holds until the city is a member. A host's
// invitations pass between organisations, so each is for one officer and expires (see Invitations).
//
// The command cityproof uses the same code where it can read the node's key files. The package opens no sockets, and does
// not decide who is admitted.
package joining
