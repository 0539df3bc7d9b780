package table_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
)

func TestJSON(t *testing.T) {
	const a = `[{"name":"A"}]`
	for _, tc := range []struct{ name, text, container, want string }{
		{"nested keys and digits", `[{"p":{"lat":52.370},"id":12345678901234567890,"ok":true}]`, "json", "p.lat|id|ok / 52.370|12345678901234567890|true"},
		{"HAL", `{"_links":{"self":{"href":"x"}},"_embedded":{"cams":` + a + `}}`, "json", "name / A"},
		{"CKAN", `{"result":{"fields":[{"id":"name"}],"records":` + a + `}}`, "json", "name / A"},
		{"known heads choose a list", `{"kinds":[{"x":1}],"cams":` + a + `}`, "json", "name / A"},
		{"two lists", `{"old":` + a + `,"new":` + a + `}`, "", `error: old gives "name", new gives "name"`},
		{"an envelope with a name", `{"name":"List","description":"All","cams":[{"name":"A","lat":1},{"name":"B","lat":2}]}`, "json", "name|lat / A|1 / B|2"},
		{"a record with a list", `{"name":"A","status":"on","laws":[{"name":"L"},{"name":"M"}]}`, "json", "name|status|laws.name / A|on|L; M"},
		{"records with lists", "{\"x\":1,\"laws\":[{\"y\":1}]}\n{\"x\":2,\"laws\":[]}", "jsonl", "x|laws.y / 1|1 / 2|"},
		{"an error", `{"error":{"code":400,"message":"No","details":[]}}`, "json", "error.code|error.message|error.details / 400|No|"},
		{"a fence and a comment", "```json\n// May\n" + a + "\n```\n", "json", "name / A"},
		{"an empty list", `[]`, "json", ""},
		{"an empty page", `{"total":0,"results":[]}`, "json", ""},
		{"items that are no objects", `[null,{"name":"A"},7,{}]`, "json", "name / A # 1 not-an-object # 3 not-an-object # 4 empty"},
		{"heads beside the lists", `{"columns":["name","lat"],"data":[["A",1]]}`, "json", "name|lat / A|1"},
		{"pages of lists", a + "\n\ufeff" + a + "\n[]", "json", "name / A / A"},
		{"pages of envelopes", `{"results":` + a + "}\n" + `{"results":` + a + "}", "json", "name / A / A"},
		{"a page that is an error", `{"results":` + a + "}\n" + `{"error":"busy"}`, "", "error: page 2"},
		{"a repeated key", `[{"a":1},{"a":1,"\u0061":2}]`, "", `error: item 2: the key "a" stands twice`},
		{"a repeated list", `{"rows":[],"rows":` + a + `}`, "", "error: stands twice"},
		{"half a file", "[{\"a\":1},\n{\"a\":\"x", "", "error: ends in the middle, at line 2"},
		{"a comma too many", "[{\"a\":1},\n]", "", "error: line 2 is not valid JSON"},

		{"a feature's id", `{"features":[{"type":"Feature","id":7,"properties":{"name":"A"},"geometry":{"type":"Point","coordinates":[4.90,52.37,3]}}]}`,
			"geojson", "id|name|geometry / 7|A|POINT (4.90 52.37)"},
		{"a property named id", `{"type":"Feature","id":7,"properties":{"id":"A"}}`, "geojson", "feature.id|id / 7|A"},
		{"geometries in rows", `[{"at":{"type":"Polygon","coordinates":[[[0,0],[1,0],[0,1],[0,0]]]}},{"at":{"type":"MultiPoint","coordinates":[[1,2],[3,4]]}}]`,
			"json", "at / POLYGON ((0 0, 1 0, 0 1, 0 0)) / MULTIPOINT ((1 2), (3 4))"},
		{"a geometry with foreign members", `{"type":"Feature","geometry":{"type":"Point","coordinates":[1,2],"title":"x"}}`, "geojson", "geometry / POINT (1 2)"},
		{"ArcGIS", `{"fields":[{"name":"since","type":"esriFieldTypeDate"}],"features":[{"attributes":{"since":1680480000000,"n":5},"geometry":{"x":1.5,"y":2}}]}`,
			"arcgis", "since|n|geometry / 2023-04-03|5|POINT (1.5 2)"},
		{"Overpass", `{"elements":[{"type":"node","id":1,"lat":2,"lon":3,"tags":{"name":"A"}},{"type":"way","id":2,"center":{"lat":4,"lon":5}}]}`,
			"overpass", "type|id|lat|lon|tags.name / node|1|2|3|A / way|2|4|5|"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got := expect(t, []byte(tc.text), table.Options{Known: known}, tc.want)
			if got != nil && got.Container != tc.container {
				t.Errorf("the container is %s, want %s", got.Container, tc.container)
			}
		})
	}
	expect(t, []byte(`{"old":[{"a":1}],"x":{"new":[{"a":2}]}}`), table.Options{Sheet: "x.new"}, "a / 2")
}

func TestItemsLineUp(t *testing.T) {
	got := read(t, []byte(`[{"g":[{"a":"x; y"},{"b":[1,2]},{"a":"z"}],"n":null},{"g":[]},{"t":["p","q"]}]`), table.Options{})
	a, b := got.Column("g.a"), got.Column("g.b")
	items := [][]string{got.Rows[0].Items(a), got.Rows[0].Items(b), got.Rows[1].Items(a), got.Rows[2].Items(got.Column("t"))}
	if diff := cmp.Diff([][]string{{"x; y", "", "z"}, {"", "1; 2", ""}, nil, {"p", "q"}}, items); diff != "" {
		t.Errorf("Items differ (-want +got):\n%s", diff)
	}
	has := []bool{got.Rows[0].Has(got.Column("n")), got.Rows[1].Has(a), got.Rows[2].Has(a)}
	if want := []bool{true, true, false}; !slices.Equal(has, want) {
		t.Errorf("Has = %v, want %v", has, want)
	}
}

