// Package commitment lists what cities have promised, and the state of each promise.
//
// It judges nothing itself. Whether a commitment is kept or overdue is a mark of the rule book in
// force, and whether it is weakened is a result of changes.Explain. The index knows whether it is
// contradicted, late, short or partly erased. So the same logs give the same
// list (I9). A city's list has every commitment of its log, also a withdrawn or erased one.
package commitment
