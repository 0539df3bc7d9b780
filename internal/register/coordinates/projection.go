package coordinates

import "math"

const (
	radian    = math.Pi / 180 // in a degree
	arcSecond = radian / 3600
)

// ellipsoid has its semi-major axis in metres and its flattening.
type ellipsoid struct{ a, f float64 }

// e2 is the square of the eccentricity.
func (el ellipsoid) e2() float64 { return el.f * (2 - el.f) }

// isometric returns the isometric latitude, in which all conformal projections are simple.
func (el ellipsoid) isometric(lat float64) float64 {
	e := math.Sqrt(el.e2())
	return math.Asinh(math.Tan(lat)) - e*math.Atanh(e*math.Sin(lat))
}

// latitude undoes isometric, by the series in the conformal latitude.
func (el ellipsoid) latitude(isometric float64) float64 {
	chi := math.Atan(math.Sinh(isometric))
	n := el.f / (2 - el.f)
	return chi +
		n*(2-n*(2.0/3+2*n))*math.Sin(2*chi) +
		n*n*(7.0/3-n*8/5)*math.Sin(4*chi) +
		n*n*n*56/15*math.Sin(6*chi)
}

// parallel returns the radius of a circle of latitude.
func (el ellipsoid) parallel(lat float64) float64 {
	sin, cos := math.Sincos(lat)
	return el.a * cos / math.Sqrt(1-el.e2()*sin*sin)
}

type method int

const (
	unprojected method = iota + 1
	transverseMercator
	lambertConic // with two standard parallels
	stereographic
	swissMercator
	webMercator
)

// projection has EPSG's parameters, in degrees and metres.
type projection struct {
	method     method
	lat0, lon0 float64 // the origin
	scale      float64
	x0, y0     float64 // the false easting and northing
	lat1, lat2 float64 // the standard parallels
}

// inverse returns the latitude and longitude of a point of the grid, in radians.
func (p *projection) inverse(el ellipsoid, x, y float64) (lat, lon float64) {
	x -= p.x0
	y -= p.y0
	var isometric float64
	switch p.method {
	case transverseMercator:
		isometric, lon = p.fromTransverse(el, x, y)
	case lambertConic:
		isometric, lon = p.fromConic(el, x, y)
	case stereographic, swissMercator:
		isometric, lon = p.fromOblique(el, x, y)
	default: // Web Mercator treats the ellipsoid's latitudes as those of a sphere.
		return math.Atan(math.Sinh(y / el.a)), x / el.a
	}
	return el.latitude(isometric), math.Remainder(lon+p.lon0*radian, 2*math.Pi)
}

// fromTransverse uses Krüger's series to the third power, which is right to a millimetre.
func (p *projection) fromTransverse(el ellipsoid, x, y float64) (isometric, lon float64) {
	n := el.f / (2 - el.f)
	radius := p.scale * el.a / (1 + n) * (1 + n*n/4)
	lat0 := p.lat0 * radian
	origin := lat0 -
		n*(3.0/2-n*n*9/16)*math.Sin(2*lat0) +
		n*n*15/16*math.Sin(4*lat0) -
		n*n*n*35/48*math.Sin(6*lat0)
	north, east := origin+y/radius, x/radius
	if math.Abs(north) > math.Pi/2 || math.Abs(east) > 1 {
		return math.NaN(), math.NaN() // The formulas would go round the globe and come back.
	}
	xi, eta := north, east
	for i, h := range [...]float64{n * (0.5 - n*(2.0/3-n*37/96)), n * n * (1.0/48 + n/15), n * n * n * 17 / 480} {
		k := float64(2 * (i + 1))
		sin, cos := math.Sincos(k * north)
		xi -= h * sin * math.Cosh(k*east)
		eta -= h * cos * math.Sinh(k*east)
	}
	sin, cos := math.Sincos(xi)
	return math.Atanh(sin / math.Cosh(eta)), math.Atan2(math.Sinh(eta), cos)
}

