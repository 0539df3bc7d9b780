// Package entry tells what stands in a leaf of a log: a statement about a
// deployment, an anchor of log time, or an entry of a registry. It reads the
// form; who may have signed it, and what it does, others say (packages
// publication and roster).
//
// It does no input or output and never looks at a clock.
package entry
