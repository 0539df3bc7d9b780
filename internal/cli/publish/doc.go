// Package publish holds the commands of a city's officer: write, import and validate
// declarations, sign them, send them to the node and save the receipts.
package publish