// fromConic is for cones of the northern hemisphere.
func (p *projection) fromConic(el ellipsoid, x, y float64) (isometric, lon float64) {
	lat1, lat2 := p.lat1*radian, p.lat2*radian
	first := el.isometric(lat1)
	n := math.Log(el.parallel(lat1)/el.parallel(lat2)) / (el.isometric(lat2) - first)
	radius := el.parallel(lat1) / n
	toApex := radius*math.Exp(n*(first-el.isometric(p.lat0*radian))) - y
	return first - math.Log(math.Hypot(x, toApex)/radius)/n, math.Atan2(x, toApex) / n
}

// fromOblique is for the Dutch and the Swiss projection, which both begin on Gauss's sphere.
func (p *projection) fromOblique(el ellipsoid, x, y float64) (isometric, lon float64) {
	e2 := el.e2()
	sin, cos := math.Sincos(p.lat0 * radian)
	radius := p.scale * el.a * math.Sqrt(1-e2) / (1 - e2*sin*sin)
	n := math.Sqrt(1 + e2*cos*cos*cos*cos/(1-e2))
	x /= radius
	y /= radius

	// The point on the unit sphere, as seen from the origin.
	var east, north, up float64
	if p.method == stereographic {
		d := 1 + (x*x+y*y)/4
		east, north, up = x/d, y/d, 2/d-1
	} else {
		if math.Abs(x) > math.Pi {
			return math.NaN(), math.NaN()
		}
		east, north, up = math.Sin(x)/math.Cosh(y), math.Tanh(y), math.Cos(x)/math.Cosh(y)
	}
	sin0 := sin / n
	cos0 := math.Sqrt(1 - sin0*sin0)
	isometric = el.isometric(p.lat0*radian) + (math.Atanh(up*sin0+north*cos0)-math.Atanh(sin0))/n
	return isometric, math.Atan2(east, up*cos0-north*sin0) / n
}

// datum is an ellipsoid and its Helmert shift to WGS 84, in the position vector convention.
type datum struct {
	ellipsoid
	move  [3]float64 // metres
	turn  [3]float64 // seconds of arc
	ppm   float64    // change of scale
	pivot [3]float64 // metres from the centre, for a Molodensky-Badekas shift

	regions []region // if there are any, the first that holds a point has its shift
}

// region is a part of a datum's area that has a shift of its own.
type region struct {
	box
	shift datum
}

// toWGS84 shifts a point at height 0, in radians. Outside all of a datum's regions it gives NaN.
func (d *datum) toWGS84(lat, lon float64) (float64, float64) {
	for _, r := range d.regions {
		if r.holds(lat/radian, lon/radian) {
			r.shift.ellipsoid = d.ellipsoid
			return r.shift.toWGS84(lat, lon)
		}
	}
	if d.regions != nil {
		return math.NaN(), math.NaN()
	}
	if d.move == [3]float64{} {
		return lat, lon
	}
	r := d.parallel(lat)
	v := [3]float64{r * math.Cos(lon), r * math.Sin(lon), r * math.Tan(lat) * (1 - d.e2())}
	for i := range v {
		v[i] -= d.pivot[i]
	}
	var w [3]float64
	for i := range w {
		j, k := (i+1)%3, (i+2)%3
		turned := v[i] + (d.turn[j]*v[k]-d.turn[k]*v[j])*arcSecond
		w[i] = turned*(1+d.ppm/1e6) + d.pivot[i] + d.move[i]
	}
	// This is exact on the ellipsoid, and 0.3 m off for each 100 m above it, so take one more step.
	e2 := modern.e2()
	r = math.Hypot(w[0], w[1])
	lat = math.Atan2(w[2], r*(1-e2))
	lat = math.Atan2(w[2]+e2*modern.parallel(lat)*math.Tan(lat), r)
	return lat, math.Atan2(w[1], w[0])
}
