// Package rescue lets a pilot or a lone node outlive its disk and its address.
//
// [Backup] copies all logs of a running pilot, each up to a final head. [Restore] goes on from a backup
// when nobody knows any more what was signed last. Every log then gets a new origin and new keys, so
// that no key signs a second history (invariant I2), and the loss is declared (root.Loss). [Move]
// changes only a pilot's address.
//
// Both check everything before they change the folder, and mark it until they are done. No node starts
// meanwhile, so what an interrupted run has signed was never shown. FORMAT.md describes the backup.
package rescue
