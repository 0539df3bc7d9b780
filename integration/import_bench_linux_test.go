package integration_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkImportGrowth imports 25,000 and 250,000 places, and 1,500 and 15,000 systems, with the
// real command. It prints how many times the processor time grows with ten times the rows, and the
// peak memory for the larger file.
//
//	go test ./integration -run xxx -bench ImportGrowth -benchtime 1x
func BenchmarkImportGrowth(b *testing.B) {
	for _, c := range []struct {
		name  string
		rows  int
		write func(file string, rows int)
		args  []string
	}{
		{"places", testenv.Size(50, 25_000), func(file string, rows int) { writePlaces(b, file, rows) }, []string{"--as", "cameras"}},
		{"systems", testenv.Size(15, 1_500), func(file string, rows int) { writeRegister(b, file, "table", rows, 0) }, nil},
	} {
		run := func(b *testing.B, rows int) spent {
			dir := b.TempDir()
			c.write(filepath.Join(dir, "rows"), rows)
			if err := os.WriteFile(filepath.Join(dir, "cityproof.yaml"), []byte("language: ko\ncountry: KR\naccountable: 해솔시\n"), 0o600); err != nil {
				b.Fatal(err)
			}
			cmd := exec.CommandContext(b.Context(), cityproof, append([]string{"import", "table", "rows"}, c.args...)...)
			cmd.Dir = dir
			if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), fmt.Sprintf("%d rows used", rows)) {
				b.Fatalf("%v:\n%s", err, out)
			}
			return spentBy(cmd.ProcessState)
		}
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				small, large := run(b, c.rows), run(b, 10*c.rows)
				b.ReportMetric(large.cpu.Seconds()/small.cpu.Seconds(), "growth")
				b.ReportMetric(large.cpu.Seconds(), "cpu-s")
				b.ReportMetric(float64(large.peak)/1e6, "peak-MB")
			}
		})
	}
}

// writePlaces writes invented cameras in the fourteen columns of Korea's national standard.
func writePlaces(b *testing.B, file string, rows int) {
	f, err := os.Create(file)
	if err != nil {
		b.Fatal(err)
	}
	w := bufio.NewWriter(f)
	fmt.Fprintln(w, "번호,관리기관명,소재지도로명주소,소재지지번주소,설치목적구분,카메라대수,카메라화소수,촬영방면정보,보관일수,설치연월,관리기관전화번호,WGS84위도,WGS84경도,데이터기준일자")
	for i := range rows {
		fmt.Fprintf(w, "%d,해솔시 중구청,가람로%d번길 %[1]d,누리동1가 50-%[1]d,다목적,3,200,360도 전방면,30,2018-09,000-000-0000,%.8[3]f,%.7f,2022-06-08\n",
			i+1, i%977, 35+float64(i/500)/3000, 129+float64(i%500)/3000)
	}
	if err := w.Flush(); err != nil {
		b.Fatal(err)
	}
	if err := f.Close(); err != nil {
		b.Fatal(err)
	}
}