func TestMore(t *testing.T) {
	const rows = `"results":[{"a":1},{"a":2}]`
	for text, want := range map[string]*table.More{
		`{"count":2,"next":null,` + rows + `}`:                                   nil,
		`{"stats":{"total":90},` + rows + `}`:                                    nil,
		`{"exceededTransferLimit":false,"numberMatched":"unknown",` + rows + `}`: nil,
		`{"result":{"total":2,"_links":{"next":"/?offset=2"},` + rows + `}}`:     nil,
		`{"next":"/?p=9","results":[]}`:                                          nil,
		`{"count":4,"next":"/2",` + rows + "}\n{\"count\":4," + rows + `}`:       nil,

		`{"count":6,"next":"/2",` + rows + "}\n{\"next\":\"/3\"," + rows + `}`: {6, "/3", "count"},
		`{"count":2,"next":"/2",` + rows + `}`:                                 {0, "/2", "next"},
		`{"result":{"total":3,"_links":{"next":"/?o=2"},` + rows + `}}`:        {3, "/?o=2", "result.total"},
		`{"page":{"totalElements":9},` + rows + `}`:                            {9, "", "page.totalElements"},
		`{"total_count":"9",` + rows + `}`:                                     {9, "", "total_count"},
		`{"_links":{"next":{"href":"page2"}},` + rows + `}`:                    {0, "page2", "_links.next.href"},
		`{"links":[{"rel":"next","href":"x"}],` + rows + `}`:                   {0, "x", "links"},
		`{"@odata.nextLink":"https://a.example/",` + rows + `}`:                {0, "https://a.example/", "@odata.nextLink"},
		`{"exceededTransferLimit":true,` + rows + `}`:                          {0, "", "exceededTransferLimit"},
		`{"elements":[],"remark":"runtime error: Query timed out"}`:            {0, "", "remark"},
	} {
		if diff := cmp.Diff(want, read(t, []byte(text), table.Options{}).More); diff != "" {
			t.Errorf("More of %s differs (-want +got):\n%s", text, diff)
		}
	}
}

func TestCRSAndMeta(t *testing.T) {
	for text, want := range map[string]string{
		`{"crs":{"properties":{"name":"urn:ogc:def:crs:EPSG::28992"}},"features":[]}`:                 "EPSG:28992",
		`{"crs":{"properties":{"name":"urn:ogc:def:crs:OGC:1.3:CRS84"}},"features":[]}`:               "EPSG:4326",
		`{"spatialReference":{"wkid":102100},"features":[]}`:                                          "EPSG:3857",
		`{"features":[{"attributes":{},"geometry":{"x":1,"y":2,"spatialReference":{"wkid":27700}}}]}`: "EPSG:27700",
		`{"features":[]}`: "",
	} {
		if got := read(t, []byte(text), table.Options{}).CRS; got != want {
			t.Errorf("CRS of %s = %q, want %q", text, got, want)
		}
	}
	got := read(t, []byte(`{"at":"May","x":{"n":1},"rows":[{"a":1}]} {"at":"June","rows":[]}`), table.Options{})
	if diff := cmp.Diff(map[string]string{"at": "May", "x.n": "1"}, got.Meta); diff != "" {
		t.Errorf("Meta differs (-want +got):\n%s", diff)
	}
}

func TestKML(t *testing.T) {
	const point = `<Point><coordinates> 4.9, 52.37,10 </coordinates></Point>`
	for _, tc := range []struct{ placemarks, want string }{
		{`<name>Layer</name><Placemark><name>A</name><description><![CDATA[<b>x</b>]]></description>` + point + `</Placemark>`,
			"name|description|geometry / A|<b>x</b>|POINT (4.9 52.37)"},
		{`<Placemark><ExtendedData><Data name="n"><displayName>N</displayName><Value>001</Value></Data>` +
			`<SchemaData><SimpleData name="m">2</SimpleData></SchemaData></ExtendedData></Placemark><Placemark/>`, "n|m / 001|2 # 2 empty"},
		{`<Placemark><MultiGeometry>` + point + point + `</MultiGeometry></Placemark>`, "geometry / MULTIPOINT ((4.9 52.37), (4.9 52.37))"},
		{`<Placemark><Polygon><outerBoundaryIs><LinearRing><coordinates>0,0 1,0 0,1 0,0</coordinates></LinearRing></outerBoundaryIs></Polygon></Placemark>`,
			"geometry / POLYGON ((0 0, 1 0, 0 1, 0 0))"},
		{`<NetworkLink/>`, "error: only a link"},
		{`<Placemark>`, "error: closes <Folder>"},
	} {
		text := "<kml><Folder>" + tc.placemarks + "</Folder></kml>"
		expect(t, []byte(text), table.Options{}, tc.want)
		expect(t, tabletest.Zip(map[string]string{"doc.kml": text, "files/pin.png": ""}), table.Options{}, tc.want)
	}
	expect(t, []byte("<kml><Placemark><name>A</name></Placemark>"), table.Options{}, "error: cut short")
	expect(t, []byte("<?xml version='1.0' encoding='ISO-8859-1'?><kml><Placemark><name>Caf\xe9</name></Placemark></kml>"),
		table.Options{Country: "KR"}, "name / Café")
}
