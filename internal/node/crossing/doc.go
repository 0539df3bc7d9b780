// Package crossing makes a pilot an alliance, as docs/spec/crossing.md describes it.
//
// At the host, [Host.Check] says what is missing, [Host.Draft] seals the pilot and writes the crossing,
// and [Host.Finish] or [Host.Thaw] ends that. At each partner, [Copy.Vouch] holds the draft against the
// partner's own copy. Any other follower crosses by [Confirm]. Each step can be run again after an
// interruption. They reach the running node only through its web port and the files of [folder.Crossing],
// by which it also makes the checks that depend on its process.
//
// The package prints nothing, and holds none of the alliance's new root keys.
package crossing
