// Package lone gets the heads of a log in no alliance cosigned by the outside witnesses of a policy.
//
// A log that joins a public witness network states how often it asks. [Asker] keeps that promise, also across restarts:
// no witness gets more than the stated number of requests in any 24 hours. A quarter of them may be used at once. After
// that the asker waits, and then shows only the newest head, which covers those before it.
//
// It calls a head final only if the cosignatures verify and are a quorum (I10). It writes no anchors, and the witnesses
// keep no copy of the log.
package lone
