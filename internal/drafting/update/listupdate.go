package update

// noteUpdate tells the outcome's run whether the town has published the table before, and the
// table's own date. The rest of an import that broke off is no update, since its rows may be old.
func (r *Result) noteUpdate(out *Outcome) {
	run := out.Run
	hasBrokenOff := run.Read != nil && run.Read.Underway() != nil
	run.IsUpdate = len(out.Changed) > 0 || len(run.Card.Rows) > 0 && !hasBrokenOff
	run.Dated = r.Report.Dated
}
