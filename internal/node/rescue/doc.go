// Package rescue lets a node outlive its disk, and a pilot its address.
//
// [Save] copies a node's logs, each up to its newest head, and finds a node that is behind that copy ([ErrAhead]).
// [Restore], [RestoreNode] and [RecoverHost] go on from a backup when nobody knows any more what was signed last.
// Every log then gets new keys, so that no key signs a second history (invariant I2). Where no mirror has the
// log, it also gets a new origin, and the loss is declared (root.Loss). [Move] changes only a pilot's address.
//
// They check everything before they change the folder, and mark it until they are done. No node starts
// meanwhile, so what an interrupted run has signed was never shown. FORMAT.md describes the saved logs.
package rescue
