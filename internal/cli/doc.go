// Package cli is the command cityproof. Its subcommands are grouped by who types them:
// check (anybody), alliance (members, the secretariat and the root key holders), publish
// (a city's officer), oversee (whoever publishes findings) and operate (the commands of
// cityproof-node). They share the packages app and term. publish builds on check and
// alliance, and oversee on check and publish.
//
// Exit codes: 0 true or done, 1 verification failed or refused, 2 usage, 3 could
// not tell (network, missing data). Errors print "error:" then "hint:". Text that
// comes from outside is escaped before it reaches a terminal.
//
// It links SQLite for the index and serves the officer's desk. It links neither a log's
// storage nor a node's servers, and package lint checks that.
package cli
