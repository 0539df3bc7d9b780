package integration_test

import (
	"fmt"
	"io"
	"net"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// countedCountry returns a pilot behind a relay that counts all bytes, in both directions.
func countedCountry(b *testing.B) (*country, *atomic.Int64) {
	c, count := &country{pilotServer: newPilot(b)}, new(atomic.Int64)
	behind := strings.TrimPrefix(c.direct, "http://")
	l, err := net.Listen("tcp", freePorts(b, 1)[0])
	noError(b, err)
	b.Cleanup(func() { _ = l.Close() })
	c.url, c.flags = "http://"+l.Addr().String(), append(c.flags, "--http", behind)
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(io.MultiWriter(tally{count}, to), from)
		_ = to.Close()
	}
	go func() {
		for {
			reader, err := l.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", behind)
			if err != nil {
				_ = reader.Close()
				continue
			}
			go pass(server, reader)
			go pass(reader, server)
		}
	}()
	return c, count
}

// tally counts the bytes that it is given.
type tally struct{ *atomic.Int64 }

func (t tally) Write(p []byte) (int, error) {
	t.Add(int64(len(p)))
	return len(p), nil
}

// anchorEvery restarts the pilot with another interval. With seconds, each round anchors every log.
func (c *country) anchorEvery(interval string) {
	c.stop()
	noError(c.t, config.Edit(c.config, map[string]any{"anchor.interval": interval}))
	c.start()
}

// awaitSize waits until every town's log has so many entries.
func (c *country) awaitSize(size int) {
	for town := 1; town <= c.towns; town++ {
		for last := -1; last < size; {
			until(c.t, "the town's log grows", func() bool {
				note, _ := c.get(fmt.Sprintf("/nl-town-%d/log/final", town))
				head, _ := checkpoint.Unverified([]byte(note))
				if int(head.Size) <= last {
					time.Sleep(time.Second)
					return false
				}
				last = int(head.Size)
				return true
			})
		}
	}
}

// diskKiB returns what a folder of the pilot takes of the disk, with the space that its files reserve.
func (c *country) diskKiB(folder string) (kib float64) {
	_, err := fmt.Sscan(c.must(0, "du", "-sk", filepath.Join(c.dir, folder)), &kib)
	noError(c.t, err)
	return kib
}

// BenchmarkCountryYear gives each town a year's 730 anchors without a restart, and prints the peak of
// memory after each third. Then it measures a start, an audit and a reader's first search.
func BenchmarkCountryYear(b *testing.B) {
	for _, towns := range testenv.Size([]int{1}, []int{35, 350}) {
		b.Run(strconv.Itoa(towns), func(b *testing.B) {
			for b.Loop() {
				c, count := countedCountry(b)
				c.start()
				c.grow(towns)
				c.anchorEvery("1s")
				for third := 1; third <= 3; third++ {
					c.awaitSize(6 + third*testenv.Size(3, 730)/3)
					b.ReportMetric(c.peakMiB(), fmt.Sprintf("third-%d-MiB", third))
				}
				c.anchorEvery("1h")
				c.settle()
				b.ReportMetric(c.restart(), "start-s")
				b.ReportMetric(c.peakMiB(), "started-MiB")
				b.ReportMetric(c.diskKiB("")/1024, "disk-MiB")
				b.ReportMetric(c.run("stranger", "audit", "--root", c.root), "audit-s")
				count.Store(0)
				c.run("reader", "search", "meters", "--root", c.root)
				b.ReportMetric(float64(count.Load())/1e6, "search-MB")
				c.stop()
			}
		})
	}
}
