package coordinates

// The parameters in this file are those of the EPSG Geodetic Parameter Dataset 10.076, which IOGP
// owns. testdata/points.txt has PROJ's results for every system.

var (
	bessel        = ellipsoid{6377397.155, 1 / 299.1528128}
	international = ellipsoid{6378388, 1 / 297.0}

	// modern stands for WGS 84 and for the datums that EPSG counts as equal to it.
	modern = datum{ellipsoid: ellipsoid{6378137, 1 / 298.257223563}}

	osgb36 = datum{ // EPSG:1314
		ellipsoid: ellipsoid{6377563.396, 1 / 299.3249646},
		move:      [3]float64{446.448, -125.157, 542.06},
		turn:      [3]float64{0.15, 0.247, 0.842},
		ppm:       -20.489,
	}
	amersfoort = datum{ // EPSG:4833
		ellipsoid: bessel,
		move:      [3]float64{565.4171, 50.3319, 465.5524},
		turn:      [3]float64{-0.398957, 0.343988, -1.877402},
		ppm:       4.0725,
	}
	belgian1972 = datum{ // EPSG:15929
		ellipsoid: international,
		move:      [3]float64{-106.8686, 52.2978, -103.7239},
		turn:      [3]float64{0.3366, -0.457, 1.8422},
		ppm:       -1.2747,
	}
	korean1985 = datum{ // EPSG:5191
		ellipsoid: bessel,
		move:      [3]float64{-145.907, 505.034, 685.756},
		turn:      [3]float64{1.162, -2.347, -1.592},
		ppm:       6.342,
		pivot:     [3]float64{-3159521.31, 4068151.32, 3748113.85},
	}
	ch1903 = datum{ellipsoid: bessel, move: [3]float64{674.374, 15.056, 405.346}} // EPSG:1676

	// ED50 is uneven: one shift for all of Europe is up to 15 m off in Spain.
	ed50 = datum{ellipsoid: international, regions: []region{
		{box{38.59, 40.15, 1.12, 4.39}, datum{ // the Balearic Islands, EPSG:1631
			move: [3]float64{-181.5, -90.3, -187.2},
			turn: [3]float64{0.144, 0.492, -0.394},
			ppm:  17.57,
		}},
		{box{36.95, 42.16, -9.56, -6.19}, datum{ // Portugal, EPSG:1989
			move: [3]float64{-74.292, -135.889, -104.967},
			turn: [3]float64{-0.524, -0.136, 0.61},
			ppm:  -3.761,
		}},
		{box{41.5, 43.82, -9.37, -4.5}, datum{ // north-western Spain, EPSG:1635
			move: [3]float64{-178.4, -83.2, -221.3},
			turn: [3]float64{0.54, -0.532, -0.126},
			ppm:  21.2,
		}},
		{box{35.26, 43.56, -7.54, 3.39}, datum{ // the rest of Spain, EPSG:1633
			move: [3]float64{-131, -100.3, -163.4},
			turn: [3]float64{-1.244, -0.02, -1.144},
			ppm:  9.39,
		}},
		{box{34.42, 43.45, 25.62, 44.83}, datum{ // Turkey, EPSG:1784
			move: [3]float64{-84.1, -101.8, -129.7},
			turn: [3]float64{0, 0, 0.468},
			ppm:  1.05,
		}},
		{box{34.88, 71.21, -12.5, 31.59}, datum{move: [3]float64{-87, -98, -121}}}, // EPSG:1133
	}}
)

// degreeSystems are taken as WGS 84. Older ones, such as Tokyo and ED50, lie too far from it.
var degreeSystems = map[int]string{
	3824: "TWD97",
	4081: "REGCAN95",
	4148: "Hartebeesthoek94",
	4167: "NZGD2000",
	4171: "RGF93 v1",
	4258: "ETRS89",
	4269: "NAD83",
	4283: "GDA94",
	4326: "WGS 84",
	4490: "China Geodetic Coordinate System 2000",
	4612: "JGD2000",
	4617: "NAD83(CSRS)",
	4619: "SWEREF99",
	4674: "SIRGAS 2000",
	4686: "MAGNA-SIRGAS",
	4737: "Korea 2000",
	4937: "ETRS89",
	4979: "WGS 84",
	6318: "NAD83(2011)",
	6365: "Mexico ITRF2008",
	6668: "JGD2011",
	6706: "RDN2008",
	7844: "GDA2020",
}

