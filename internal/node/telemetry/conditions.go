package telemetry

import "github.com/prometheus/client_golang/prometheus"

// WatchConditions adds a gauge for each name that the node's list of conditions has when it is read.
func (m *Metrics) WatchConditions(counts func() map[string]int) {
	m.registry.MustRegister(&conditions{
		desc:   prometheus.NewDesc("cityproof_conditions", "How many conditions of this name cityproof-node status lists. A name without any has no series.", []string{"name"}, nil),
		counts: counts,
	})
}

type conditions struct {
	desc   *prometheus.Desc
	counts func() map[string]int
}

// Describe implements prometheus.Collector.
func (c *conditions) Describe(ch chan<- *prometheus.Desc) { ch <- c.desc }

// Collect implements prometheus.Collector.
func (c *conditions) Collect(ch chan<- prometheus.Metric) {
	for name, count := range c.counts() {
		ch <- prometheus.MustNewConstMetric(c.desc, prometheus.GaugeValue, float64(count), name)
	}
}
