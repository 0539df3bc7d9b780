// Package operate is the command cityproof-node: what a node's operator types. It links the
// node and its database, so package cli must not import it.
//
// Exit codes: 0 done, 1 failed, 2 usage.
package operate
