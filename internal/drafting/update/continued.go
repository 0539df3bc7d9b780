package update

// Continued returns the published systems that the file continues, in its order. It leaves out those
// that were erased.
func (r *Result) Continued() (records []*Record) {
	if r.Known == 0 {
		return nil
	}
	for _, p := range r.c.pairs {
		if p.system != nil && p.candidate != nil && p.record.Body != nil {
			records = append(records, p.record)
		}
	}
	return records
}
