// Package yearly writes the alliance's report on a year: what the members declared, what they
// did, and what they owe. [Make] returns it as a part of a page, as one HTML file and as data. It
// counts the rows of a long list, and has them in a [Table]. It ranks nobody.
package yearly
