package remote

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// Unbegun is a witness's answer at /roots/VERSION/unbegun.
type Unbegun struct {
	// Origins are the logs of which it has signed no head since the witnesses changed. For its first
	// one, it needs the answers of a quorum of the former witnesses.
	Origins []string `json:"origins"`
}

const (
	unbegunTimeout = 5 * time.Second
	maxUnbegun     = 4 << 20
)

// Unbegun returns the origins of the logs that each witness of v has not begun, by its own word.
// A witness that does not tell is left out.
func (n *Nodes) Unbegun(ctx context.Context, v *root.Root) map[string][]string {
	var urls []string
	members := map[string]string{}
	for _, w := range v.Witnesses {
		urls = append(urls, w.URL)
		members[w.URL] = w.Member
	}
	type told struct {
		member string
		Unbegun
	}
	all := map[string][]string{}
	for t, err := range AskAll(ctx, n, urls, unbegunTimeout, func(ctx context.Context, web *client.Web) (told, error) {
		t := told{member: members[web.String()]}
		text, err := web.Get(ctx, fmt.Sprintf("roots/%d/unbegun", v.Version), maxUnbegun)
		if err != nil {
			return t, err
		}
		err = json.Unmarshal(text, &t.Unbegun)
		return t, err
	}) {
		if err == nil {
			all[t.member] = t.Origins
		}
	}
	return all
}
