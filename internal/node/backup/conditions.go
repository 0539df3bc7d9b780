package backup

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/rescue"
)

const (
	// sheetGrace is how long a sheet may wait in the node's folder.
	sheetGrace = 24 * time.Hour
	// startGrace is how long a node that has just started may take to renew a backup that is old.
	startGrace = time.Minute
)

// title names a part in a sentence.
func title(part string) string {
	return map[string]string{partLogs: "the logs", partKeys: "the keys and settings", partRootKeys: "the root keys", partComplaints: "the complaints", partDesks: "the desks"}[part]
}

// Good returns when the logs were last known to be saved, or the zero time.
func (r *Runner) Good() time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.folder == "" {
		return time.Time{}
	}
	if good := r.parts[partLogs].good; !good.IsZero() {
		return good
	}
	return r.listed
}

// IsDeclined reports whether the operator has said that the node shall have no backup.
func (r *Runner) IsDeclined() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.isDeclined
}

// Report is a condition.Source.
func (r *Runner) Report(report *condition.Report) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.folder == "" {
		r.reportNoFolder(report)
		return
	}
	r.reportSheet(report)
	r.reportWorked(report)
	if o := r.parts[wholeFolder]; o.failures > 1 || o.err != nil && r.isHeld.Load() {
		trouble := "The node can't keep its backup"
		if r.isHeld.Load() {
			trouble = "The node signs nothing until it has compared its logs with its backup"
		}
		report.Add(condition.BackupFailed, wholeFolder, trouble+": "+r.explain(wholeFolder, o.err))
		report.Unknown(condition.BackupFailed) // of the parts
		return
	}
	var open []string
	oldest := r.saver.now()
	for _, part := range allParts() {
		isOfThisNode := hostsTowns(r.first) || part != partRootKeys && part != partDesks
		if isOfThisNode && !r.reportPart(report, part) {
			open = append(open, title(part))
		}
		if good := r.parts[part].good; good.Before(oldest) {
			oldest = good
		}
	}
	if open != nil {
		report.Note(fmt.Sprintf("The backup in %s is not yet known to be whole, so a restore may fail. Still to be saved or compared: %s.", r.folder, strings.Join(open, ", ")))
		return
	}
	report.Note(fmt.Sprintf("The backup in %s was up to date at %s.", r.folder, condition.Time(oldest)))
}

// reportWorked says when all parts were last up to date. Until they have been since the start, it gives
// the time that the backup's own list has for the logs.
func (r *Runner) reportWorked(report *condition.Report) {
	oldest, isFailing := r.saver.now(), r.parts[wholeFolder].err != nil
	for _, part := range allParts() {
		o := r.parts[part]
		isFailing = isFailing || o.err != nil
		if o.good.Before(oldest) {
			oldest = o.good
		}
	}
	const seen = "all its parts were up to date"
	switch {
	case oldest.IsZero():
		report.WorkedEarlier(condition.Backup, r.listed, "the logs were saved")
	case isFailing:
		report.WorkedEarlier(condition.Backup, oldest, seen)
	default:
		report.Worked(condition.Backup, oldest, seen)
	}
}

// lastGood returns the time from which a part's age counts.
func (r *Runner) lastGood(part string) time.Time {
	hasHadTime := r.saver.now().Sub(r.started) > startGrace
	if part == partLogs && hasHadTime {
		return cmp.Or(r.parts[part].good, r.listed, r.started)
	}
	return cmp.Or(r.parts[part].good, r.started)
}

