// Package gossip decides which heads a node sends to its peers and how it handles those it receives; see PROTOCOL.md.
// It is a state machine without I/O, goroutines or a clock: time and randomness are arguments. So the code that runs
// between cities also runs in a simulation of ten thousand nodes (simulation_test.go).
package gossip
