package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office"
)

// signerFile returns the file of the key that signs the lists. A restore keeps it, so that the sheet holds.
func signerFile(cfg *config.Config) string {
	return filepath.Join(filepath.Dir(cfg.File()), "keys", "backup.key")
}

func readSigner(cfg *config.Config) (*signingkey.Key, error) {
	key, err := signingkey.ReadFile(signerFile(cfg), folder.Passphrase(cfg.Members[0].Keys))
	if err != nil {
		return nil, &ownFault{fmt.Errorf("the key that signs the backup: %w", err),
			"Put that file back. If it is lost, remove what is left of it, and run cityproof-node set-backup with an empty folder, which makes a new sheet."}
	}
	return key, nil
}

// Try returns an error unless a folder can take the backup of the node in dir, or of a pilot that is yet to be
// founded there. It leaves nothing behind.
func Try(backup, dir string) error {
	cfg, _ := config.LoadFile(ConfigFile(dir)) // It is nil before a founding.
	if cfg != nil {
		dir = Home(cfg)
	}
	if IsWithin(backup, dir) || IsWithin(dir, backup) {
		return fmt.Errorf("the backup in %s and the node in %s would be lost together, because one folder is in the other", backup, dir)
	}
	if point := unmounted(backup, "/etc/fstab"); point != "" {
		return fmt.Errorf("/etc/fstab has a disk for %s, which is not mounted", point)
	}
	err := os.Mkdir(backup, 0o700)
	if err == nil {
		defer func() { _ = os.Remove(backup) }() // It is empty.
	} else if !errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("making the backup's folder: %w", err)
	}
	if err := checkUnused(backup, cfg); err != nil {
		return err
	}
	probe := filepath.Join(backup, ".cityproof-probe")
	if err := durable.WriteFile(probe, []byte("probe"), 0o600); err != nil {
		return fmt.Errorf("%s can't be written: %w", backup, err)
	}
	return os.Remove(probe)
}

// checkUnused accepts an empty folder, and one with this node's backup. cfg is nil if there is no node yet.
func checkUnused(backup string, cfg *config.Config) error {
	if IsFolder(backup) {
		return checkIsOwn(backup, cfg)
	}

	allowed := []string{listFile + ".new"}
	if cfg != nil && admin.IsEarlierBackup(backup) {
		if err := checkIsOwnEarlier(backup, cfg); err != nil {
			return err
		}
		allowed = append(allowed, admin.EarlierBackupFiles(backup)...)
	}

	entries, err := userfile.ReadOwnDir(backup)
	for _, e := range entries {
		if !slices.Contains(allowed, e.Name()) {
			return fmt.Errorf("%s holds %s, and the backup needs a folder of its own", backup, e.Name())
		}
	}
	return err
}

func checkIsOwn(backup string, cfg *config.Config) error {
	others := fmt.Errorf("%s holds the backup of another node", backup)
	if cfg == nil || !exists(signerFile(cfg)) {
		return others
	}
	signer, err := readSigner(cfg)
	if err != nil {
		return err
	}
	err = (&store{dir: backup}).readList(nameOf(signer.Public()))
	if errors.Is(err, errOtherSigner) {
		return others
	}
	if err != nil {
		return fmt.Errorf("the backup in %s: %w", backup, err)
	}
	return checkNotAhead(cfg, backup, nameOf(signer.Public()))
}

// checkIsOwnEarlier accepts a backup of a release up to 0.9.0 if it has nothing that the node lacks, because it will be deleted.
func checkIsOwnEarlier(backup string, cfg *config.Config) error {
	head, err := admin.EarlierBackupHead(backup)
	if err != nil {
		return fmt.Errorf("the earlier backup in %s can't be read, so it is not replaced: %w", backup, err)
	}

	for _, m := range cfg.Members {
		origin, _ := m.Origin() // LoadFile has checked it.
		trust, err := folder.ReadTrust(m.Trust)
		if origin != head.Origin && (err != nil || !trust.Continues(head.Origin)) {
			continue
		}
		if origin == head.Origin && isBehind(cfg, m, head) {
			return office.Refusal.Of(rescue.Ahead(rescue.LogID(m), head),
				"nothing was changed. This disk is an older copy, and must not sign again: go on with cityproof-node restore, as cityproof-node help backups#backups-of-earlier-releases says")
		}
		return nil
	}
	return fmt.Errorf("%s holds the backup of another log, %.200s", backup, head.Origin)
}

