// Package remote decides how other nodes are asked. Package client speaks to one node; this one
// chooses which of many to ask, for how long, and when to stop.
//
// Start with Nodes, which keeps one HTTP client for each server. Then ask in one of four ways,
// none of which verifies an answer:
//
//   - Ask and AskAll put one question to many nodes at once. The caller's Limits bound the time,
//     and the caller stops by leaving the loop.
//   - CallRoll asks all nodes at once, and goes on two seconds after a quorum of the witnesses.
//   - Finals asks many nodes for a log's newest final head.
//   - Quickest fetches a file from one copy after another, and remembers which one was quick.
//     Copies reads a whole log in that way.
//
// A reader who has only root.json uses what is built on those. AskWitnesses stops at a quorum,
// or three seconds after the first answer.
// Nodes.NewestFinal and Nodes.AwaitRegistry return a verified head and the verified registry.
// Nodes.LastRegistry and Nodes.LastHead work while nothing becomes final, and Nodes.Signers finds
// the witnesses that have stopped signing.
//
// Invariants: I8, I10. The package keeps no files and prints nothing. Package registry replays the
// registry, and takes each part from the first of its sources to answer (package hedge).
package remote
