// Package places keeps the sites of a deployment, wherever they fit. Call [Put] to give a draft its
// sites, and [All] to get those of a body, with a function that fetches attachments. [Reader] lets
// package changes compare two lists, and [Fingerprint] tells whether they are the same.
//
// A body holds at most [MaxInBody] sites. A longer list, of at most [Max], lies in GeoJSON
// attachments that the body marks with their number of places. All also reads the unmarked lists of
// programs before schema 4; see "Lists of sites" in docs/spec/bodies.md.
package places
