// Package recovery brings back a city's log of which this disk has lost something.
// Where the data are older than what was signed, copies fill them up. Where nobody
// here knows what was signed last, the witnesses must say first: as many as make a
// head final have to name the newest head of the log that they know, each over a
// connection that shows its key. Nothing is signed before the data lead to the newest
// head that anybody named and the log's keys have signed (I2).
//
// Witnesses sign only what two mirrors of others hold, so what they name can be
// fetched. Who lies can hide a head only together with all who signed it, and can't
// invent one: it needs the log's keys.
//
// New witnesses ask the old ones in the same way (Witnesses.Heads).
//
// A head that was signed and shown to nobody who is asked stays unknown. So state/ is
// never thrown away while it can be read.
package recovery
