package crossing

import (
	"errors"
	"io/fs"
	"os"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/office"
)

// Confirm gives a stopped follower all versions up to one that its operator has confirmed. They take the
// place of a pilot's rival versions, whose new names it returns.
func Confirm(m config.Member, chain []*root.Root) (rivals []string, err error) {
	first, err := folder.ReadRoot(m.Root)
	if err != nil {
		return nil, err
	}
	newest, err := folder.NewestRoot(m)
	if err != nil {
		return nil, err
	}
	crossing := root.Crossing(chain)
	crosses := newest.IsPilot() && crossing != nil
	isRival := !slices.ContainsFunc(chain, newest.Same)
	if !slices.ContainsFunc(chain, first.Same) || isRival && !crosses {
		return nil, office.Refusal.Of(errors.New("that root.json does not follow from the one that this node has"), "nothing was changed; keep this folder, and tell the members")
	}
	if crosses && mustVouch(m, crossing, chain[len(chain)-1]) {
		return nil, office.Refusal.Of(errors.New("this node would be a witness of a seal that it has not checked"),
			"start it without --fingerprint, and run cityproof-node vouch. If that can't pass, the root holders name other witnesses first")
	}
	if crosses { // The pilot may have shown this node another registry than it sealed.
		head := folder.RegistryHeadFile(m)
		if err := os.Rename(head, head+".pilot"); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	for _, file := range []func(config.Member, int64) string{folder.KeptVersionFile, folder.VersionFile} {
		kept, err := memory.KeepRivals(chain, func(n int64) string { return file(m, n) })
		if err != nil {
			return nil, err
		}
		rivals = append(rivals, kept...)
	}
	return rivals, folder.GiveVersions(m, chain[first.Version:]...)
}

func mustVouch(m config.Member, crossing, newest *root.Root) bool {
	return crossing.Witness(m.City) != nil && newest.SameWitnesses(crossing) && !folder.CrossingOf(m).IsVouched(crossing)
}
