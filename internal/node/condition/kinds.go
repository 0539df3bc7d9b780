package condition

import "time"

// Name is a kind of condition. Scripts and metrics see it, so it never changes.
type Name string

// The kinds of conditions. docs/runbook.md has a row for each.
const (
	BackupFailed  Name = "backup-failed" // the subject is a part of the backup
	BackupOld     Name = "backup-old"    // likewise
	BackupMissing Name = "backup-missing"
	BackupSheet   Name = "backup-sheet"
	Certificate   Name = "certificate" // the subject is a host name
	DesksDown     Name = "desks-down"

	CityClosed      Name = "city-closed"
	Clock           Name = "clock"
	CrossingRefused Name = "crossing-refused"
	Damage          Name = "damage"
	DiskLow         Name = "disk-low"
	Evidence        Name = "evidence"
	ForeignHead     Name = "foreign-head"
	GossipClosed    Name = "gossip-closed"
	MessagesFail    Name = "messages-fail"
	MirrorAstray    Name = "mirror-astray"
	MirrorStopped   Name = "mirror-stopped"
	NoQuorum        Name = "no-quorum"
	NoWriter        Name = "no-writer"
	NotFinal        Name = "not-final"
	PagesDown       Name = "pages-down"
	ReadOnly        Name = "read-only"
	RootExpires     Name = "root-expires"
	Sealed          Name = "sealed"
	SettingsWait    Name = "settings-wait"
	StandbyStuck    Name = "standby-stuck"
	StorageHalted   Name = "storage-halted"
	StoreAlone      Name = "store-alone"
	WitnessDown     Name = "witness-down"
	WitnessSilent   Name = "witness-silent"
)

type kind struct {
	title string // of a message, in lower case
	// grace is how long it must hold to be listed, and patience how long to be told as well.
	grace, patience time.Duration
	// hasOneCause says that a further subject is no news, and that it ends with the last one.
	hasOneCause bool
}

func (n Name) kind() kind {
	const moment = 10 * time.Second
	switch n {
	case BackupFailed:
		return kind{title: "the last backup failed", hasOneCause: true}
	case BackupMissing:
		return kind{title: "the node has no backup", patience: time.Hour}
	case BackupOld:
		return kind{title: "the backup is old", patience: 15 * time.Minute, hasOneCause: true}
	case BackupSheet:
		return kind{title: "the backup's sheet is still on the server"}
	case Certificate:
		return kind{title: "a certificate is missing or not renewed", patience: time.Minute}
	case DesksDown:
		return kind{title: "the desks do not run", patience: time.Minute}

	case CityClosed:
		return kind{title: "a city is not served"}
	case Clock:
		return kind{title: "the clock is behind what the node has signed", patience: 5 * time.Minute}
	case CrossingRefused:
		return kind{title: "this node does not follow the pilot into an alliance"}
	case Damage:
		return kind{title: "stored data are damaged", grace: moment, patience: 5 * time.Minute}
	case DiskLow:
		return kind{title: "a disk is nearly full", patience: 3 * moment, hasOneCause: true}
	case Evidence:
		return kind{title: "there is a proof of misbehaviour"}
	case ForeignHead:
		return kind{title: "somebody else signs for a log of this node"}
	case GossipClosed:
		return kind{title: "a witness's gRPC port does not answer", grace: 2 * moment, patience: 5 * time.Minute}
	case MessagesFail:
		return kind{title: "messages do not get through", patience: 30 * time.Minute, hasOneCause: true}
	case MirrorAstray:
		return kind{title: "a mirror can't follow this log any more"}
	case MirrorStopped:
		return kind{title: "a log is no longer copied", patience: time.Minute, hasOneCause: true}
	case NoQuorum:
		return kind{title: "too few witnesses answer", grace: 3 * moment, patience: 5 * time.Minute}
	case NoWriter:
		return kind{title: "no machine writes the log", grace: moment, patience: time.Minute}
	case NotFinal:
		return kind{title: "entries do not become final", grace: time.Minute, patience: 10 * time.Minute, hasOneCause: true}
	case PagesDown:
		return kind{title: "the public pages are down", grace: moment, patience: 2 * time.Minute}
	case ReadOnly:
		return kind{title: "a log takes no declarations", grace: moment, patience: 2 * time.Minute}
	case RootExpires:
		return kind{title: "root.json needs its next version"}
	case Sealed:
		return kind{title: "the pilot is sealed", patience: 24 * time.Hour}
	case SettingsWait:
		return kind{title: "a saved setting is not in force", patience: 15 * time.Minute}
	case StandbyStuck:
		return kind{title: "this standby can't take over", grace: moment, patience: 5 * time.Minute}
	case StorageHalted:
		return kind{title: "storage has halted", hasOneCause: true}
	case StoreAlone:
		return kind{title: "the database has no second server", patience: 15 * time.Minute}
	case WitnessDown:
		return kind{title: "this node's witness signs nothing", grace: time.Minute, patience: 10 * time.Minute}
	case WitnessSilent:
		return kind{title: "a witness does not answer", grace: time.Minute, patience: time.Hour}
	}
	return kind{title: string(n)}
}

// Title says in a few words, in lower case, what conditions of this name are.
func (n Name) Title() string { return n.kind().title }

// calm is how long a condition must be gone to have ended. What took long to be told gets longer, because
// it comes and goes, and because a node that has just started has yet to notice it again.
func (k kind) calm() time.Duration { return min(max(k.patience, 10*time.Second), 2*time.Minute) }
