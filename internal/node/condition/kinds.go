package condition

import "time"

// Name is a kind of condition. Scripts and metrics see it, so it never changes.
type Name string

// The kinds of conditions. docs/runbook.md has a section for each.
const (
	BackupFailed Name = "backup-failed" // the subject is a part of the backup
	BackupOld    Name = "backup-old"    // likewise
	BackupSheet  Name = "backup-sheet"
	Certificate  Name = "certificate" // the subject is a host name
	DesksDown    Name = "desks-down"
)

type kind struct {
	title string // of a message, in lower case
	// grace is how long it must hold to be listed, and patience how long to be told as well.
	grace, patience time.Duration
}

func (n Name) kind() kind {
	switch n {
	case BackupFailed:
		return kind{title: "the last backup failed"}
	case BackupOld:
		return kind{title: "the backup is old", grace: time.Minute, patience: 15 * time.Minute}
	case BackupSheet:
		return kind{title: "the backup's sheet is still on the server"}
	case Certificate:
		return kind{title: "a certificate is missing or not renewed", patience: time.Minute}
	case DesksDown:
		return kind{title: "the desks do not run", patience: time.Minute}
	}
	return kind{title: string(n)}
}
