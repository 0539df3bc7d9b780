// Package yearly writes the alliance's report on a year: what the members did, what they said, and
// what they owe. [Make] returns it as a part of a page, as one HTML file and as data.
package yearly
