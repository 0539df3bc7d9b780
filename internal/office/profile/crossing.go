package profile

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/office"
)

// Cross makes a confirmed version of a grown alliance the saved one, in place of its pilot's. address
// is a node that has the versions between them. It returns the files in which it keeps rival versions.
func (p *Profile) Cross(ctx context.Context, address string, pilot, grown *root.Root) (rivals []string, err error) {
	chain, err := p.Roots(ctx, address, grown)
	if err != nil {
		return nil, office.Outage.Of(err, "nothing was changed; try another witness's node")
	}
	first, err := ReadRoot(p.ConfigFile("root.1.json"))
	if !slices.ContainsFunc(chain, pilot.Same) && (err != nil || !first.Same(chain[0])) {
		return nil, office.Refusal.Of(errors.New("this alliance has not grown from the pilot that you follow"), "do not use it, and tell those who gave you its fingerprint")
	}
	rivals, err = memory.KeepRivals(chain, func(n int64) string { return p.ConfigFile(fmt.Sprintf("root.%d.json", n)) })
	if err != nil {
		return nil, err
	}
	return rivals, p.keepChain(chain)
}

// keepChain saves all versions, and the last one as root.json.
func (p *Profile) keepChain(chain []*root.Root) error {
	for _, v := range chain {
		b, err := v.Format()
		if err != nil {
			return err
		}
		if err := p.SaveSetting(fmt.Sprintf("root.%d.json", v.Version), b); err != nil {
			return err
		}
	}
	return p.KeepRoot(chain[len(chain)-1])
}
