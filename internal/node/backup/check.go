package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office"
)

// byHashes ends the finding for a copy that was not decrypted.
const byHashes = ". Without the sheet, only the signed list's hashes were compared"

// Checking describes a check of a node's own backup.
type Checking struct {
	Config    *config.Config
	Inspector *rescue.Inspector
	// Sheet may be nil. With it, all is unpacked into the temporary folder as a restore would.
	Sheet *Sheet
	Desks Desks
	// Served are the cities that must have desks in the backup.
	Served []string
}

// check is one run of Check.
type check struct {
	Checking
	saver
	scratch string
}

// Check says of each part whether a restore would take it. It changes nothing in the backup. The error
// is for a sheet that does not fit, or a check that could not be made.
func Check(ctx context.Context, o Checking) (_ []rescue.Finding, err error) {
	c := &check{Checking: o, saver: saver{desks: o.Desks, now: o.Inspector.User.Now}}
	err = c.begin(ctx, o.Config, lockTimeout)
	if errors.Is(err, errBusy) {
		return nil, err
	}
	if err == nil {
		defer c.store.close()
		err = c.store.checkListIsNewest()
	}
	if errors.Is(err, errNoList) {
		return []rescue.Finding{{Backup: partKeys, State: rescue.Missing, Text: err.Error()}, {Backup: partLogs, State: rescue.Missing, Text: "likewise"}}, nil
	}
	if err != nil {
		return []rescue.Finding{rescue.Unreadable(partKeys, err), {Backup: partLogs, State: rescue.Unchecked, Text: "a restore needs the signed list"}}, nil
	}
	if o.Sheet != nil && (o.Sheet.signer != nameOf(c.signer.Public()) || o.Sheet.recipient() != o.Config.Backup.Recipient) {
		return nil, office.Refusal.Of(errors.New("this is not the node's present sheet, so it restores nothing"), "use the newest sheet, or make another with cityproof-node set-backup --new-sheet")
	}
	if c.scratch, err = rescue.MakeScratch(); err != nil {
		return []rescue.Finding{rescue.Unreadable(partKeys, err), {Backup: partLogs, State: rescue.Unchecked, Text: "likewise"}}, nil
	}
	defer func() { err = errors.Join(err, os.RemoveAll(c.scratch)) }()
	found := []rescue.Finding{c.checkKeys()}
	found = append(found, c.checkLogs(ctx))
	if complaints, isNeeded := c.checkComplaints(); isNeeded {
		found = append(found, complaints)
	}
	if o.Config.DesksFolder != "" || len(o.Served) > 0 || c.store.list.newest(partDesks) != nil {
		found = append(found, c.checkDesks(ctx))
	}
	return found, nil
}

func (c *check) checkKeys() rescue.Finding {
	finding := func(state, text string) rescue.Finding {
		return rescue.Finding{Backup: partKeys, State: state, Text: text}
	}
	last, copies := c.store.list.newest(partKeys), c.store.list.keyCopies(c.cfg.Backup.Recipient)
	if last == nil || last.Recipient != c.cfg.Backup.Recipient {
		return finding(rescue.Missing, "the folder has no copy for the present sheet")
	}
	for _, copied := range copies {
		if err := c.store.verify(copied); err != nil {
			return rescue.Unreadable(partKeys, err)
		}
	}
	if own, is := errors.AsType[*ownFault](c.checkRootKeys()); is {
		return finding(rescue.Incomplete, fmt.Sprintf("%v. %s", own, own.step))
	}
	all, _, damage, err := soundFiles(c.cfg.File())
	if err != nil {
		return rescue.Uncompared(err)
	}
	if len(damage) > 0 {
		return finding(rescue.Incomplete, fmt.Sprintf("it has at most an earlier copy of what is damaged: %v", damage))
	}
	present, err := all.pack(io.Discard)
	if err != nil {
		return rescue.Uncompared(err)
	}
	if present != last.Of || last.Lacks != nil {
		return finding(rescue.Incomplete, "keys, settings, cards or stop lists have changed since the copy of "+condition.Time(last.Made)+". A running node saves them again, or its status says why not")
	}
	reason := "it has the keys and settings that are in the node's folder"
	if large := tooLarge(Home(c.cfg), c.cfg, all); large != nil {
		reason += fmt.Sprintf(" (but not these files over %d MiB: %.200q)", maxLoose>>20, large)
	}
	if c.Sheet == nil && !c.isPilot() {
		return finding(rescue.Good, reason+byHashes)
	}
	if c.Sheet == nil {
		return finding(rescue.Good, reason+", and root keys that were not opened"+byHashes)
	}
	unpacked := filepath.Join(c.scratch, "pilot")
	if err := c.store.unpackKeys(copies, c.Sheet, unpacked, c.scratch); err != nil {
		return rescue.Unreadable(partKeys, err)
	}
	said, err := rootKeyChoice{store: c.store, sheet: c.Sheet, newest: c.newest, passphrase: c.Inspector.Passphrase, dir: unpacked, scratch: c.scratch}.choose()
	if err != nil {
		return rescue.Unreadable(partKeys, err)
	}
	found := c.Inspector.RootKeysIn(unpacked, reason)
	if c.Inspector.HasLockedRootKeys() {
		return finding(rescue.Unchecked, reason+", but the root keys' passphrase was not tried. Only that shows that they are this pilot's: give --passphrase-file")
	}
	if said != nil {
		found.Text += ". " + strings.Join(said, " ")
	}
	return found
}

