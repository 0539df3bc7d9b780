// Package finding turns a city's failed marks into the letter that tells the city, and later into findings to publish. The
// command and the desk both use it, so both say the same.
//
// The day on which a city was told is the author's own word. No log can prove that a letter arrived.
package finding