// reportPart lets one failure pass, because a run may meet a town that is just joining. Root keys that
// are lacking don't come by themselves.
func (r *Runner) reportPart(report *condition.Report, part string) (isWell bool) {
	o, logs := r.parts[part], r.parts[partLogs]
	switch since := r.lastGood(part); {
	case isPartial(o.err) && (o.failures > 1 || part == partDesks): // The desks may rest for minutes.
		report.Add(condition.BackupFailed, part, fmt.Sprintf("The backup of %s saves all but what is damaged: %s", title(part), r.explain(part, o.err)))
	case o.failures > 1, part == partRootKeys && errors.As(o.err, new(*ownFault)):
		report.Add(condition.BackupFailed, part, fmt.Sprintf("The backup of %s fails: %s", title(part), r.explain(part, o.err)))
	case part != partLogs && logs.failures > 1 && o.good.IsZero(): // It waits for the logs.
	case r.saver.now().Sub(since) > rescue.MaxAge:
		report.Add(condition.BackupOld, part, fmt.Sprintf("No backup of %s has ended since %s. See whether the disk of %s answers, and whether a check or a restore is still using it. Then start the node again.",
			title(part), condition.Time(since), r.folder))
	case o.good.IsZero():
		report.Unknown(condition.BackupFailed)
		report.Unknown(condition.BackupOld)
	default:
		return o.err == nil
	}
	return false
}

// explain returns the cause of a failure, and the next step.
func (r *Runner) explain(part string, err error) string {
	if strings.Contains(err.Error(), syscall.ENOSPC.Error()) { // Neither age nor the store wraps it.
		return fmt.Sprintf("its disk is full. Make room in %s, and delete none of the backup's own files. It then goes on by itself.", r.folder)
	}
	return fmt.Sprintf("%v. %s", err, r.stepFor(part, err))
}

func (r *Runner) stepFor(part string, err error) string {
	if isPartial(err) {
		return "The last good copy stays, if there is one. " +
			cmp.Or(owner.Remedy(err), "Mend that, or put it back as cityproof-node help backups#one-damaged-file says. It is then saved again.")
	}
	if own, is := errors.AsType[*ownFault](err); is {
		return cmp.Or(owner.Remedy(own.error), own.step)
	}
	if remedy := owner.Remedy(err); remedy != "" {
		return remedy
	}
	another := fmt.Sprintf("give the node another, empty folder: cityproof-node set-backup FOLDER --dir %s", Home(r.first))
	switch {
	case errors.Is(err, rescue.ErrAhead):
		return "The node stops, and replaces nothing in it."
	case errors.Is(err, errOtherNode):
		return "Stop one of the two for good. If it has logs of its own, " + another
	case errors.Is(err, errNoList), part == wholeFolder && errors.Is(err, os.ErrNotExist):
		return "Mount its disk. If that is gone for good, " + ifNeverPutBack + " " + another
	case errors.Is(err, errOtherSigner), errors.Is(err, errListDamaged):
		return "Mount the right disk, or keep this folder and " + another
	case errors.As(err, new(*rescue.UnreadError)):
		return "Mend what cityproof-node status says about that log. The backup then goes on by itself."
	}
	return fmt.Sprintf("See that the node's user can write in %s; the backup then goes on by itself. If it is damaged, %s", r.folder, another)
}

func (r *Runner) reportSheet(report *condition.Report) {
	file := filepath.Join(Home(r.first), SheetFile)
	info, err := os.Stat(file)
	if err != nil {
		return
	}
	text := fmt.Sprintf("The backup's sheet is still in %s, and would be lost with this server. Print it, and delete that file.", file)
	if r.saver.now().Sub(info.ModTime()) < sheetGrace {
		report.Note(text)
		return
	}
	report.Add(condition.BackupSheet, "", text)
}

func (r *Runner) reportNoFolder(report *condition.Report) {
	switch {
	case r.first.File() == "": // No command could give it a folder.
	case r.isDeclined:
		report.Note("This node has no backup, as you have chosen. To change that: cityproof-node set-backup FOLDER --dir " + Home(r.first))
	case r.first.Members[0].IsPublic():
		report.Add(condition.BackupMissing, "", fmt.Sprintf("A lost disk would take all keys and records with it. To let the node back itself up, or to say that you want no such backup, run one of these:"+
			"\n  cityproof-node set-backup FOLDER --dir %[1]s\n  cityproof-node set-backup %[2]s --dir %[1]s", Home(r.first), config.NoBackup))
	default:
		report.Note("This node has no backup, so a lost disk would take all keys and records with it. To let it back itself up: cityproof-node set-backup FOLDER --dir " + Home(r.first))
	}
}
