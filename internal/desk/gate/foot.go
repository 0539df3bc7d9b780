package gate

import (
	"context"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
)

// Foot returns that of the path's city. A city that the node does not know has the operator's.
func (v *visit) Foot() frame.Foot {
	g, ctx := v.gate, v.r.Context()
	if v.City == "" || g.opts.City != "" {
		return g.operatorsFoot(ctx)
	}
	cache, _ := g.feet.LoadOrStore(v.City, &frame.FootCache{})
	foot, isKnown := g.footAt(ctx, cache.(*frame.FootCache), g.opts.NodeOf(v.City))
	if !isKnown {
		g.feet.Delete(v.City) // Anybody can make up a city.
		return g.operatorsFoot(ctx)
	}
	return foot
}

// operatorsFoot returns the foot of the pilot's own site, or of the one city that is served.
func (g *Gate) operatorsFoot(ctx context.Context) frame.Foot {
	foot, _ := g.footAt(ctx, &g.foot, g.opts.Node)
	return foot
}

func (g *Gate) footAt(ctx context.Context, cache *frame.FootCache, site string) (_ frame.Foot, isKnown bool) {
	return cache.Get(ctx, g.opts.Now(), func(ctx context.Context) (client.About, error) {
		node, err := g.node.Beside(site)
		if err != nil {
			return client.About{}, err
		}
		return client.GetAbout(ctx, node)
	})
}

// securityTxt gives the desks' host the same contact as the register's.
func (g *Gate) securityTxt(v *visit) error {
	foot, isKnown := g.footAt(v.r.Context(), &g.foot, g.opts.Node)
	if !isKnown {
		return errNode
	}
	foot.Links.ServeSecurityTxt(v.w, g.opts.Now())
	return nil
}
