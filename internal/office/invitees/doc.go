// Package invitees lets a pilot's secretariat invite a whole table of towns. The command and the desk share it.
//
// [Read] names every bad row, and [Secretary.Plan] compares the others with the pilot. Neither makes
// anything. [Secretary.Invite] then invites only those that the pilot does not know, so it can be repeated.
//
// The pilot tells nobody an invited address. So [Remember] keeps it in the secretariat's workspace, where
// [Recall] finds it for her letters.
package invitees
