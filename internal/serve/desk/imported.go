package desk

import "github.com/cityproof/cityproof/internal/drafting/interview"

// stayImported lets a change of an imported record be signed although the record is still incomplete.
// Otherwise an answer that has become untrue would stay public until all others are known.
func (v *visit) stayImported() error {
	return v.editing(func(f *file) error {
		if !f.Batch.Changes() {
			return errNotFound
		}
		f.Batch.StayImported()
		if err := f.save(); err != nil {
			return err
		}
		if len(f.Batch.Signed()) == 0 {
			return v.goTo(f.Link(""))
		}
		return v.goTo(f.Link("/ask/" + interview.Why))
	})
}
