// Package entry parses the entries of a log: statements, anchors of log time, lists of complaints, and registry entries.
// It checks only their form. Packages publication and roster decide who may sign an entry and what it does.
//
// It does no input or output and never looks at a clock.
package entry
