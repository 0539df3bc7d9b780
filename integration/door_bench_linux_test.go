package integration_test

import (
	"fmt"
	"os"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkDoorBesideRelease compares the processor time that a lone node needs for a declaration, in
// 4945b231 and in this code. That time binds its rate. The nodes take short turns, so that they meet
// the same machine, and have no index, which would work in the other's turn.
//
//	go test ./integration -run NONE -bench DoorBesideRelease -benchtime 20x
func BenchmarkDoorBesideRelease(b *testing.B) {
	var nodes [2]*member
	var publish [2]func(calls, each int)
	for i, programs := range []string{buildRelease(b, "4945b231"), ""} {
		nodes[i] = loneWith(b, programs)
		nodes[i].stop()
		noError(b, os.RemoveAll(nodes[i].file("node/data-index")))
		noError(b, os.WriteFile(nodes[i].file("node/data-index"), nil, 0o600))
		nodes[i].configure(func(text string) string { return text + "  bytes_per_day: 10000000000\n" })
		nodes[i].start()
		publish[i] = deploymentsAt(b, nodes[i])
	}
	n := testenv.Size(50, 500)
	var used [2][2]float64
	for round := 0; b.Loop(); round++ {
		for way, each := range []int{1, n} {
			for turn := range 2 {
				i := (round + turn) % 2
				before := nodes[i].cpu()
				publish[i](n/each, each)
				used[way][i] += (nodes[i].cpu() - before).Seconds()
			}
		}
	}
	b.Logf("seconds in the release and now: singly %.2f, in batches %.2f", used[0], used[1])
	b.ReportMetric(used[0][1]/used[0][0], "singly-now/release")
	b.ReportMetric(used[1][1]/used[1][0], "batches-now/release")
}

// deploymentsAt returns a function that publishes copies of the deployment of bench/, from 64 callers.
func deploymentsAt(b *testing.B, m *member) func(calls, each int) {
	copyAll(b, "bench/declaration.yaml", m.a.file("first.yaml"))
	noError(b, os.WriteFile(m.a.file("cityproof.yaml"), []byte("city: "+city+"\nlanguage: nl\ncountry: NL\naccountable: The city\n"+
		"contact: digital@city.example\nstored: {where: city_cloud, country: NL, operator: The city}\n"), 0o600))
	m.must(0, cityproof, "publish", "first.yaml", "--node", m.url, "--trust", m.file("node/trust.json"), "--key", m.file("officer.key"), "--yes")
	o, subject := m.dialOfficer(), declaration.Subject{Kind: declaration.Deployment, Number: 1}
	first, err := o.client.Newest(b.Context(), subject.String(), subject.Kind)
	noError(b, err)
	return func(calls, each int) {
		batches := make([][]draft.Submission, calls)
		for i := range calls * each {
			subject.Number++
			d := &draft.Draft{Operation: declaration.Publish, Subject: subject, Body: proto.CloneOf(first.Body)}
			d.Body.Nickname = new(fmt.Sprint("cameras-", subject.Number))
			for _, name := range d.Body.GetDeployment().GetName().GetTexts() {
				name.Value = d.Body.Nickname
			}
			sealed, err := draft.Seal(d, draft.Place{Log: o.log, City: o.city, Revision: 1}, [16]byte{1}, time.Now(), o.signer)
			noError(b, err)
			batches[i%calls] = append(batches[i%calls], sealed)
		}
		var callers errgroup.Group
		callers.SetLimit(64)
		for _, batch := range batches {
			callers.Go(func() error {
				_, err := o.client.Publish(b.Context(), batch)
				return err
			})
		}
		noError(b, callers.Wait())
	}
}
