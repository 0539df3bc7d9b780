package places

import (
	"bytes"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// writtenList returns a list with every form that appendFeature writes.
func writtenList(t testing.TB, times int) []byte {
	point := func(n int32) *pb.Point { return &pb.Point{LatitudeE7: new(n), LongitudeE7: new(-2 * n)} }
	parts, err := formatParts(slices.Repeat([]*pb.Site{
		{},
		{Point: point(0), Label: new("a \"흑\" \\ b"), Units: new(uint32(0)), Mobile: new(false)},
		{Area: &pb.Area{Corners: []*pb.Point{point(1), point(2e8), point(3)}}, Id: new("7"), Mobile: new(true)},
		{
			Point: point(521234567), Direction: new(uint32(90)), Precision: pb.SitePrecision(1).Enum(), Pixels: new(uint32(10)),
			Address: new("a"), LotAddress: new("b"), Purpose: new("c"), View: new("d"), KeptFor: new("e"),
			InstalledOn: new("f"), Contact: new("g"), AsOf: new("h"),
		},
	}, times), 1)
	if err != nil {
		t.Fatal(err)
	}
	return parts[0].content
}

func checkAgreement(t *testing.T, data []byte) (isTaken bool) {
	got, ok := parseWritten(data)
	want, err := parseGeoJSON(data, ownProperties)
	if ok && (err != nil || !slices.EqualFunc(got, want, func(a, b *pb.Site) bool { return proto.Equal(a, b) })) {
		t.Errorf("parseWritten(%q) = %v, but parseGeoJSON gives %v, %v", data, got, want, err)
	}
	return ok
}

func TestBothReadersAgreeOnAListWithOneByteChanged(t *testing.T) {
	list := writtenList(t, 1)
	if !checkAgreement(t, list) {
		t.Fatalf("parseWritten does not take %s", list)
	}
	for i := range list {
		checkAgreement(t, list[:i])
		checkAgreement(t, slices.Delete(bytes.Clone(list), i, i+1))
		for _, b := range []byte("0-.\"\\,}\n\xff") {
			checkAgreement(t, slices.Insert(bytes.Clone(list), i, b))
		}
	}
}

func FuzzParseWritten(f *testing.F) {
	f.Add(writtenList(f, 1))
	f.Fuzz(func(t *testing.T, data []byte) { checkAgreement(t, data) })
}

// BenchmarkParseWritten reads 4,000 places with both readers.
func BenchmarkParseWritten(b *testing.B) {
	list := writtenList(b, 1000)
	b.Run("written", func(b *testing.B) {
		for b.Loop() {
			parseWritten(list)
		}
	})
	b.Run("general", func(b *testing.B) {
		for b.Loop() {
			_, _ = parseGeoJSON(list, ownProperties) // The test has seen that it reads the list.
		}
	})
}
