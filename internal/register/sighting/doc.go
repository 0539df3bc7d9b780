// Package sighting compares a place in somebody else's list with the sites that an organisation has
// declared. docs/undeclared.md is the guide for users.
//
// [Declare] prepares an organisation's systems for one type of device. [Judge] then gives a place
// its [Verdict], by the first line that holds:
//
//	Others      its operator is neither the organisation nor a party of its records
//	Declared    a site of a fitting type is within 30 m, or within its stated precision or area
//	CannotTell  a fitting system has no places that can be read, or the place itself is vague
//	Undeclared  otherwise
//
// The operator comes first. Most cameras that people map are private, and one that hangs beside a
// city's camera is not declared by it.
//
// Both lists may be hostile, so the work for each place is bounded (I8).
//
// # What it does not do
//
// It does not decide which names are one organisation, and knows nothing of logs, days or answers.
// No rule and no score depends on it.
package sighting
