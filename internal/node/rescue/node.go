package rescue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Rekeyed is a member of an alliance whose restored node has new keys. Its log comes back once its officers have entered them.
type Rekeyed struct {
	City string `json:"city"`
	// Root is its root.json, and Keys are the files of the new keys.
	Root string   `json:"root"`
	Keys []string `json:"new_keys"`
	// IsWitness says that root.json names its witness, and so needs a new version.
	IsWitness bool `json:"is_witness"`
	// IsFollower says that the node was made to keep a copy, and may never have been admitted.
	IsFollower bool `json:"is_follower"`
}

// RestoreNode makes a node that is no pilot go on from its own backup, once its keys and settings are unpacked. A lone
// log is filled, and declares the loss. A member gets new keys, and leaves its log to the mirrors. A registry keeps
// its keys, which only a new root.json could replace. scratch is a folder that the caller removes.
func RestoreNode(ctx context.Context, o Options, scratch string) (lone []*Restored, members []Rekeyed, _ error) {
	cfg, err := config.LoadFile(o.File)
	if err != nil {
		return nil, nil, err
	}
	if o.URL != "" && (len(cfg.Members) > 1 || cfg.Members[0].Root != "") {
		return nil, nil, office.Misuse.Of(errors.New("only a pilot or a node with one lone log gets a new address from a restore"),
			"nothing was changed; leave out --url. A member changes its address with cityproof member change --set address=URL")
	}

	var steps []func() error
	for place, m := range cfg.Members {
		if err := o.checkLost(m.Data, m.State); err != nil {
			return nil, nil, err
		}
		switch {
		case m.Registry:
			steps = append(steps, func() error { return os.MkdirAll(m.State, 0o700) })
		case m.Root != "":
			steps = append(steps, func() error {
				rekeyed, err := o.rekeyMember(m, place)
				members = append(members, rekeyed)
				return err
			})
		default:
			r := &loneRestore{Options: o, member: m, place: place, data: m.Data + staged}
			defer func() { _ = os.RemoveAll(r.data) }()
			if err := r.stage(ctx, scratch); err != nil {
				return nil, nil, err
			}
			lone = append(lone, &r.out)
			steps = append(steps, r.install)
		}
	}

	if o.URL != "" {
		steps = append(steps, func() error { return o.readdress(cfg) })
	}
	if err := o.whileMarked(restoring, steps...); err != nil {
		return nil, nil, err
	}
	return lone, members, nil
}

// stage is the first half of a lone log's restore, and all of its check.
func (r *loneRestore) stage(ctx context.Context, scratch string) (err error) {
	id := r.member.City
	if r.Listed == nil {
		return office.Refusal.Of(errors.New("the backup has no logs, because the node has never run with it"), cmp.Or(r.OtherLogs, otherCopy))
	}
	if r.trust, err = folder.ReadTrust(r.member.Trust); err != nil {
		return err
	}

	copied := filepath.Join(scratch, "logs-of-"+id)
	if err := errors.Join(os.RemoveAll(copied), os.RemoveAll(r.data), os.MkdirAll(filepath.Dir(r.data), 0o700)); err != nil {
		return err
	}
	h, err := copyBackup(r.Backup, copied)
	if err != nil {
		return r.damaged(id, err)
	}
	if err := r.compareWithList(h); err != nil {
		return err
	}
	// After a restore, the new keys are saved a moment before the first head that they sign. The list then vouches for the old one.
	if _, err := checkpoint.Verify(h.note(id), r.trust.Log, nil); err != nil && h.checksum != r.Listed.Heads {
		return r.damaged(id, fmt.Errorf("it has no head that the node has signed: %w", err))
	}
	if r.out.Loss, err = r.lossSince(h.Made); err != nil {
		return err
	}

	store, err := mirrorstore.Open(filepath.Join(copied, logsDir), mirrorstore.Options{})
	if err != nil {
		return r.damaged(id, err)
	}
	defer func() { _ = store.Close() }() // It is a copy.
	return ledger.WithOffline(r.data, func(data ledger.Offline) error {
		log, err := h.open(ctx, store, id)
		if err == nil {
			err = data.Fill(ctx, log, h.head(id), nil)
		}
		if err != nil {
			return r.damaged(id, err)
		}
		return r.succeed(ctx, data)
	})
}

// rekeyMember gives a member new keys for its log, its witness and its mirror. Its other keys sign no heads, and stay.
func (o Options) rekeyMember(m config.Member, place int) (out Rekeyed, _ error) {
	origin, err := m.Origin()
	if err != nil {
		return out, err
	}
	s, err := newSuccessor(origin, signingkey.Witness, signingkey.Mirror)
	if err != nil {
		return out, err
	}
	if s.trust, err = folder.ReadTrust(m.Trust); err != nil {
		return out, err
	}

	if err := s.installAsLost(o.File, place); err != nil {
		return out, err
	}
	if err := openFirstHeads(m); err != nil {
		return out, err
	}
	if err := o.warnUnread(admin.RefillTray(m, o.Receipts)); err != nil {
		return out, err
	}

	out = Rekeyed{City: m.City, Root: m.Root, IsFollower: m.Follow, Keys: []string{m.Keys.LogEd25519, m.Keys.LogMLDSA44, m.Keys.Witness, m.Keys.Mirror}}
	if newest, err := folder.NewestRoot(m); err == nil { // A city that asks to join may have none yet.
		out.IsWitness = newest.Witness(m.City) != nil
	}
	return out, nil
}

// openFirstHeads makes the store of what a member's new witness and mirror keys sign. A node that finds its state lost,
// and no store in it, would take these keys for the lost ones.
func openFirstHeads(m config.Member) error {
	witness, err := folder.Cosigner(m, signingkey.Witness, m.Keys.Witness)
	if err != nil {
		return err
	}
	mirror, err := folder.Cosigner(m, signingkey.Mirror, m.Keys.Mirror)
	if err != nil {
		return err
	}

	vkeys := []string{checkpoint.FormatVKey(witness.Key()), checkpoint.FormatVKey(mirror.Key())}
	heads, err := peerstore.Open(m.State, vkeys, peerstore.Options{})
	if err != nil {
		return err
	}
	return heads.Close()
}
