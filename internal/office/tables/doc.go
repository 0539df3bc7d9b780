// Package tables takes an officer's table from its file to drafts, for the desk and the commands alike.
//
//	sheet := tables.New(...)            // Read or OpenWith suggests what its columns mean.
//	err := sheet.Recognise(city)        // The table's card, if it has one, overrules that.
//	plan, err := sheet.Plan(city)       // Show its rows and warnings.
//	sheet.Questions(l, plan)            // Ask these, give the answers to Answer, and plan again.
//	drafts, err := plan.Drafts(choices) // Show what is assumed, and what is set apart.
//	err = drafts.Commit()               // Do this before they are signed, with drafts.Run.
//
// It asks nobody, signs nothing, and stores no card.
package tables
