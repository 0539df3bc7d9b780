package integration_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// wholeFile is the mapping of a table that a script may publish although it leaves columns out.
const wholeFile = "public: file\n"

// allRows is a mapping that the last release reads too.
const allRows = "public: yes\n"

// importedTable is an invented table for the real command.
type importedTable struct {
	name  string
	rows  int
	write func(b *testing.B, file string, rows int)
	args  []string
}

// shortTables have no long texts.
func shortTables() []importedTable {
	const rest = ",Purpose,Categories of personal data,Lawful basis,Recipients,Vendor,Retention"
	const cells = `Letting plots,"Name, address, plot",Contract,Police; courts,Oak Ltd,6 years`
	return []importedTable{
		{"places", testenv.Size(50, 25_000), writePlaces, []string{"--as", "cameras"}},
		{"short-systems", testenv.Size(15, 1_500), repeatRow("Name,Status"+rest, "In use,"+cells), nil},
		{"short-data-uses", testenv.Size(15, 1_500), repeatRow("Processing activity"+rest, cells), nil},
	}
}

func (c importedTable) run(b *testing.B, program string, rows int) spent {
	dir := b.TempDir()
	c.write(b, filepath.Join(dir, "rows"), rows)
	noError(b, os.WriteFile(filepath.Join(dir, "cityproof.yaml"), []byte("language: ko\ncountry: KR\naccountable: 해솔시\n"), 0o600))
	cmd := exec.CommandContext(b.Context(), program, append([]string{"import", "table", "rows"}, c.args...)...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), fmt.Sprintf("%d rows used", rows)) {
		b.Fatalf("%v:\n%s", err, out)
	}
	return spentBy(cmd.ProcessState)
}

// BenchmarkImportGrowth imports 25,000 and 250,000 places, and 1,500 and 15,000 systems or data
// uses. It prints how many times the processor time and the peak memory grow with ten times the
// rows, and both for the larger file.
//
//	go test ./integration -run xxx -bench ImportGrowth -benchtime 1x
func BenchmarkImportGrowth(b *testing.B) {
	prose := strings.Repeat("The file is kept while the case may be opened again. ", 12)
	for _, c := range append(shortTables(),
		importedTable{"systems", testenv.Size(15, 1_500), func(b *testing.B, file string, rows int) { writeRegister(b, file, "table", rows, 0) }, nil},
		importedTable{"data-uses", testenv.Size(15, 1_500), repeatRow("Processing activity,Purpose,Recipients,Retention", prose+","+prose+","+prose), nil},
	) {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				small, large := c.run(b, cityproof, c.rows), c.run(b, cityproof, 10*c.rows)
				b.ReportMetric(large.cpu.Seconds()/small.cpu.Seconds(), "growth")
				b.ReportMetric(float64(large.peak)/float64(small.peak), "memory-growth")
				b.ReportMetric(large.cpu.Seconds(), "cpu-s")
				b.ReportMetric(float64(large.peak)/1e6, "peak-MB")
			}
		})
	}
}

// BenchmarkImportBesideRelease imports tables without long texts, by turns with the last release
// and with this code. Below 1 is better.
//
//	go test ./integration -run NONE -bench ImportBesideRelease -benchtime 10x
func BenchmarkImportBesideRelease(b *testing.B) {
	programs := [2]string{filepath.Join(buildLastRelease(b), "cityproof"), cityproof}
	for _, c := range shortTables() {
		b.Run(c.name, func(b *testing.B) {
			var used, peak [2]float64
			for round := 0; b.Loop(); round++ {
				for turn := range 2 {
					i := (round + turn) % 2
					s := c.run(b, programs[i], c.rows)
					used[i], peak[i] = used[i]+s.cpu.Seconds(), peak[i]+float64(s.peak)
				}
			}
			b.ReportMetric(used[1]/used[0], "processor-now/release")
			b.ReportMetric(peak[1]/peak[0], "memory-now/release")
		})
	}
}

