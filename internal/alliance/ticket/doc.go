// Package ticket defines the bytes of a resident's complaint: the signed ticket that the resident keeps, the daily list in
// the city's log, and the messages of the node's tray. docs/reference/complaints.md describes them and what they prove.
//
// It keeps I7 and I8. It does no input or output and never looks at a clock.
package ticket
