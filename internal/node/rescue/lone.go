package rescue

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"math"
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

// loneRestore is a lone log on its way to a new origin.
type loneRestore struct {
	Options
	member config.Member
	place  int    // among the members of the configuration
	data   string // where it is staged
	trust  *receipt.Trust
	next   *successor
	out    Restored
}

// restoreLone goes on from the folder that the command backup wrote up to 0.9.0: it is admin.Restore, after which the
// log gets a new origin.
func restoreLone(ctx context.Context, o Options, cfg *config.Config) (_ *Restored, err error) {
	m := cfg.Members[0]
	if err := o.checkLost(m.Data); err != nil {
		return nil, err
	}
	r := &loneRestore{Options: o, member: m, data: m.Data + staged}
	if r.trust, err = mergedTrust(m, o.Backup); err != nil {
		return nil, err
	}

	aside := m
	aside.Data = r.data
	aside.Tray = ""          // It is restored once all is checked.
	_ = os.RemoveAll(r.data) // If it stays, admin.Restore says so.
	defer func() { _ = os.RemoveAll(r.data) }()
	found, err := admin.Restore(ctx, aside, o.Backup, admin.RestoreOptions{TakeUnsigned: true, Beside: m.Data}, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, fmt.Errorf("the backup in %s can't be used: %w", o.Backup, err)
	}
	_ = o.warnUnread(found.Troubles, nil) // It passes on only the error.

	err = ledger.WithOffline(r.data, func(data ledger.Offline) (err error) {
		if r.out.Loss, err = o.loneLoss(ctx, data, r.trust); err != nil {
			return err
		}
		return r.succeed(ctx, data)
	})
	if err != nil {
		return nil, err
	}

	restoreTray := func() error { return o.warnUnread(admin.RestoreTray(m, o.Backup)) }
	if err := o.whileMarked(restoring, restoreTray, r.install, func() error { return o.readdress(cfg) }); err != nil {
		return nil, err
	}
	_ = os.Remove(ledger.ErasedPath(m.State)) // It points to lost notices. The node lists its data's erasures anew.
	r.out.Erased = max(r.out.Erased, found.Erased)
	return &r.out, nil
}

// succeed gives the staged data what is known of the time after the backup, and makes the log's next origin and keys.
// out.Loss must be set.
func (r *loneRestore) succeed(ctx context.Context, data ledger.Offline) error {
	trust, out := r.trust, &r.out
	saved, _ := data.Head()
	next, err := r.eraseAgain(ctx, data)
	if err != nil {
		return err
	}
	out.Logs = 1
	out.Entries, _ = data.Head()
	if out.MayLackErasures, err = data.HasRecords(); err != nil {
		return err
	}

	for i := range trust.Publishers {
		p := &trust.Publishers[i]
		p.FromSize = min(p.FromSize, saved)
		if p.ToSize != nil && *p.ToSize > saved {
			p.ToSize = new(out.Entries)
			out.Retired++
		}
	}
	for i := range trust.Earlier { // The last restore may have appended notices that were never saved.
		trust.Earlier[i].Size = min(trust.Earlier[i].Size, saved)
	}

	origin, err := (&config.Member{URL: cmp.Or(r.URL, r.member.URL), LogName: out.Loss.Part(hosting.Unique())}).Origin()
	if err != nil {
		return err
	}
	if r.next, err = newSuccessor(origin, nodeRoles()...); err != nil {
		return err
	}
	r.next.trust = trust
	r.next.first = firstNumber(max(next, r.member.FirstNumber), len(trust.Losses("")))
	trust.Earlier = append(trust.Earlier, receipt.Earlier{Origin: trust.Origin, Size: out.Entries})
	return nil
}

// eraseAgain applies the erasures that Receipts know of, and returns the highest next number of any kind. A path may also
// be the folder of the former node, whose state lists what it has erased.
func (r *loneRestore) eraseAgain(ctx context.Context, data ledger.Offline) (next uint32, _ error) {
	officers := r.Options
	officers.Receipts = nil
	listed := ledger.Erased{}
	for _, path := range r.Receipts {
		state := filepath.Join(path, "state")
		if _, err := os.Stat(filepath.Join(state, "lastsigned")); err != nil {
			officers.Receipts = append(officers.Receipts, path)
			continue
		}
		erased, err := ledger.ReadErased(state)
		if err != nil {
			r.User.Warn(profile.Warning{Code: "unread", Text: err.Error()})
		}
		maps.Copy(listed, erased)
	}

	verify := func(got *receipt.Receipt) *receipt.Verdict {
		return orNil(receipt.Verify(got, r.trust.WithoutPolicy()))
	}
	publishers := func(string) (keys []ed25519.PublicKey) {
		for _, p := range r.trust.Publishers {
			if p.ToSize == nil {
				keys = append(keys, p.Key)
			}
		}
		return keys
	}
	later, err := officers.readReceipts(verify, publishers)
	if err != nil {
		return 0, err
	}
	isOwn := func(s *declaration.Signed, _ uint64) bool { return s.Statement.Log == r.trust.Origin }
	r.out.Erased, next, err = r.carryErasures(ctx, data, r.member.City, later, isOwn)
	if err != nil {
		return 0, err
	}

	unnoticed := ledger.Erased{}
	for body := range listed {
		if _, err := data.File(ctx, body); err == nil {
			unnoticed[body] = math.MaxUint64
		}
	}
	if len(unnoticed) == 0 {
		return next, nil
	}
	r.out.Erased += len(unnoticed)
	return data.Settle(ctx, unnoticed)
}

// install puts the data, the keys and the settings in place.
func (r *loneRestore) install() (err error) {
	if err := putInPlace(r.data, r.member.Data); err != nil {
		return err
	}
	if err := r.warnUnread(admin.RefillTray(r.member, r.Receipts)); err != nil {
		return err
	}
	if err := r.next.install(r.File, r.place, r.member); err != nil {
		return err
	}
	r.out.Fingerprint, err = r.trust.Fingerprint()
	return err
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
