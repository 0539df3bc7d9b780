// Package child runs a gate as a child process of a pilot's node, under the node's user.
//
// The node calls [Check] before it is told to serve desks. It then calls [New], keeps [Gate.Run] going, and
// passes the requests for the desks' host name to [Gate.ServeHTTP]. The child is the node's own program,
// started with the argument [Command]. It calls [TakeOrders] first.
//
// One user must not mean one set of rights, so the child gets no capability and confines itself for good.
// Its desks inherit that, and each narrows it further:
//
//   - Landlock leaves it the gate's folder, a temporary folder, and the system's files to read. It can't
//     open any other file, signal the node, or look into the node's process.
//   - Landlock does not cover a file's mode, owner, times and attributes, or another process's limits. A
//     seccomp filter refuses those calls.
//
// The child may still use the network, and learn whether a file exists. The node is not confined, and can
// read the drafts.
package child
