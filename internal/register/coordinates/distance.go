package coordinates

import "math"

// EarthRadius is the radius in metres of the sphere on which distances are measured.
const EarthRadius = 6_371_000

// Vector is a point in metres from the centre of the earth. Unlike degrees, it has no seam at the
// date line and none at the poles.
type Vector [3]float64

// VectorAt returns the point at a latitude and a longitude in degrees, not in 1e-7 degrees.
func VectorAt(latitude, longitude float64) Vector {
	up, out := math.Sincos(latitude * radian)
	east, front := math.Sincos(longitude * radian)
	return Vector{EarthRadius * out * front, EarthRadius * out * east, EarthRadius * up}
}

// Distance returns the length in metres of the straight line to w.
func (v Vector) Distance(w Vector) float64 {
	x, y, z := v[0]-w[0], v[1]-w[1], v[2]-w[2]
	return math.Sqrt(x*x + y*y + z*z)
}

// Arc is like Distance, but goes along the surface of the earth.
func (v Vector) Arc(w Vector) float64 {
	return 2 * EarthRadius * math.Asin(min(v.Distance(w)/(2*EarthRadius), 1))
}
