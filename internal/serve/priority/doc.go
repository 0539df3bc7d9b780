// Package priority puts publishers before readers where both want the same processors (invariant I8: no visitor can keep
// a city from publishing).
//
// A reader holds a place at the Gate while the node computes its answer. It holds none while the node sends the answer, so a
// slow connection blocks nobody. During a publication all readers share a tenth of one core; otherwise they may use every core.
// The queue has limits on its length and on the wait, and the Gate refuses a reader beyond them. Publishers never wait.
//
// The Gate sets no quota for an address. That is the job of the proxy in front of the node.
package priority
