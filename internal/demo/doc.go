// Package demo shows the whole of Cityproof on one machine. It founds an alliance, runs each node as a process, and
// plays the year that story/ describes. Then it does what a journalist would do: it verifies every receipt, tries a
// forged one and audits a log. At last it forks one log, and the other nodes prove that.
//
// The real programs do all of this through their real interfaces. Only the clock is the demo's: nodes and commands
// add the duration in one file to the time, and the demo moves it from minus a year to zero. Logs skip the hourly
// anchors of that year, so an audit as of a past day finds most of them silent.
package demo
