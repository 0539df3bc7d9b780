// Package notify gets a message to a person by a webhook, a program or mail, for a node and for the
// monitor.
//
// Keep each message as a [Waiting] on disk, and call [Deliver] for each [Channel] until it is gone. A
// message may arrive twice, but is never dropped. All mail goes through a [Sender], which logs in once
// for many mails, and pauses when the server refuses. The package starts no shell, and every call ends
// with its context (I8).
package notify
