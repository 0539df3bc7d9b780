// Package geo makes maps of the places in an index. A [Selection] chooses the places, [Draw] lays
// them out for an SVG without streets, and [ViewFeatures] clusters them as GeoJSON (RFC 7946) for a
// street map. The names of records and the addresses of pages come from the caller.
package geo
