package integration_test

import (
	"net/http"
	"os"
	"strings"
	"testing"
)

// This follows docs/hosting.md. The host's machine is another folder, and DNS is the address that both nodes listen on.
func TestHostedCityMovesOutWithoutItsHost(t *testing.T) {
	inMemory(t, testHostedCityMovesOutWithoutItsHost)
}

func testHostedCityMovesOutWithoutItsHost(t *testing.T) {
	a := newAlliance(t, 3)
	host, village := a.all[2], a.newMember("xx-village", "village.example")
	village.must(0, cityproof, "join-request", "--config", village.config(), "--alliance", registryLog, "--name", village.id, "--set", "address="+village.url,
		"--set", "grpc="+village.grpc, "--set", "operator="+host.id, "--key", village.file("officer.key"), "--key", village.file("recovery.key"), "--out", village.request())
	village.takesRoot()
	village.launch()
	a.admit(village)
	first := village.declare(0, patience)
	a.awaitEverywhere(a.sizes())
	isHosted := func() bool {
		page, code, _ := host.get(a.all[1], "/en/cities/"+village.id)
		return code != http.StatusOK || strings.Contains(string(page), "another member runs")
	}
	until(t, "the city's page names its host", func() bool {
		page, _, _ := host.get(a.all[1], "/en/cities/"+village.id)
		return strings.Contains(string(page), "another member runs") && strings.Contains(string(page), "/cities/"+host.id)
	})
	hostAt := []string{"host", "--config", host.config(), "--under", t.TempDir(), "--url", "https://towns.example/village"}
	until(t, "the host knows the city", func() bool { _, code, _ := host.get(host, "/en/cities/"+village.id); return code == http.StatusOK })
	contains(t, host.must(2, cityproofNode, append(hostAt, village.id)...), "is taken: a member")
	contains(t, host.must(0, cityproofNode, append(hostAt, "xx-hamlet")...), "name for ever", "reverse_proxy /village/*")
	both := []string{"alliance", "next-root", "--root", a.root, "--out", a.file("next.json")}
	for _, m := range a.all {
		both = append(both, "--witness", m.id)
	}
	contains(t, a.must(1, both...), "two witnesses are run by "+host.id)

	village.kill()
	noError(t, os.Rename(village.file("node"), village.file("at-the-host")))
	village.make("https://" + village.name)
	village.takesRoot()
	noError(t, os.RemoveAll(village.file("node/state")))
	village.launch()
	village.logged("this node witnesses nobody")
	village.stop()
	for _, role := range []string{"witness", "mirror"} {
		noError(t, os.Remove(village.file("node/keys/"+role+".key")))
		village.must(0, cityproof, "keygen", village.file("node/keys/"+role+".key"), "--role", role, "--plain")
	}
	change := []string{"member", "change", "--set", "operator=" + village.id}
	for _, key := range []string{"log-ed25519", "log-mldsa44", "node", "tls", "witness", "mirror"} {
		change = append(change, "--new", village.file("node/keys/"+key+".key"))
	}
	village.own(0, change...)
	village.start()
	a.verify(0, village.declare(0, patience))
	a.renew(first)
	until(t, "the city's page names no host", func() bool { return !isHosted() })
	a.awaitEverywhere(a.sizes())
	a.audit(village)
}
