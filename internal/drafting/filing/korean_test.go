package filing_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/csv"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/text/encoding/korean"

	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// cityOfFile imports a file, and returns its drafts as if they were published.
func cityOfFile(t *testing.T, format string, file []byte, opt importer.Options) (filing.City, *importer.Report) {
	t.Helper()
	in, err := importer.Open(format, file, opt)
	if err != nil {
		t.Fatal(err)
	}
	drafts, report, err := in.Apply(opt)
	if err != nil {
		t.Fatal(err)
	}
	city := filing.City{Attachment: func(sum [sha256.Size]byte) ([]byte, error) {
		for _, f := range report.Files {
			if sha256.Sum256(f.Content) == sum {
				return f.Content, nil
			}
		}
		return nil, errors.New("no such file")
	}}
	for _, d := range drafts {
		city.Records = append(city.Records, &filing.Record{ID: d.Nickname(), Body: d.Body, Date: "2026-12-30"})
	}
	return city, report
}

func fileAs(t *testing.T, city filing.City, kind, output string) (*filing.Filing, []byte) {
	t.Helper()
	k, err := filing.Shipped(kind)
	if err != nil {
		t.Fatal(err)
	}
	f, err := k.Fill(city, "en")
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := f.Write(&out, output); err != nil {
		t.Fatal(err)
	}
	return f, out.Bytes()
}

// koreanRoundTrip returns the rows of a file in UTF-8, and those that kr-cctv makes of it.
func koreanRoundTrip(t *testing.T, file []byte, city string) (in, out [][]string, _ *importer.Report, _ *filing.Filing) {
	t.Helper()
	records, report := cityOfFile(t, importer.Table, file, importer.Options{As: "cctv", Language: "ko", Country: "KR", Accountable: city})
	f, written := fileAs(t, records, "kr-cctv", filing.CSV)
	in, err := csv.NewReader(bytes.NewReader(bytes.TrimPrefix(file, []byte("\uFEFF")))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	if out, err = csv.NewReader(korean.EUCKR.NewDecoder().Reader(bytes.NewReader(written))).ReadAll(); err != nil {
		t.Fatal(err)
	}
	if len(in) != len(out) || !slices.Equal(append(slices.Clip(in[0]), "관리번호"), out[0]) {
		t.Fatalf("%d rows under %q give %d under %q", len(in)-1, in[0], len(out)-1, out[0])
	}
	return in, out, report, f
}

func TestBusanComesOutAsItWentIn(t *testing.T) {
	testenv.Variant(t)
	file, err := os.ReadFile(testenv.Shared(t, "busan-cameras/cctv.csv"))
	if err != nil {
		t.Fatal(err)
	}
	in, out, report, _ := koreanRoundTrip(t, file, "부산광역시")
	heads := in[0]
	// Each managing body is a record, so its rows come out together, in the order that they had.
	byBody := func(a, b []string) int { return strings.Compare(a[1], b[1]) }
	slices.SortStableFunc(in[1:], byBody)
	slices.SortStableFunc(out[1:], byBody)
	isUnread := map[[2]string]bool{}
	for _, c := range report.NotUnderstood {
		values := strings.Split(c.Value, ", ") // of a point's two columns
		for i, head := range strings.Split(c.Column, ", ") {
			isUnread[[2]string{head, values[i]}] = true
		}
	}
	equal, tidied, unread, wrong := 0, 0, map[string]int{}, map[string]int{}
	for i, row := range in[1:] {
		for col := 1; col < len(heads); col++ { // The running number is counted anew.
			switch was, is := row[col], out[i+1][col]; {
			case was == is, strings.HasPrefix(heads[col], "WGS84") && sameDegrees(was, is):
				equal++
			case strings.Join(strings.Fields(was), " ") == is: // The importer tidies spaces.
				tidied++
			case is == "" && isUnread[[2]string{heads[col], was}]:
				unread[heads[col]]++
			default:
				wrong[fmt.Sprintf("%s: %q came out as %q", heads[col], was, is)]++
			}
		}
	}
	t.Logf("%d rows: %d cells are equal, %d but for spaces; reported as unread: %v", len(in)-1, equal, tidied, unread)
	if len(wrong) > 0 {
		t.Errorf("%d cells differ: %.3000s", len(wrong), fmt.Sprint(wrong))
	}
}

func sameDegrees(a, b string) bool {
	x, errX := strconv.ParseFloat(a, 64)
	y, errY := strconv.ParseFloat(b, 64)
	return errX == nil && errY == nil && math.Abs(x-y) <= 1e-7
}

func TestAKoreanListInventsNothingAndReportsWhatCP949Lacks(t *testing.T) {
	const file = `번호,관리기관명,소재지도로명주소,소재지지번주소,설치목적구분,카메라대수,카메라화소수,촬영방면정보,보관일수,설치연월,관리기관전화번호,WGS84위도,WGS84경도,데이터기준일자
1,해솔시,똠방로 74,가람동 5-1,다목적,3,200,360도 전방면,30,2018-09,051-000-0000,35.1034675,129.0339846,2022-06-08
2,해솔시,Café로 5,,생활방범,1,,,,,051-000-0001,35.1049256,129.0287177,2022-06-09
`
	in, out, _, f := koreanRoundTrip(t, []byte(file), "해솔시")
	in[2][2] = "Caf?로 5"
	in[0], in[1], in[2] = append(in[0], "관리번호"), append(in[1], ""), append(in[2], "")
	if !slices.EqualFunc(in, out, slices.Equal) {
		t.Errorf("got %q, want %q", out, in)
	}
	var gaps []string
	for _, g := range f.Gaps {
		gaps = append(gaps, strings.TrimSpace(fmt.Sprintln(g.Item.Key, g.Reason, g.Value)))
	}
	if slices.Sort(gaps); !slices.Equal(gaps, []string{"보관일수 missing", "소재지도로명주소 unwritable é"}) {
		t.Errorf("the gaps are %q", gaps)
	}
}

func TestAKoreanPlaceKeepsItsIDAndNeedsOneOfTwoAddresses(t *testing.T) {
	const file = `관리번호,관리기관명,소재지도로명주소,소재지지번주소,카메라대수,WGS84위도,WGS84경도
202699900000800001,해솔시,바닷길 1,,1,35.101,129.03
202699900000800002,해솔시,,솔동 12,1,35.102,129.03
202699900000800003,해솔시,,,1,35.103,129.03
`
	city, _ := cityOfFile(t, importer.Table, []byte(file), importer.Options{As: "cctv", Language: "ko", Country: "KR", Accountable: "해솔시"})
	f, written := fileAs(t, city, "kr-cctv", filing.CSV)
	if len(f.Rows) != 3 || !bytes.Contains(written, []byte(",202699900000800002\n")) {
		t.Fatalf("the file is %q, want three rows with their ids", written)
	}
	for i, want := range []bool{false, false, true} {
		if got := f.Rows[i].Cells[2].HasGap; got != want {
			t.Errorf("the road address of row %d is a gap: %v", i+1, got)
		}
	}
}