// BenchmarkUpdateBesideRelease rehearses the update of a published table that has gained a tenth of its
// rows, by turns with the last release and with this code. The city has erased nothing, except in the
// case erased-names. There it has erased 20 names, and its list grows to 250,000 places. Below 1 is better.
//
//	go test ./integration -run NONE -bench BenchmarkUpdateBesideRelease -benchtime 6x -timeout 1h
func BenchmarkUpdateBesideRelease(b *testing.B) {
	programs := [2]string{filepath.Join(buildLastRelease(b), "cityproof"), cityproof}
	for _, c := range shortTables() {
		b.Run(c.name, func(b *testing.B) { c.updateByTurns(b, programs, c.rows/3, 0) })
	}
	b.Run("erased-names", func(b *testing.B) {
		places := shortTables()[0]
		places.updateByTurns(b, programs, testenv.Size(50, 250_000*10/11), 20)
	})
}

// updateByTurns erases names, publishes the table's first rows, and then measures the update.
func (c importedTable) updateByTurns(b *testing.B, programs [2]string, rows, erasedNames int) {
	m := lone(b)
	noError(b, os.WriteFile(m.a.file("cityproof.yaml"), []byte("city: "+city+"\nlanguage: ko\ncountry: KR\naccountable: 해솔시\n"), 0o600))
	node := []string{"--node", m.url, "--trust", m.file("node/trust.json")}
	signing := slices.Concat(node, []string{"--yes", "--key", m.file("officer.key")})
	if erasedNames > 0 {
		eraseNames(b, m, signing, erasedNames)
	}
	noError(b, os.WriteFile(m.a.file("public.yaml"), []byte(allRows), 0o600))
	update := append([]string{"import", "table", "rows", "--mapping", "public.yaml", "--update"}, c.args...)
	c.write(b, m.a.file("rows"), rows)
	m.must(0, programs[0], slices.Concat(update, signing)...) // Both programs read its card.
	added := 1 + rows/10
	c.write(b, m.a.file("rows"), rows+added)
	var used [2]float64
	for round := 0; b.Loop(); round++ {
		for turn := range 2 {
			i := (round + turn) % 2
			cmd := m.a.command(programs[i], slices.Concat(update, node, []string{"--dry-run"})...)
			out, err := cmd.CombinedOutput()
			if err != nil || !strings.Contains(string(out), fmt.Sprintf("%d new, 0 changed", added)) || !strings.Contains(string(out), "Would publish") {
				b.Fatalf("%v:\n%s", err, out)
			}
			used[i] += spentBy(cmd.ProcessState).cpu.Seconds()
		}
	}
	b.ReportMetric(used[1]/used[0], "processor-now/release")
}

// eraseNames publishes a notice about each of some invented people, and erases the name from it. No two
// names have the same length, because a search for them hashes a text once for each length.
func eraseNames(b *testing.B, m *member, signing []string, count int) {
	nameOf := func(i int) string { return "Wilma Zel" + strings.Repeat("a", i) }
	publish := func(want int, file, name string) {
		noError(b, os.WriteFile(m.a.file(file), []byte(notice("Report on "+name+".")), 0o600))
		m.must(want, cityproof, append([]string{"publish", file}, signing...)...)
	}
	for i := 1; i <= count; i++ {
		publish(0, fmt.Sprintf("person-%d.yaml", i), nameOf(i))
	}
	for i := 1; i <= count; i++ {
		order := []string{"erase", fmt.Sprint("not/", i), "--keep-without", nameOf(i), "--ground", "personal_data", "--authority", "Council", "--reason", "Private."}
		m.must(0, cityproof, append(order, signing...)...)
	}
	publish(1, "again.yaml", nameOf(count)) // If this went out, the update would not look for the names either.
}

// repeatRow returns a writer of rows that differ only in their first cell, which is a name.
func repeatRow(header, cells string) func(*testing.B, string, int) {
	return func(b *testing.B, file string, rows int) {
		f, err := os.Create(file)
		noError(b, err)
		w := bufio.NewWriter(f)
		fmt.Fprintln(w, header)
		for i := range rows {
			fmt.Fprintf(w, "Allotments %d,%s\n", i, cells)
		}
		noError(b, w.Flush())
		noError(b, f.Close())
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
