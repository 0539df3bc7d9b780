// Package memnet is a network in memory, for tests under testing/synctest. It waits only on
// channels and timers, so the fake clock runs while its connections are idle.
//
// A [Network] has one space of addresses, as loopback has. Each program gets a [Host] of its own, which
// implements network.Network, and faults befall the ways between hosts. Bytes that a fault holds
// up are not lost: they arrive in order when it ends, as with TCP. It looks up no names, and applies no guard
// against private addresses.
package memnet