// zoneFamilies are runs of UTM zones. The code of a zone is base plus its number.
var zoneFamilies = []struct {
	name              string
	base, first, last int
	datum             *datum
	y0                float64
	south, north      float64 // where it is believed
}{
	{"WGS 84 / UTM zone %dN", 32600, 1, 60, &modern, 0, -5, 84.5},
	{"WGS 84 / UTM zone %dS", 32700, 1, 60, &modern, 10_000_000, -80.5, 5},
	{"ETRS89 / UTM zone %dN", 25800, 28, 37, &modern, 0, 27, 84.5},
	{"ED50 / UTM zone %dN", 23000, 28, 38, &ed50, 0, 25, 84.5},
	{"NAD83 / UTM zone %dN", 26900, 1, 23, &modern, 0, 14, 84.5},
	{"GDA94 / MGA zone %d", 28300, 48, 58, &modern, 10_000_000, -61, -8},
	{"GDA2020 / MGA zone %d", 7800, 46, 59, &modern, 10_000_000, -61, -8},
	{"SIRGAS 2000 / UTM zone %dN", 31954, 11, 22, &modern, 0, -5, 33.5},
	{"SIRGAS 2000 / UTM zone %dS", 31960, 17, 25, &modern, 10_000_000, -60.5, 6},
}

// usualGrids are the grids that a country's offices use, the most usual first.
var usualGrids = map[string][]int{
	"AU": {7856, 7855, 7850, 7854, 7853, 7852, 7851, 7849},
	"BE": {31370, 3812},
	"BR": {31983, 31982, 31984, 31985, 31981, 31980, 31979, 31978},
	"CH": {2056, 21781},
	"DE": {25832, 25833},
	"DK": {25832, 25833},
	"ES": {25830, 25831, 25829, 23030, 23031, 23029},
	"FI": {3067},
	"FR": {2154},
	"GB": {27700},
	"IE": {2157},
	"JP": {6677, 6674, 6675, 6670, 6671, 6678, 6676, 6680, 6673, 6672, 6669, 6679, 6681, 6683, 6682, 6684, 6685, 6686, 6687},
	"KR": {5186, 5179, 5187, 5181, 5174, 5185, 5188},
	"LI": {2056, 21781},
	"NL": {28992},
	"NO": {25833, 25832, 25835},
	"NZ": {2193},
	"PL": {2180},
	"PT": {3763},
	"SE": {3006},
	"SG": {3414},
	"TW": {3826},
}

