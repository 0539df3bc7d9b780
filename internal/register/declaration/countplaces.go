package declaration

import declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"

// CountPlaces returns the number of different locations among some sites. A list may have a site
// for each camera on one pole. Sites are at one location if they have the same point, areas in the
// same box, or no position and the same label.
func CountPlaces(sites []*declarationv1.Site) int {
	boxes, labels, nameless := make(map[[4]int32]bool, len(sites)), map[string]bool{}, 0
	for _, s := range sites {
		switch {
		case s.GetPoint() != nil:
			boxes[boxAround(s.GetPoint())] = true
		case len(s.GetArea().GetCorners()) > 0:
			boxes[boxAround(s.GetArea().GetCorners()...)] = true
		case s.GetLabel() != "":
			labels[s.GetLabel()] = true
		default:
			nameless++
		}
	}
	return len(boxes) + len(labels) + nameless
}

// boxAround returns the west, south, east and north of at least one point.
func boxAround(points ...*declarationv1.Point) [4]int32 {
	west, south := points[0].GetLongitudeE7(), points[0].GetLatitudeE7()
	east, north := west, south
	for _, p := range points[1:] {
		west, east = min(west, p.GetLongitudeE7()), max(east, p.GetLongitudeE7())
		south, north = min(south, p.GetLatitudeE7()), max(north, p.GetLatitudeE7())
	}
	return [4]int32{west, south, east, north}
}
