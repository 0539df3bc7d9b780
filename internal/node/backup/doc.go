// Package backup keeps a node's backup in one folder: its logs, its keys and settings with the cards and stop lists,
// its complaints, and the desks that a pilot serves. Begin with [SetUp], which tries the folder and makes the [Sheet].
//
// A [Runner] saves each part while the node runs, and keeps a node that is behind its backup from signing. [Restore]
// brings all back from the folder and the sheet, and [Check] says whether that would work. FORMAT.md describes the folder.
//
// The package encrypts, signs and schedules. The logs' format and the new keys of a restore (invariant I2) are those
// of package rescue. It never saves a state directory.
package backup