func (c *check) checkLogs(ctx context.Context) rescue.Finding {
	if c.store.list.Logs == nil {
		return rescue.Finding{Backup: partLogs, State: rescue.Missing, Text: "the node has not saved them yet: start it, and see its status"}
	}
	dir, err := c.store.logs()
	if err != nil {
		return rescue.Unreadable(partLogs, err)
	}
	found := c.Inspector.Logs(ctx, dir, c.store.list.Logs)
	unsaved := c.countUnsaved(dir)
	switch {
	case found.State != rescue.Good || unsaved == 0:
	case isRunning(c.store.dir): // A busy node is always a little ahead.
		found.Text += fmt.Sprintf(". Entries that the running node has signed since: %d", unsaved)
	default:
		found.State = rescue.Incomplete
		found.Text = fmt.Sprintf("entries that the node has signed, and the backup lacks: %d. Start the node, which saves them", unsaved)
	}
	return found
}

// countUnsaved goes by what the states of the node's logs have signed last.
func (c *check) countUnsaved(dir string) (entries uint64) {
	heads, _ := rescue.ReadSavedHeads(dir) // The inspector reports that.
	for _, m := range membersOf(c.cfg) {
		saved := heads[rescue.LogID(m)].Newest()
		if last, err := lastSigned(m); err == nil && last.Origin == saved.Origin && last.Size > saved.Size {
			entries += last.Size - saved.Size
		}
	}
	return entries
}

// checkComplaints is not needed while neither the node nor the backup has any.
func (c *check) checkComplaints() (_ rescue.Finding, isNeeded bool) {
	finding := func(state, text string) (rescue.Finding, bool) {
		return rescue.Finding{Backup: partComplaints, State: state, Text: text}, true
	}
	last := c.store.list.newest(partComplaints)
	all, damage := soundComplaints(c.cfg)
	if len(damage) > 0 {
		return finding(rescue.Incomplete, fmt.Sprintf("it lacks what can't be read: %v", damage))
	}
	if last == nil && len(all) == 0 {
		return rescue.Finding{}, false
	}
	if last == nil || last.Recipient != c.cfg.Backup.Recipient {
		return finding(rescue.Missing, "the folder has no copy for the present sheet. A running node saves one, or its status says why not")
	}

	err, how := c.store.verify(*last), byHashes
	if err == nil && c.Sheet != nil {
		err, how = c.store.unpackKeys([]saved{*last}, c.Sheet, filepath.Join(c.scratch, partComplaints), c.scratch), ""
	}
	if err != nil {
		return rescue.Unreadable(partComplaints, err), true
	}
	if present, err := all.pack(io.Discard); err != nil || present != last.Of {
		return finding(rescue.Incomplete, "they have changed since the copy of "+condition.Time(last.Made)+". A running node saves them again, or its status says why not")
	}
	return finding(rescue.Good, fmt.Sprintf("complaints in the copy of %s: %d%s", condition.Time(last.Made), len(all), how))
}

func (c *check) checkDesks(ctx context.Context) rescue.Finding {
	finding := func(state, text string) rescue.Finding {
		return rescue.Finding{Backup: partDesks, State: state, Text: text}
	}
	if c.cfg.DesksFolder == "" && len(c.Served) > 0 {
		return finding(rescue.Missing, "the pilot does not run the desks itself, so name their backup with --desks")
	}
	last := c.store.list.newest(partDesks)
	if _, err := c.desks.Stamp(c.cfg.DesksFolder); last == nil && errors.Is(err, os.ErrNotExist) && len(c.Served) == 0 {
		return finding(rescue.Good, "no city has a desk yet")
	}
	if last == nil || last.Recipient != c.cfg.Backup.Recipient {
		return finding(rescue.Missing, "the folder has no copy for the present sheet")
	}
	err, how := c.store.verify(*last), byHashes
	if err == nil && c.Sheet != nil {
		err, how = c.store.unpackDesks(ctx, *last, c.Sheet, c.desks, filepath.Join(c.scratch, partDesks), c.scratch), ""
	}
	lacks := slices.DeleteFunc(slices.Clone(c.Served), func(id string) bool { return slices.Contains(last.Cities, id) })
	switch seen := c.store.list.DesksSeen; {
	case err != nil:
		return rescue.Unreadable(partDesks, err)
	case len(lacks) > 0:
		return rescue.Lacking(partDesks, "these cities with a served key", lacks)
	case last.Lacks != nil:
		return finding(rescue.Incomplete, fmt.Sprintf("it has at most an earlier copy of what is damaged: %.200q", last.Lacks[:min(len(last.Lacks), 4)]))
	case len(last.LeftOut) > 0:
		return rescue.Lacking(partDesks, "links or unusable names, such as", last.LeftOut)
	case c.cfg.DesksFolder == "":
		return finding(rescue.Good, "the pilot does not serve its desks, so their copy stays for 30 days as they were at "+condition.Time(seen)+how)
	case c.now().Sub(seen) > rescue.MaxAge:
		return finding(rescue.Old, "it was last up to date at "+condition.Time(seen))
	}
	return finding(rescue.Good, fmt.Sprintf("cities in the copy of %s: %d%s", condition.Time(last.Made), len(last.Cities), how))
}
