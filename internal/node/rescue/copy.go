package rescue

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// MovingCopy is what config.Unfinished says of a folder after an interrupted MoveCopy.
const MovingCopy = "follow --url"

// MoveCopy gives a stopped follower the address Options.URL. Its own log is empty, and begins again
// under that name with the same keys, because a partner's log and witness are named by its address.
// All that it has copied stays.
func MoveCopy(ctx context.Context, o Options) (err error) {
	cfg, err := config.LoadFile(o.File)
	if err != nil {
		return err
	}
	own := cfg.Members[0]
	moved := config.Member{City: own.City, URL: o.URL, LogName: own.LogName}
	origin, err := moved.Origin()
	if err != nil {
		return office.Misuse.Of(err, "write --url like https://copy.library.example")
	}
	state, err := signingkey.OpenState(own.State)
	if err != nil {
		return office.Refusal.Of(err, "stop the running copy first")
	}
	defer func() { err = errors.Join(err, state.Close()) }()
	if err := o.checkNoPartner(ctx, own, state); err != nil {
		return err
	}
	return o.whileMarked(MovingCopy,
		state.ForgetEmptyHead,
		func() error { return empty(own.Data) },
		func() error { return renameTrust(own, origin) },
		func() error { return removeIfThere(RequestFile(o.File, own)) },
		func() error {
			return config.Edit(o.File, map[string]any{"members.0.url": o.URL, "members.0.origin": nil})
		},
	)
}

// RequestFile returns where a follower with this configuration file keeps its request to join.
func RequestFile(file string, own config.Member) string {
	return filepath.Join(filepath.Dir(file), own.City+".join.json")
}

// registryPatience is how long a copy waits to hear whether it has been admitted.
const registryPatience = 15 * time.Second

func (o Options) checkNoPartner(ctx context.Context, own config.Member, state *signingkey.State) error {
	isPartner := office.Refusal.Of(errors.New("this node is a partner, so others know it at "+own.URL),
		"nothing was changed. A member changes its address with cityproof member change --set address=URL")
	v, err := folder.NewestRoot(own)
	if err != nil {
		return err
	}
	if signed, _ := checkpoint.Unverified(state.Last()); signed.Size > 0 || v.Witness(own.City) != nil {
		return isPartner
	}
	if _, err := os.Lstat(folder.CrossingOf(own).Vouched); err == nil && v.IsPilot() {
		return office.Refusal.Of(errors.New("this node has vouched for a root.json that names it at "+own.URL),
			"nothing was changed. If the host has given that file up with grow --thaw, delete "+folder.CrossingOf(own).Vouched)
	}
	if _, err := os.Lstat(RequestFile(o.File, own)); err != nil { // A copy that has not asked to join needs no source.
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, registryPatience)
	defer cancel()
	in, err := o.User.AwaitRegistry(ctx, v, 1)
	if err != nil {
		return office.Outage.Of(err, "nothing was changed. This node has asked to join, so the registry must say whether it was admitted")
	}
	if in.Member(own.City) != nil {
		return isPartner
	}
	return nil
}

func renameTrust(own config.Member, origin string) error {
	old, err := folder.ReadTrust(own.Trust)
	if err != nil {
		return err
	}
	trust := &receipt.Trust{Origin: origin, City: own.City}
	for _, key := range old.Log {
		renamed, err := checkpoint.NewVKey(origin, key.Key().Type, key.Key().Key)
		if err != nil {
			return err
		}
		verifier, err := checkpoint.NewVerifier(renamed)
		if err != nil {
			return err
		}
		trust.Log = append(trust.Log, verifier)
	}
	return folder.WriteTrust(own.Trust, trust)
}

func removeIfThere(file string) error {
	if err := os.Remove(file); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
