// Package cli is the command cityproof. Its subcommands are grouped by who types them:
// publish (a city's officer), check (anybody) and alliance (members, the secretariat and
// the root key holders). They share the packages app and term and do not import each other.
//
// Exit codes: 0 true or done, 1 verification failed or refused, 2 usage, 3 could
// not tell (network, missing data). Errors print "error:" then "hint:". Text that
// comes from outside is escaped before it reaches a terminal.
//
// It links neither the database nor any server: what a journalist runs stays small
// enough to read (package lint holds that).
package cli
