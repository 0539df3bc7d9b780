// Package backup keeps a pilot's three backups in one folder: its logs, its keys and settings with the
// towns' cards and stop lists, and its served desks. Begin with [SetUp], which tries the folder and
// makes the [Sheet].
//
// A [Runner] saves each part while the pilot runs. [Restore] brings all three back from the folder and
// the sheet, and [Check] says whether that would work. FORMAT.md describes the folder.
//
// The package encrypts, signs and schedules. The logs' format and all guards against signing twice
// (invariant I2) are those of package rescue. It never saves a state directory.
package backup