// Setup describes where a node is to back itself up.
type Setup struct {
	// Dir is the node's folder, and Folder the backup's.
	Dir, Folder string
	// NewSheet ends the sheet that the node has. Without one it always gets a new one.
	NewSheet bool
	// HandOver shows a new sheet's text to the operator, before the settings change. Unless she has kept
	// it, it returns the file into which SetUp writes it. No other call sees its secret.
	HandOver func(sheet string) (file string, err error)
	// Warn is told what stays behind in the node's former folder.
	Warn  func(text string)
	Desks Desks
	Now   func() time.Time
}

// SetUp tries and takes the folder, moves the backup that the node has into it, and writes it into the settings. The
// node may run. It then makes the first copies of all but the logs; lacks says what is wrong with those. After an
// error, all is as it was.
func SetUp(ctx context.Context, o Setup) (lacks, err error) {
	if o.Folder, err = filepath.Abs(o.Folder); err != nil {
		return nil, err
	}
	if err := Try(o.Folder, o.Dir); err != nil {
		return nil, err
	}

	// Two runs at once would each hand over a sheet, of which only one counts.
	file := ConfigFile(o.Dir)
	keys := filepath.Join(filepath.Dir(file), "keys")
	_ = os.Mkdir(keys, 0o700) // Only a node whose keys lie elsewhere lacks it.
	own, err := lockStore(ctx, keys, 0)
	if errors.Is(err, errBusy) {
		return nil, errors.New("another command is setting up this node's backup")
	} else if err != nil {
		return nil, err
	}
	defer own.close()

	cfg, err := config.LoadFile(file)
	if err != nil {
		return nil, err
	}
	s := &saver{desks: o.Desks, now: o.Now}
	if err := o.checkFormer(ctx, cfg, s); err != nil {
		return nil, err
	}

	written := &undo{}
	moving := &move{from: cfg.Backup.Folder, to: o.Folder}
	defer moving.close()
	if s.signer, err = o.change(ctx, cfg, moving, written); err != nil {
		return nil, errors.Join(err, written.run())
	}
	// No earlier copy may go while a power loss could bring the earlier settings back.
	if err := durable.SyncDir(filepath.Dir(file)); err != nil {
		return fmt.Errorf("the settings are changed, but may not be on the disk yet: %w", err), nil
	}
	if left := moving.emptyFormer(); left != "" {
		o.Warn(left)
	}

	if isStandby(cfg) {
		return nil, nil //nolint:nilnil // Only the writer saves.
	}
	return s.saveFirst(ctx, cfg), nil
}

// Decline saves that the node in dir shall have no backup, and returns the folder that it had. It refuses to leave a
// backup that is ahead of the node. The sheet stays valid, for what is saved and for a later folder.
func Decline(dir string) (former string, _ error) {
	file := ConfigFile(dir)
	cfg, err := config.LoadFile(file)
	if err != nil {
		return "", err
	}

	if signer, err := readSigner(cfg); err == nil && cfg.Backup.Folder != "" {
		if err := checkNotAhead(cfg, cfg.Backup.Folder, nameOf(signer.Public())); err != nil {
			return "", err
		}
	}
	return cfg.Backup.Folder, config.Edit(file, map[string]any{"backup.folder": config.NoBackup})
}

// checkFormer refuses to leave a backup that is ahead of the node, to begin anew in place of one that may only be
// unmounted, and to end the sheet of a copy that stands in for a damaged file.
func (o Setup) checkFormer(ctx context.Context, cfg *config.Config, s *saver) error {
	if cfg.Backup.Folder == "" || s.needSigner(cfg) != nil {
		return nil //nolint:nilerr // change makes a new key, or reports this one.
	}
	if resolved(cfg.Backup.Folder) == resolved(o.Folder) && !IsFolder(o.Folder) {
		return office.Refusal.Of(fmt.Errorf("the node's backup should be in %s, and is not there", o.Folder),
			"nothing was changed; mount its disk. If that is gone for good, "+ifNeverPutBack+" name another folder")
	}
	if err := checkNotAhead(cfg, cfg.Backup.Folder, nameOf(s.signer.Public())); err != nil || !o.NewSheet {
		return err
	}

	err := s.begin(ctx, cfg, lockTimeout)
	if errors.Is(err, errBusy) {
		return err
	}
	if err != nil {
		return nil //nolint:nilerr // It has no copy that could be lost.
	}
	defer s.store.close()

	if !s.awaitsLogs() && !isStandby(cfg) { // A file may have been damaged since the node last looked.
		_ = s.saveKeys()
		_ = s.saveDesks(ctx)
	}
	if needed := s.store.list.stoodIn(); needed != nil {
		return office.Refusal.Of(fmt.Errorf("a new sheet would end the last good copy of what is damaged: %.400q", needed),
			"nothing was changed; first mend or remove that, as cityproof-node help backups#one-damaged-file says. cityproof-node check-backups names the cause")
	}
	return nil
}

