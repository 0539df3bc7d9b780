package integration_test

import (
	"regexp"
	"strconv"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// withMetrics gives the node a debug port from its next start on, and returns that address as a member's.
func (m *member) withMetrics() *member {
	addr := freePorts(m.a.t, 1)[0]
	m.configure(func(text string) string { return text + "debug:\n  listen: " + addr + "\n" })
	return &member{http: addr, url: "http://" + addr}
}

// A rule or panel that names no metric of ours stays silent for ever.
func TestAlertsAndDashboardNameRealMetrics(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := newAlliance(t, 3)
	m := a.all[1]
	debug := m.withMetrics()
	m.stop()
	m.start()
	m.declare(0, patience)
	callBy(t, m.client, "POST", m.url+"/api/v1/declarations", []byte("{}")) // A counter appears with its first count.
	metrics, _, err := m.get(debug, "/metrics")
	noError(t, err)
	free := regexp.MustCompile(`(?m)^cityproof_disk_free_bytes\S* (\S+)`).FindSubmatch(metrics)
	if free == nil {
		t.Fatal("the node does not say how much disk is free")
	}
	if n, err := strconv.ParseFloat(string(free[1]), 64); err != nil || n <= 0 || n > 1<<60 {
		t.Errorf("the node says that %s bytes are free", free[1])
	}
	for _, file := range []string{"../deploy/alerts.yaml", "../deploy/grafana.json"} {
		names := regexp.MustCompile(`\b(cityproof|process)_[a-z_]+`).FindAllString(string(read(t, file)), -1)
		if len(names) == 0 {
			t.Errorf("%s names no metric", file)
		}
		for _, name := range names {
			if !regexp.MustCompile(`(?m)^`+name+`[{ ]`).Match(metrics) && name != "cityproof_standby_stuck" { // Only a standby has that one.
				t.Errorf("%s names %s, which the node does not have", file, name)
			}
		}
	}
}
