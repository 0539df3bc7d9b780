package crossing

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office"
)

// checkUnfinished refuses to go back once Finish has begun to change the settings.
func (h *Host) checkUnfinished() error {
	if _, err := os.Lstat(h.files.Signed); err == nil {
		return office.Refusal.Of(errors.New("the signed crossing has been taken"), "run cityproof-node grow --finish with "+h.files.Signed+", and restart the node")
	}
	return nil
}

// Thaw abandons the draft. The pilot goes on, and its next entry in the registry makes the draft invalid.
func (h *Host) Thaw() error {
	if err := h.checkUnfinished(); err != nil {
		return err
	}
	return remove(h.files.Closing, h.files.Seal, h.files.Draft, h.files.Plan)
}

// Finish gives the node the signed crossing and its new keys. It crosses at its next start.
func (h *Host) Finish(ctx context.Context, signed *root.Root) error {
	own := h.cfg.Members[0]
	if draft, err := folder.ReadRoot(h.files.Draft); err != nil || h.files.Stage() != folder.Sealed || !draft.Same(signed) {
		return office.Refusal.Of(errors.New("this is not the draft for which the pilot is sealed"), "nothing was changed; the partners must sign the file that cityproof-node grow wrote last")
	}
	if h.Root.Version > signed.Version {
		return office.Refusal.Of(errors.New("the pilot has become an alliance already"), "nothing was changed")
	}
	chain, err := root.Chain(signed, func(n int64) (*root.Root, error) { return folder.ReadRoot(folder.KeptVersionFile(own, n)) })
	if err != nil {
		return office.Refusal.Of(err, "nothing was changed; hand the file to the next holder of a root key")
	}
	if _, err := os.Lstat(h.files.Signed); err != nil {
		if err := h.commit(ctx, signed); err != nil {
			return err
		}
	}
	settings := map[string]any{}
	for _, place := range keyPlaces() {
		settings[fmt.Sprintf("members.%d.keys.%s", place.member, place.setting)] = place.name(signed.Version)
	}
	if err := config.Edit(pilot.ConfigFile(h.dir), settings); err != nil {
		return err
	}
	if err := folder.GiveVersions(own, chain[1:]...); err != nil {
		return err
	}
	if _, err := os.Lstat(pilot.Workspace(h.dir)); errors.Is(err, fs.ErrNotExist) { // It is on the secretary's computer.
		return nil
	}
	return folder.WriteRoot(filepath.Join(pilot.Workspace(h.dir), "root.json"), signed)
}

// commit is the last step that needs the running pilot, and the first after which there is no thaw.
func (h *Host) commit(ctx context.Context, signed *root.Root) error {
	in, err := h.user.AwaitRegistry(ctx, h.Root, 1)
	if err != nil {
		return office.Outage.Of(err, "nothing was changed; the pilot must run")
	}
	file, err := signed.Format()
	if err != nil {
		return err
	}
	if _, _, err := in.Entry(file); err != nil {
		return office.Refusal.Of(err, thawHint)
	}
	public := in.Member(h.cfg.Members[0].City).Entry.GetGrpc()
	if err := h.recheck(ctx, signed, public); err != nil {
		return err
	}
	if err := config.Edit(pilot.ConfigFile(h.dir), h.cfg.GossipSettings(public)); err != nil {
		return err
	}
	return folder.WriteRoot(h.files.Signed, signed)
}
