package rescue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// restoreLone is admin.Restore, after which the log goes on under a new origin.
func restoreLone(ctx context.Context, o Options, cfg *config.Config) (*Restored, error) {
	m, out := cfg.Members[0], &Restored{Logs: 1}
	if err := o.checkLost(m.Data); err != nil {
		return nil, err
	}
	trust, err := mergedTrust(m, o.Backup)
	if err != nil {
		return nil, err
	}
	later, err := o.readReceipts(func(r *receipt.Receipt) *receipt.Verdict { return orNil(receipt.Verify(r, trust.WithoutPolicy())) })
	if err != nil {
		return nil, err
	}
	aside := m
	aside.Data += staged
	aside.Tray = ""              // It is restored once all is checked.
	_ = os.RemoveAll(aside.Data) // If it stays, admin.Restore says so.
	defer func() { _ = os.RemoveAll(aside.Data) }()
	found, err := admin.Restore(ctx, aside, o.Backup, admin.RestoreOptions{TakeUnsigned: true, Beside: m.Data}, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, fmt.Errorf("the backup in %s can't be used: %w", o.Backup, err)
	}
	for _, trouble := range found.Troubles {
		o.User.Warn(profile.Warning{Code: "unread", Text: trouble.Error()})
	}
	var next uint32
	err = ledger.WithOffline(aside.Data, func(data ledger.Offline) error {
		if out.Loss, err = o.loneLoss(ctx, data, trust); err != nil {
			return err
		}
		out.Erased, next, err = o.carryErasures(ctx, data, m.City, later, func(s *declaration.Signed, _ uint64) bool { return s.Statement.Log == trust.Origin })
		if err != nil {
			return err
		}
		out.Entries, _ = data.Head()
		out.MayLackErasures, err = data.HasRecords()
		return err
	})
	if err != nil {
		return nil, err
	}
	for i := range trust.Publishers {
		p := &trust.Publishers[i]
		if p.FromSize = min(p.FromSize, found.Size); p.ToSize != nil && *p.ToSize > found.Size {
			p.ToSize, out.Retired = &out.Entries, out.Retired+1
		}
	}
	origin, err := (&config.Member{URL: cmp.Or(o.URL, m.URL), LogName: out.Loss.Part(hosting.Unique())}).Origin()
	if err != nil {
		return nil, err
	}
	s, err := newSuccessor(origin, nodeRoles()...)
	if err != nil {
		return nil, err
	}
	s.trust, s.first = trust, firstNumber(max(next, m.FirstNumber), len(trust.Losses("")))
	trust.Earlier = append(trust.Earlier, receipt.Earlier{Origin: trust.Origin, Size: out.Entries})
	if err := o.whileMarked(restoring,
		func() error { return putInPlace(aside.Data, m.Data) },
		func() error { return o.restoreTray(m) },
		func() error { return s.install(o.File, 0, m) },
		func() error { return o.readdress(cfg) }); err != nil {
		return nil, err
	}
	_ = os.Remove(ledger.ErasedPath(m.State)) // It points to lost notices. The node lists its data's erasures anew.
	out.Erased = max(out.Erased, found.Erased)
	out.Fingerprint, err = trust.Fingerprint()
	return out, err
}

func (o Options) restoreTray(m config.Member) error {
	if err := o.warnUnread(admin.RestoreTray(m, o.Backup)); err != nil {
		return err
	}
	return o.warnUnread(admin.RefillTray(m, o.Receipts))
}

// warnUnread passes on an error, and warns of the troubles.
func (o Options) warnUnread(troubles []error, err error) error {
	for _, trouble := range troubles {
		o.User.Warn(profile.Warning{Code: "unread", Text: trouble.Error()})
	}
	return err
}

// loneLoss begins when the backup's last head was signed. Unlike a file's time, copying can't change that.
func (o Options) loneLoss(ctx context.Context, data ledger.Offline, trust *receipt.Trust) (l root.Loss, err error) {
	note, err := data.Unsign(ctx)
	if err != nil {
		return l, err
	}
	head, err := checkpoint.Verify(note, trust.Log, nil)
	if err != nil {
		return l, fmt.Errorf("the data in %s are not those of %s: %w", o.Backup, trust.Origin, err)
	}
	var signed uint64
	for _, s := range head.Log {
		signed = max(signed, s.Timestamp)
	}
	return o.lossSince(time.Unix(int64(signed), 0))
}

// mergedTrust returns a backup's trust file with the officers and the ends that the node's own has besides.
func mergedTrust(m config.Member, backup string) (*receipt.Trust, error) {
	t, err := folder.ReadTrust(filepath.Join(backup, "trust.json"))
	if err != nil {
		return nil, fmt.Errorf("%s is no whole backup of a lone log: %w", backup, err)
	}
	own, err := folder.ReadTrust(m.Trust)
	if errors.Is(err, fs.ErrNotExist) {
		own = &receipt.Trust{Log: t.Log}
		own.Origin, err = m.Origin()
	}
	if err != nil {
		return nil, err
	}
	if !own.Continues(t.Origin) && !t.Continues(own.Origin) || own.Origin == t.Origin && !slices.Equal(own.VKeys(), t.VKeys()) {
		return nil, fmt.Errorf("%s holds the backup of another log than %s, or of one with other keys", backup, own.Origin)
	}
	for _, p := range own.Publishers {
		if i := slices.IndexFunc(t.Publishers, func(saved receipt.Publisher) bool { return saved.Key.Equal(p.Key) }); i < 0 {
			t.Publishers = append(t.Publishers, p)
		} else if t.Publishers[i].ToSize == nil {
			t.Publishers[i].ToSize = p.ToSize
		}
	}
	return t, nil
}

func orNil(v *receipt.Verdict, err error) *receipt.Verdict {
	if err != nil {
		return nil
	}
	return v
}

func putInPlace(from, to string) error {
	if err := os.RemoveAll(to); err != nil {
		return err
	}
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return durable.SyncDir(filepath.Dir(to))
}
