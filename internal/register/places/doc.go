// Package places keeps the sites of a deployment, wherever they fit. Call [Put] to give a draft its
// sites.
//
// A body holds at most [MaxInBody] sites. A longer list, of at most [Max], lies in GeoJSON
// attachments that the body marks with their number of places.
package places
