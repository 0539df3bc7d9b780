// Package outbox keeps a node's alarms and reminders on disk until they have reached a person.
//
// Call [New], and [Outbox.Run] while the node serves. No other method waits for a disk or a server, so
// a mail server that is down holds up nothing. Package notify does the sending.
package outbox
