// Package recovery restores a log after its node lost data or state. Missing entries come from mirrors. If the last
// signed head is unknown, a quorum of witnesses must first name the newest head they know, over authenticated
// connections. The log signs nothing until it contains the newest validly signed head that any of them named (I2).
//
// Witnesses sign only what an honest mirror holds, so a named head can be fetched. A liar can't invent a head without
// the log's keys, and can hide one only if all its signers lie too.
//
// New witnesses ask the old ones in the same way (Witnesses.Heads).
//
// Recovery misses a head that none of the asked witnesses has seen. So state/ is
// never thrown away while it can be read, and a log that also lacks entries which the witnesses know waits for new keys.
package recovery
