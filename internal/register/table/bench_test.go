package table_test

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func cameras(n int) ([]string, [][]string) {
	heads := []string{"id", "owner", "address", "lot", "purpose", "cameras", "pixels", "facing", "days", "since", "phone", "lat", "lon", "as of"}
	rows := make([][]string, n)
	for i := range rows {
		rows[i] = []string{
			fmt.Sprint(i + 1), "해솔시 중구청", fmt.Sprint("가람로 ", i), fmt.Sprint("달빛동 ", i%977), "다목적", "3", "200", "360도 전방면",
			"30", "2018-09", "051-000-0000", fmt.Sprintf("35.%07d1", i), fmt.Sprintf("129.%06d1", i), "2022-06-08",
		}
	}
	return heads, rows
}

// BenchmarkGrowth prints what ten times the rows cost, and what the larger table keeps in memory.
func BenchmarkGrowth(b *testing.B) {
	for name, write := range map[string]func([]string, [][]string) []byte{
		"csv":  func(heads []string, rows [][]string) []byte { return tabletest.Separated(heads, rows, ',', "\n") },
		"json": tabletest.JSON, "xlsx": tabletest.XLSX, "ods": tabletest.ODS, "kml": tabletest.KML,
	} {
		b.Run(name, func(b *testing.B) {
			small, large := write(cameras(testenv.Size(100, 10_000))), write(cameras(testenv.Size(1_000, 100_000)))
			var spent [2]time.Duration
			var before, after runtime.MemStats
			for b.Loop() {
				for i, data := range [][]byte{small, large} {
					runtime.GC()
					runtime.ReadMemStats(&before)
					start := time.Now()
					t, err := table.Read(data, table.Options{Known: known})
					spent[i] += time.Since(start)
					if err != nil {
						b.Fatal(err)
					}
					runtime.GC()
					runtime.ReadMemStats(&after)
					runtime.KeepAlive(t)
				}
			}
			b.ReportMetric(float64(spent[1])/float64(spent[0]), "times-for-10x")
			b.ReportMetric((float64(after.HeapAlloc)-float64(before.HeapAlloc))/100_000, "B/row")
		})
	}
}
