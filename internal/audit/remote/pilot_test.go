package remote_test

import (
	"bytes"
	"encoding/json"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestOnlyVerifiedHeadsAreNotAskedAgain(t *testing.T) {
	n := alliancetest.NewPilot(t)
	n.Beat(time.Minute)
	f, err := registry.NewFollower(n.Roster.Roots()[0])
	if err == nil {
		err = audit.FollowRegistry(t.Context(), f, n.Open, alliancetest.RegistryURL)
	}
	if err != nil {
		t.Fatal(err)
	}
	pilot, log := f.Root().Witnesses[0].URL, n.Logs["kr-busan"]
	origin := n.Roster.Member("kr-busan").Origin()
	size, hash := log.Head()
	good := log.City.Note(t, size, hash, n.Now, n.Witnesses()...)
	n.Instead[pilot+"/"+client.FinalPath(origin)] = nil
	for name, note := range map[string][]byte{
		"good":                    good,
		"not witnessed":           log.City.Note(t, size, hash, n.Now),
		"newer than the registry": log.City.Note(t, size, hash, n.Now.Add(time.Hour), n.Witnesses()...),
		"changed":                 bytes.Replace(good, []byte("\n"), []byte("\n1"), 1),
		"no head":                 []byte("nothing is new"),
	} {
		answer, err := json.Marshal(client.OwnHeads{Logs: []client.OwnHead{{Final: string(note)}}})
		if err != nil {
			t.Fatal(err)
		}
		n.Instead[pilot+"/"+client.OwnHeadsPath] = answer
		final, err := remote.FinalAt(t.Context(), remote.AskOnce(t.Context(), f, n.Open), pilot, origin)
		if err == nil {
			_, err = final.Verify(f.Root())
		}
		if name == "good" && err != nil || name != "good" && !client.IsNotFound(err) {
			t.Errorf("%s: got %v, want a head only for the good one, and else the pilot's usual answer", name, err)
		}
	}
}
