// Package stopfile keeps a city's stop list in a file. The node's tray and each officer's folder have
// one, and each refills the others. register/stoplist/FORMAT.md has the format.
//
// A damaged file is never overwritten. It is read as far as it goes, and set aside once a whole list
// is there to mend it.
package stopfile
