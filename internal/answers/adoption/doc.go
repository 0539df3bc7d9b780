// Package adoption says how far the members are with each model policy, and drafts the secretariat's request for one.
//
// A stage is the member's own word, with or without a document. Only the rule book in force makes a request a duty.
package adoption
