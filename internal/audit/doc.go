// Package audit replays one city's log, or those of a whole alliance, from static files alone (C2SP tlog-tiles,
// with the bodies beside them) against a trust file or root.json, and reports what it proved. It
// needs no node: a mirror or an archive on a disk will do.
//
// In one pass, in the order of the leaves:
//
//   - the checkpoint, by all keys of the log;
//   - every tile and entry, against the checkpoint's root: no hash is taken from a
//     server that does not lead to it;
//   - every leaf: form, signature by a key that was valid at its index, its log and
//     city, its place in its subject's chain (frozen for schema 1). A leaf that
//     breaks one of these is void: reported, and part of no chain. In an alliance a
//     leaf by a key that had ended is late: part of its chain, so that the officers who
//     remain can go on from it, and counted for nothing else;
//   - every body, by its hash; a body that is gone, by the notice in this same log
//     that erased it;
//   - the publication rules. What breaks one is marked; that never changes a chain;
//   - anchors, against the tree; and in an alliance, whether enough witnesses signed
//     them: that is the log time of every leaf (package logtime). An anchor that lacks
//     them, or shows nothing new, makes no log time, and changes no verdict;
//   - if asked, that the log continues a head seen before.
//
// With Options.SkipIdle, the signatures of anchors that decide nothing are not verified. The type
// timekeeper has the argument.
//
// # Verdicts
//
// The verdict is true if everything was read and verified. It is false if a server sent data that does not belong to
// the signed tree, the tree does not extend the head seen before, or the log holds void leaves. A node must never
// accept void leaves, but a trust file that lacks a key also makes leaves void. The verdict is "could not tell" if
// something is missing, unreachable, made for a newer program, or signed with a key that was just stopped. Marks and
// repeated leaves do not change the verdict.
//
// Invariants: I8 (memory is bounded by a window of leaves, work by what servers
// deliver, whatever size a checkpoint claims), I9 (the same head gives the same
// bytes; what differs between servers is kept apart under "observed"), I10.
//
// Memory grows with the log: about 50 bytes per statement, about 150 per subject, and package publication's index of
// live records. That index is by far the largest part; an audit without bodies does not build it.
//
// # An alliance
//
// Alliance replays the registry from every node that can be reached, and audits each
// member's log up to its newest final head, from its node and the others' mirrors. It
// compares that head with all others that nodes, mirrors and witnesses show: a second
// history is proven, and the proof is in the report. A registry that breaks its rules is
// false; one whose last anchor is a day old leaves everything in doubt (T-32).
//
// It does not judge obligations over time, and publishes nothing.
package audit
