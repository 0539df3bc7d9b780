// Package postgres runs real PostgreSQL servers for tests, on Linux. A test that uses it is a long one, and needs "postgres":
// Debian's package postgresql, or the server's programs on the PATH.
package postgres
