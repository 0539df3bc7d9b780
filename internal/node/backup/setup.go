package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// signerFile returns the file of the key that signs the lists. A restore keeps it, so that the sheet holds.
func signerFile(cfg *config.Config) string {
	return filepath.Join(filepath.Dir(cfg.Members[0].Root), "keys", "backup.key")
}

func readSigner(cfg *config.Config) (*signingkey.Key, error) {
	key, err := signingkey.ReadFile(signerFile(cfg), folder.Passphrase(cfg.Members[0].Keys))
	if err != nil {
		return nil, &ownFault{fmt.Errorf("the key that signs the backup: %w", err),
			"Put that file back. If it is lost, remove what is left of it, and run cityproof-node set-backup with an empty folder, which makes a new sheet."}
	}
	return key, nil
}

// Try returns an error unless a folder can take the backup of the pilot in dir, which need not be
// founded yet. It leaves nothing behind.
func Try(backup, dir string) error {
	if IsWithin(backup, dir) || IsWithin(dir, backup) {
		return fmt.Errorf("the backup in %s and the pilot in %s would be lost together, because one folder is in the other", backup, dir)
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
	if err := checkUnused(backup, dir); err != nil {
		return err
	}
	probe := filepath.Join(backup, ".cityproof-probe")
	if err := durable.WriteFile(probe, []byte("probe"), 0o600); err != nil {
		return fmt.Errorf("%s can't be written: %w", backup, err)
	}
	return os.Remove(probe)
}

// checkUnused accepts an empty folder, and one with this pilot's backup.
func checkUnused(backup, dir string) error {
	if IsFolder(backup) {
		return checkIsOwn(backup, dir)
	}
	entries, err := userfile.ReadOwnDir(backup)
	for _, e := range entries {
		if e.Name() != listFile+".new" {
			return fmt.Errorf("%s holds %s, and the backup needs a folder of its own", backup, e.Name())
		}
	}
	return err
}

func checkIsOwn(backup, dir string) error {
	others := fmt.Errorf("%s holds the backup of another pilot", backup)
	cfg, err := config.LoadFile(pilot.ConfigFile(dir))
	if err != nil || !exists(signerFile(cfg)) {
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
	return nil
}

// Setup describes where a founded pilot is to back itself up.
type Setup struct {
	// Dir is the pilot's folder, and Folder the backup's.
	Dir, Folder string
	// NewSheet ends the sheet that the pilot has. Without one it always gets a new one.
	NewSheet bool
	// HandOver shows a new sheet's text to the operator, before the settings change. Unless she has kept
	// it, it returns the file into which SetUp writes it. No other call sees its secret.
	HandOver func(sheet string) (file string, err error)
	Desks    Desks
	Now      func() time.Time
}

// SetUp tries and takes the folder, and writes it into the pilot's settings. The pilot may run. It then
// makes the first copies of keys and desks; lacks says what is wrong with those. After an error, all is as it was.
func SetUp(ctx context.Context, o Setup) (lacks, err error) {
	if o.Folder, err = filepath.Abs(o.Folder); err != nil {
		return nil, err
	}
	if o.Dir, err = filepath.Abs(o.Dir); err != nil {
		return nil, err
	}
	if err := Try(o.Folder, o.Dir); err != nil {
		return nil, err
	}

	// Two runs at once would each hand over a sheet, of which only one counts.
	own, err := lockStore(ctx, filepath.Dir(pilot.ConfigFile(o.Dir)), 0)
	if errors.Is(err, errBusy) {
		return nil, errors.New("another command is setting up this pilot's backup")
	} else if err != nil {
		return nil, err
	}
	defer own.close()

	cfg, err := config.LoadFile(pilot.ConfigFile(o.Dir))
	if err != nil {
		return nil, err
	}
	written := &undo{}
	signer, err := o.change(ctx, cfg, written)
	if err != nil {
		return nil, errors.Join(err, written.run())
	}
	// No copy for the earlier sheet may go while a power loss could bring the earlier settings back.
	if err := durable.SyncDir(filepath.Dir(pilot.ConfigFile(o.Dir))); err != nil {
		return fmt.Errorf("the settings are changed, but may not be on the disk yet: %w", err), nil
	}
	s := &saver{dir: o.Dir, desks: o.Desks, now: o.Now, signer: signer}
	return s.saveFirst(ctx, cfg), nil
}

// change brings cfg and its file up to date. All that needs room is written before the sheet is handed
// over, and the settings take effect in the last step.
func (o Setup) change(ctx context.Context, cfg *config.Config, written *undo) (*signingkey.Key, error) {
	needsSheet := o.NewSheet || cfg.Backup.Recipient == "" || !exists(signerFile(cfg))
	signer, err := needSigner(cfg, written)
	if err != nil {
		return nil, err
	}
	if err := take(ctx, o.Folder, cfg.Backup.Folder, signer, written); err != nil {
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
	file := pilot.ConfigFile(o.Dir)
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
	if waiting := filepath.Join(o.Dir, SheetFile); needsSheet && resolved(sheetFile) != resolved(waiting) {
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
		file := pilot.ConfigFile(filepath.Dir(filepath.Dir(cfg.Members[0].Root)))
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

// take gives an empty folder its first list, with the root keys of the former folder if that can be read.
// They may have left the server.
func take(ctx context.Context, dir, former string, signer *signingkey.Key, written *undo) error {
	if IsFolder(dir) {
		return nil
	}
	written.folder(dir)
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	s, first := &store{dir: dir}, list{Version: 1}
	if err := s.commit(first, signer); err != nil {
		return err
	}
	if former == "" || former == dir {
		return nil
	}
	from, err := openStore(ctx, former, nameOf(signer.Public()), time.Minute)
	if err != nil {
		return nil //nolint:nilerr // The first copies say if the root keys are missing.
	}
	defer from.close()
	for _, c := range from.list.Copies {
		if c.Part == partRootKeys && durable.Replace(s.path(c.File), 0o600, func(w io.Writer) error { return from.copyTo(w, c) }) == nil {
			first.Copies = append(first.Copies, c)
		}
	}
	first.Serial = from.list.Serial
	return s.commit(first, signer)
}

// saveFirst saves all that needs no running pilot, so that the sheet works at once, and the root keys may leave.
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
	for _, err := range []error{s.saveKeys(), s.saveRootKeys(), s.saveDesks(ctx)} { // They don't depend on each other.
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
