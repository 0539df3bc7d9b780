// Package geo makes maps of the places in an index. A [Selection] chooses the places, [Draw] lays
// them out for an SVG without streets, and [ViewFeatures] clusters them as GeoJSON (RFC 7946) for a
// street map. [DrawMembers] shows where the members lie. The names of records and members and the
// addresses of pages come from the caller.
package geo
