// Package contact decides at which address, and in which language, a city is written to. Start
// with [Of]. Letters and reminders both ask it, so that they agree with the city's invitation.
//
// An address from an invitation is private. It may go into a letter, and never into a finding, a
// public page or a hint. The package sends nothing, and reads no file.
package contact
