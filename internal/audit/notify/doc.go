// Package notify hands one message to a webhook, a program or a mail server, for a node's alerts
// and for the monitor. It starts no shell, and does not try again. Every call ends with its
// context (I8).
package notify
