package alliance

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/spf13/cobra"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// The nodes show a head that was cosigned just now, however long its log has been dead.
func TestT23StatusGoesByAnchors(t *testing.T) {
	n := alliancetest.NewInternet(t)
	const quiet, hourly, undated = "kr-busan", "jp-minato", "nl-kanaalstad"
	n.BeatOf(quiet)
	n.Now = n.Now.Add(12*time.Hour + 20*time.Minute)
	n.BeatOf(quiet)
	n.BeatOf(hourly)
	n.Logs[quiet].Declare(10, "officer-1")
	n.Logs[undated].Declare(1, "officer-1")
	n.Away[n.Cities[hourly].Entry.GetHttp()] = true
	last := n.Now
	for _, tc := range []struct {
		city        string
		hours       time.Duration
		flags, want string
	}{
		{hourly, 1, "", ""},
		{hourly, 3, "", "AMBER"},
		{quiet, 13, "", ""},
		{quiet, 13, "--amber 2h", "AMBER"},
		{quiet, 13, "--red 5h", "RED"},
		{quiet, 14, "", "AMBER"},
		{quiet, 24, "", "RED"},
		{undated, 1, "", "no anchor"},
	} {
		var th app.Thresholds
		var cmd cobra.Command
		th.Flags(&cmd)
		if err := cmd.ParseFlags(strings.Fields(tc.flags)); err != nil {
			t.Fatal(err)
		}
		n.Now = last.Add(tc.hours * time.Hour)
		a := &app.App{Now: func() time.Time { return n.Now }, Nodes: *remote.New(client.HTTPOptions{Transport: n, Tries: 1})}
		got := logIsSilent(t.Context(), a, &remote.Registry{Roster: n.Roster, Newest: n.Root}, n.Roster.Member(tc.city), th.Thresholds)
		if !strings.HasPrefix(got, tc.want) || tc.want == "" && got != "" {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}

// counted is a network that counts its requests.
type counted struct {
	http.RoundTripper
	requests atomic.Int64
}

func (c *counted) RoundTrip(r *http.Request) (*http.Response, error) {
	c.requests.Add(1)
	return c.RoundTripper.RoundTrip(r)
}

// After a host has lost its disk, each of its towns has former log keys.
func TestStatusAsksAsMuchForEachFurtherTownOfAHost(t *testing.T) {
	n := alliancetest.NewInternet(t)
	host := n.Cities["xx-secretariat"]
	var requests []int64
	for i := range 3 {
		id := fmt.Sprint("nl-town-", i)
		n.Admit(alliancetest.NewCity(t, id).Edit(func(e *registryv1.Member) {
			e.Operator, e.Http, e.Grpc = &host.ID, new(host.Entry.GetHttp()+"/"+id), host.Entry.Grpc
		}))
		town := n.Cities[id]
		n.Rehost(id, host.ID)
		n.End(town, 1, [32]byte{1})

		network := &counted{RoundTripper: n}
		a := &app.App{Now: func() time.Time { return n.Now }, Nodes: *remote.New(client.HTTPOptions{Transport: network, Tries: 1})}
		in := &remote.Registry{Roster: n.Roster, Newest: n.Root}
		for _, m := range in.Members() {
			stranded(t.Context(), a, in.Members(), m)
		}
		requests = append(requests, network.requests.Load())
	}
	if requests[0] == 0 || requests[1] != 2*requests[0] || requests[2] != 3*requests[0] {
		t.Errorf("requests with one, two and three towns: %v", requests)
	}
}
