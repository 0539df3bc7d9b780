// Package term formats text for a terminal: it escapes untrusted text (threat T-43),
// wraps lines, and prints tables, JSON and records.
package term
