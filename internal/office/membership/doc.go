// Package membership founds a pilot, joins an alliance, and changes what its registry says of a member.
//
// Every act is a [Paper]: prepare it with [ActOn] or [GetRequest], show its [Facts], and call
// [Paper.Warn] and [Paper.Advance]. A city's first officer is an [Applicant]. The commands, the desk, a pilot and
// its restore all use these, so they sign the same and warn of the same.
//
// The package prints nothing and asks nothing, and callers pass in what they read from a node's folder.
// The rules for an act are in package roster.
package membership
