package check

import (
	"context"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/serve/look"
)

// licenceTimeout is how long one node may take to name its licence.
const licenceTimeout = 5 * time.Second

// askLicences returns the licence that each city's own node states, by the city's id. No log holds
// it, so a copy can't say. If only is not empty, it is the one place that may be read.
func askLicences(ctx context.Context, a *app.App, only string, cities []index.City) map[string]string {
	answers := make([]client.About, len(cities))
	failures := make([]error, len(cities))
	var asking errgroup.Group
	asking.SetLimit(8)
	for i, c := range cities {
		if !strings.Contains(c.URL, "://") || only != "" && !isSameServer(only, c.URL) {
			continue
		}
		asking.Go(func() error {
			answers[i], failures[i] = askAbout(ctx, a, siteOf(c))
			return nil
		})
	}
	_ = asking.Wait() // None fails.
	licences := map[string]string{}
	var silent []string
	for i, c := range cities {
		licences[c.ID] = look.LinksIn(answers[i].Links).Licence
		if failures[i] != nil {
			silent = append(silent, c.ID)
		}
	}
	if silent != nil {
		a.Note("warning: the export names no licence for %s, whose node did not answer", term.Clip(strings.Join(silent, ", "), 300))
	}
	return licences
}

func askAbout(ctx context.Context, a *app.App, site string) (client.About, error) {
	ctx, cancel := context.WithTimeout(ctx, licenceTimeout)
	defer cancel()
	node, err := a.Nodes.Web(site)
	if err != nil {
		return client.About{}, err
	}
	return client.GetAbout(ctx, node)
}

func isSameServer(place, address string) bool {
	one, err := client.Server(place)
	other, _ := client.Server(address) // With an error it is empty, and so differs.
	return err == nil && one == other
}