// grids are the projected systems that are not in zoneFamilies. Korea's central belts are used in
// the whole country, so their areas are wider than EPSG's.
var grids = []struct {
	code        int
	name        string
	datum       *datum
	xIsNorthing bool
	projection  projection
	area        box
}{
	{3857, "WGS 84 / Pseudo-Mercator", &modern, false,
		projection{webMercator, 0, 0, 1, 0, 0, 0, 0}, box{-85.06, 85.06, -180, 180}},
	{27700, "OSGB36 / British National Grid", &osgb36, false,
		projection{transverseMercator, 49, -2, 0.9996012717, 400000, -100000, 0, 0}, box{49.75, 61.01, -9, 2.01}},
	{28992, "Amersfoort / RD New", &amersfoort, false,
		projection{stereographic, 52.1561605556, 5.3876388889, 0.9999079, 155000, 463000, 0, 0}, box{50.75, 53.7, 3.2, 7.22}},
	{2154, "RGF93 v1 / Lambert-93", &modern, false,
		projection{lambertConic, 46.5, 3, 1, 700000, 6600000, 49, 44}, box{41.15, 51.56, -9.86, 10.38}},
	{2056, "CH1903+ / LV95", &ch1903, false,
		projection{swissMercator, 46.9524055556, 7.4395833333, 1, 2600000, 1200000, 0, 0}, box{45.82, 47.81, 5.96, 10.49}},
	{21781, "CH1903 / LV03", &ch1903, true,
		projection{swissMercator, 46.9524055556, 7.4395833333, 1, 600000, 200000, 0, 0}, box{45.82, 47.81, 5.96, 10.49}},
	{31370, "BD72 / Belgian Lambert 72", &belgian1972, false,
		projection{lambertConic, 90, 4.3674866667, 1, 150000.013, 5400088.4380000001, 51.1666672333, 49.8333339}, box{49.5, 51.51, 2.5, 6.4}},
	{3812, "ETRS89 / Belgian Lambert 2008", &modern, false,
		projection{lambertConic, 50.797815, 4.3592158333, 1, 649328, 665262, 49.8333333333, 51.1666666667}, box{49.5, 51.51, 2.5, 6.4}},
	{2157, "IRENET95 / Irish Transverse Mercator", &modern, false,
		projection{transverseMercator, 53.5, -8, 0.99982, 600000, 750000, 0, 0}, box{51.39, 55.43, -10.56, -5.34}},
	{2180, "ETRF2000-PL / CS92", &modern, true,
		projection{transverseMercator, 0, 19, 0.9993, 500000, -5300000, 0, 0}, box{49, 55.93, 14.14, 24.15}},
	{3006, "SWEREF99 TM", &modern, false,
		projection{transverseMercator, 0, 15, 0.9996, 500000, 0, 0, 0}, box{54.96, 69.07, 10.03, 24.17}},
	{3067, "ETRS89 / TM35FIN(E,N)", &modern, false,
		projection{transverseMercator, 0, 27, 0.9996, 500000, 0, 0, 0}, box{58.84, 70.09, 19.08, 31.59}},
	{3763, "ETRS89 / Portugal TM06", &modern, false,
		projection{transverseMercator, 39.6682583333, -8.1331083333, 1, 0, 0, 0, 0}, box{36.95, 42.16, -9.56, -6.19}},
	{2193, "NZGD2000 / New Zealand Transverse Mercator 2000", &modern, false,
		projection{transverseMercator, 0, 173, 0.9996, 1600000, 10000000, 0, 0}, box{-47.33, -34.1, 166.37, 178.63}},
	{3826, "TWD97 / TM2 zone 121", &modern, false,
		projection{transverseMercator, 0, 121, 0.9999, 250000, 0, 0, 0}, box{20.41, 26.72, 119.99, 122.06}},
	{3414, "SVY21 / Singapore TM", &modern, false,
		projection{transverseMercator, 1.3666666667, 103.8333333333, 1, 28001.642, 38744.572, 0, 0}, box{1.13, 1.47, 103.59, 104.07}},
	{5179, "Korea 2000 / Unified CS", &modern, true,
		projection{transverseMercator, 38, 127.5, 0.9996, 1000000, 2000000, 0, 0}, box{28.6, 40.27, 122.71, 134.28}},
	{5181, "Korea 2000 / Central Belt", &modern, true,
		projection{transverseMercator, 38, 127, 1, 200000, 500000, 0, 0}, box{33.14, 38.64, 124.53, 131.01}},
	{5174, "Korean 1985 / Modified Central Belt", &korean1985, true,
		projection{transverseMercator, 38, 127.0028902778, 1, 200000, 500000, 0, 0}, box{33.14, 38.64, 124.53, 131.01}},
	{5185, "Korea 2000 / West Belt 2010", &modern, true,
		projection{transverseMercator, 38, 125, 1, 200000, 600000, 0, 0}, box{33.99, 38.04, 124.53, 126}},
	{5186, "Korea 2000 / Central Belt 2010", &modern, true,
		projection{transverseMercator, 38, 127, 1, 200000, 600000, 0, 0}, box{33.14, 38.64, 124.53, 131.01}},
	{5187, "Korea 2000 / East Belt 2010", &modern, true,
		projection{transverseMercator, 38, 129, 1, 200000, 600000, 0, 0}, box{34.49, 38.64, 128, 129.65}},
	{5188, "Korea 2000 / East Sea Belt 2010", &modern, true,
		projection{transverseMercator, 38, 131, 1, 200000, 600000, 0, 0}, box{37.39, 37.62, 130.71, 131.01}},
	{6669, "JGD2011 / Japan Plane Rectangular CS I", &modern, true,
		projection{transverseMercator, 33, 129.5, 0.9999, 0, 0, 0, 0}, box{26.96, 34.74, 128.17, 130.46}},
	{6670, "JGD2011 / Japan Plane Rectangular CS II", &modern, true,
		projection{transverseMercator, 33, 131, 0.9999, 0, 0, 0, 0}, box{30.18, 33.99, 129.76, 132.05}},
	{6671, "JGD2011 / Japan Plane Rectangular CS III", &modern, true,
		projection{transverseMercator, 36, 132.1666666667, 0.9999, 0, 0, 0, 0}, box{33.72, 36.38, 130.81, 133.49}},
	{6672, "JGD2011 / Japan Plane Rectangular CS IV", &modern, true,
		projection{transverseMercator, 33, 133.5, 0.9999, 0, 0, 0, 0}, box{32.69, 34.45, 131.95, 134.81}},
	{6673, "JGD2011 / Japan Plane Rectangular CS V", &modern, true,
		projection{transverseMercator, 36, 134.3333333333, 0.9999, 0, 0, 0, 0}, box{34.13, 35.71, 133.13, 135.47}},
	{6674, "JGD2011 / Japan Plane Rectangular CS VI", &modern, true,
		projection{transverseMercator, 36, 136, 0.9999, 0, 0, 0, 0}, box{33.4, 36.33, 134.86, 136.99}},
	{6675, "JGD2011 / Japan Plane Rectangular CS VII", &modern, true,
		projection{transverseMercator, 36, 137.1666666667, 0.9999, 0, 0, 0, 0}, box{34.51, 37.58, 136.22, 137.84}},
	{6676, "JGD2011 / Japan Plane Rectangular CS VIII", &modern, true,
		projection{transverseMercator, 36, 138.5, 0.9999, 0, 0, 0, 0}, box{34.54, 38.58, 137.32, 139.91}},
	{6677, "JGD2011 / Japan Plane Rectangular CS IX", &modern, true,
		projection{transverseMercator, 36, 139.8333333333, 0.9999, 0, 0, 0, 0}, box{29.31, 37.98, 138.4, 141.11}},
	{6678, "JGD2011 / Japan Plane Rectangular CS X", &modern, true,
		projection{transverseMercator, 40, 140.8333333333, 0.9999, 0, 0, 0, 0}, box{37.73, 41.58, 139.49, 142.14}},
	{6679, "JGD2011 / Japan Plane Rectangular CS XI", &modern, true,
		projection{transverseMercator, 44, 140.25, 0.9999, 0, 0, 0, 0}, box{41.34, 43.42, 139.34, 141.46}},
	{6680, "JGD2011 / Japan Plane Rectangular CS XII", &modern, true,
		projection{transverseMercator, 44, 142.25, 0.9999, 0, 0, 0, 0}, box{42.15, 45.54, 140.89, 143.61}},
	{6681, "JGD2011 / Japan Plane Rectangular CS XIII", &modern, true,
		projection{transverseMercator, 44, 144.25, 0.9999, 0, 0, 0, 0}, box{41.87, 44.4, 142.61, 145.87}},
	{6682, "JGD2011 / Japan Plane Rectangular CS XIV", &modern, true,
		projection{transverseMercator, 26, 142, 0.9999, 0, 0, 0, 0}, box{24.67, 27.8, 141.2, 142.33}},
	{6683, "JGD2011 / Japan Plane Rectangular CS XV", &modern, true,
		projection{transverseMercator, 26, 127.5, 0.9999, 0, 0, 0, 0}, box{26.02, 26.91, 126.63, 128.4}},
	{6684, "JGD2011 / Japan Plane Rectangular CS XVI", &modern, true,
		projection{transverseMercator, 26, 124, 0.9999, 0, 0, 0, 0}, box{23.98, 24.94, 122.83, 125.51}},
	{6685, "JGD2011 / Japan Plane Rectangular CS XVII", &modern, true,
		projection{transverseMercator, 26, 131, 0.9999, 0, 0, 0, 0}, box{24.4, 26.01, 131.12, 131.38}},
	{6686, "JGD2011 / Japan Plane Rectangular CS XVIII", &modern, true,
		projection{transverseMercator, 20, 136, 0.9999, 0, 0, 0, 0}, box{20.37, 20.48, 136.02, 136.16}},
	{6687, "JGD2011 / Japan Plane Rectangular CS XIX", &modern, true,
		projection{transverseMercator, 26, 154, 0.9999, 0, 0, 0, 0}, box{24.22, 24.35, 153.91, 154.05}},
	{2443, "JGD2000 / Japan Plane Rectangular CS I", &modern, true,
		projection{transverseMercator, 33, 129.5, 0.9999, 0, 0, 0, 0}, box{26.96, 34.74, 128.17, 130.46}},
	{2444, "JGD2000 / Japan Plane Rectangular CS II", &modern, true,
		projection{transverseMercator, 33, 131, 0.9999, 0, 0, 0, 0}, box{30.18, 33.99, 129.76, 132.05}},
	{2445, "JGD2000 / Japan Plane Rectangular CS III", &modern, true,
		projection{transverseMercator, 36, 132.1666666667, 0.9999, 0, 0, 0, 0}, box{33.72, 36.38, 130.81, 133.49}},
	{2446, "JGD2000 / Japan Plane Rectangular CS IV", &modern, true,
		projection{transverseMercator, 33, 133.5, 0.9999, 0, 0, 0, 0}, box{32.69, 34.45, 131.95, 134.81}},
	{2447, "JGD2000 / Japan Plane Rectangular CS V", &modern, true,
		projection{transverseMercator, 36, 134.3333333333, 0.9999, 0, 0, 0, 0}, box{34.13, 35.71, 133.13, 135.47}},
	{2448, "JGD2000 / Japan Plane Rectangular CS VI", &modern, true,
		projection{transverseMercator, 36, 136, 0.9999, 0, 0, 0, 0}, box{33.4, 36.33, 134.86, 136.99}},
	{2449, "JGD2000 / Japan Plane Rectangular CS VII", &modern, true,
		projection{transverseMercator, 36, 137.1666666667, 0.9999, 0, 0, 0, 0}, box{34.51, 37.58, 136.22, 137.84}},
	{2450, "JGD2000 / Japan Plane Rectangular CS VIII", &modern, true,
		projection{transverseMercator, 36, 138.5, 0.9999, 0, 0, 0, 0}, box{34.54, 38.58, 137.32, 139.91}},
	{2451, "JGD2000 / Japan Plane Rectangular CS IX", &modern, true,
		projection{transverseMercator, 36, 139.8333333333, 0.9999, 0, 0, 0, 0}, box{29.31, 37.98, 138.4, 141.11}},
	{2452, "JGD2000 / Japan Plane Rectangular CS X", &modern, true,
		projection{transverseMercator, 40, 140.8333333333, 0.9999, 0, 0, 0, 0}, box{37.73, 41.58, 139.49, 142.14}},
	{2453, "JGD2000 / Japan Plane Rectangular CS XI", &modern, true,
		projection{transverseMercator, 44, 140.25, 0.9999, 0, 0, 0, 0}, box{41.34, 43.42, 139.34, 141.46}},
	{2454, "JGD2000 / Japan Plane Rectangular CS XII", &modern, true,
		projection{transverseMercator, 44, 142.25, 0.9999, 0, 0, 0, 0}, box{42.15, 45.54, 140.89, 143.61}},
	{2455, "JGD2000 / Japan Plane Rectangular CS XIII", &modern, true,
		projection{transverseMercator, 44, 144.25, 0.9999, 0, 0, 0, 0}, box{41.87, 44.4, 142.61, 145.87}},
	{2456, "JGD2000 / Japan Plane Rectangular CS XIV", &modern, true,
		projection{transverseMercator, 26, 142, 0.9999, 0, 0, 0, 0}, box{24.67, 27.8, 141.2, 142.33}},
	{2457, "JGD2000 / Japan Plane Rectangular CS XV", &modern, true,
		projection{transverseMercator, 26, 127.5, 0.9999, 0, 0, 0, 0}, box{26.02, 26.91, 126.63, 128.4}},
	{2458, "JGD2000 / Japan Plane Rectangular CS XVI", &modern, true,
		projection{transverseMercator, 26, 124, 0.9999, 0, 0, 0, 0}, box{23.98, 24.94, 122.83, 125.51}},
	{2459, "JGD2000 / Japan Plane Rectangular CS XVII", &modern, true,
		projection{transverseMercator, 26, 131, 0.9999, 0, 0, 0, 0}, box{24.4, 26.01, 131.12, 131.38}},
	{2460, "JGD2000 / Japan Plane Rectangular CS XVIII", &modern, true,
		projection{transverseMercator, 20, 136, 0.9999, 0, 0, 0, 0}, box{20.37, 20.48, 136.02, 136.16}},
	{2461, "JGD2000 / Japan Plane Rectangular CS XIX", &modern, true,
		projection{transverseMercator, 26, 154, 0.9999, 0, 0, 0, 0}, box{24.22, 24.35, 153.91, 154.05}},
}
