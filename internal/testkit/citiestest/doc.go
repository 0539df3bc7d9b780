// Package citiestest invents the logs of a large alliance, for benchmarks of the index and the pages. The records are the
// examples of package shorthand with random texts. They are signed and anchored, but not checked by the publication rules.
package citiestest