// change brings cfg and its file up to date. All that needs room is written before the sheet is handed
// over, and the settings take effect in the last step.
func (o Setup) change(ctx context.Context, cfg *config.Config, moving *move, written *undo) (*signingkey.Key, error) {
	needsSheet := o.NewSheet || cfg.Backup.Recipient == "" || !exists(signerFile(cfg))
	signer, err := needSigner(cfg, written)
	if err != nil {
		return nil, err
	}
	if err := moving.fill(ctx, signer, written); err != nil {
		return nil, err
	}
	cfg.Backup.Folder = o.Folder
	sheet := &Sheet{signer: nameOf(signer.Public())}
	if needsSheet {
		if sheet.identity, err = age.GenerateX25519Identity(); err != nil { //nolint:staticcheck // The format of a backup has X25519.
			return nil, err
		}
		cfg.Backup.Recipient = sheet.recipient()
	}
	file := cfg.File()
	staged := file + stagedSettings
	defer func() { _ = os.Remove(staged) }() // It counts for nothing.
	before, err := stage(file, staged, cfg.Backup)
	if err != nil {
		return nil, err
	}
	sheetFile := ""
	if needsSheet {
		if sheetFile, err = o.giveSheet(sheet.format(cfg.Members[0].URL, o.Folder, o.Now()), written); err != nil {
			return nil, err
		}
	}
	if now, err := os.ReadFile(file); err != nil || !bytes.Equal(now, before) {
		return nil, fmt.Errorf("somebody else has changed %s meanwhile", file)
	}
	if err := os.Rename(staged, file); err != nil {
		return nil, err
	}
	if waiting := filepath.Join(Home(cfg), SheetFile); needsSheet && resolved(sheetFile) != resolved(waiting) {
		_ = os.Remove(waiting) // An earlier sheet may wait there.
	}
	return signer, nil
}

// stagedSettings ends the name of the next node.yaml. No copy of the keys takes such a file.
const stagedSettings = ".backup.new"

// stage writes the settings with another backup beside their file, and returns what that holds.
func stage(file, staged string, backup config.Backup) ([]byte, error) {
	before, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if err := durable.WriteFile(staged, before, 0o600); err != nil {
		return nil, err
	}
	return before, config.Edit(staged, map[string]any{"backup.folder": backup.Folder, "backup.recipient": backup.Recipient})
}

// giveSheet returns the file that it has written, if any.
func (o Setup) giveSheet(text string, written *undo) (string, error) {
	file, err := o.HandOver(text)
	if err != nil || file == "" {
		return "", err
	}
	if err := written.file(file); err != nil {
		return "", err
	}
	return file, durable.WriteFile(file, []byte(text), 0o600)
}

func needSigner(cfg *config.Config, written *undo) (*signingkey.Key, error) {
	if exists(signerFile(cfg)) {
		return readSigner(cfg)
	}
	if cfg.Backup.Recipient != "" { // If this run is interrupted, the next must still know that it needs a sheet.
		file := cfg.File()
		if err := written.file(file); err != nil {
			return nil, err
		}
		if err := config.Edit(file, map[string]any{"backup": nil}); err != nil {
			return nil, err
		}
	}
	key, err := signingkey.Generate(signingkey.Node, "backup", signingkey.Ed25519)
	if err != nil {
		return nil, err
	}
	if err := written.file(signerFile(cfg)); err != nil {
		return nil, err
	}
	return key, folder.WriteKey(cfg.Members[0].Keys, signerFile(cfg), key)
}

// saveFirst saves all that needs no running node, so that the sheet works at once, and the root keys may leave.
func (s *saver) saveFirst(ctx context.Context, cfg *config.Config) error {
	if err := s.begin(ctx, cfg, lockTimeout); err != nil {
		return err
	}
	defer s.store.close()
	if s.awaitsLogs() {
		return errors.New("the folder keeps the copies from before the restore, with their sheet, until this pilot has run and saved its logs")
	}
	if err := s.tidy(); err != nil {
		return err
	}
	var said []string
	for _, err := range []error{s.saveKeys(), s.saveRootKeys(), s.saveComplaints(), s.saveDesks(ctx)} { // They don't depend on each other.
		if own, is := errors.AsType[*ownFault](err); is {
			said = append(said, fmt.Sprintf("%v. %s", err, own.step))
		} else if isPartial(err) {
			said = append(said, fmt.Sprintf("the backup has all but what is damaged: %v.", err))
		} else if err != nil {
			said = append(said, err.Error()+".")
		}
	}
	if said == nil {
		return nil
	}
	return errors.New(strings.Join(said, " "))
}
