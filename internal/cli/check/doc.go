// Package check holds the commands that anybody runs to read and check a log: show,
// history, export, receipt, verify, audit, watch and evidence. None of them needs a key.
package check
