package office

// Standing says where the records of an unfinished publication are, with those of earlier runs.
type Standing struct {
	// InLog counts the records that are proven to be in the log, and Unsaved those of them whose
	// receipts may not be saved yet.
	InLog, Unsaved int
	// Unsure counts the records that are signed, and about which the node has not answered.
	Unsure int
	// Waiting counts the records that wait for a second signature.
	Waiting int
	// Unsent counts the records that were refused, or never sent.
	Unsent int
}

// Standing may be called before and after Send. If Prepare has failed, it counts the sources up to
// the one that failed.
func (p *Plan) Standing() (s Standing) {
	for _, part := range p.begun {
		if part.signed == nil {
			s.Unsent += max(len(part.Unsigned), len(part.Drafts))
		} else {
			s.add(part.signed)
		}
	}
	return s
}

// StandingOf returns what the pending file of a draft's file says. It reports false unless the file
// is being sent in several batches.
func StandingOf(file string) (s Standing, ok bool) {
	signed, _ := readPending(nameOf(file) + extPending) // Prepare reports a damaged file.
	if signed == nil || signed.Version != pendingInBatches {
		return s, false
	}
	s.add(signed)
	return s, true
}

func (s *Standing) add(p *pending) {
	s.InLog += p.Done
	s.Unsent += max(0, p.Total-len(p.Records))
	switch open := len(p.Records) - p.Done; {
	case p.arrived:
		s.InLog, s.Unsaved = s.InLog+open, s.Unsaved+open
	case p.Held:
		s.Waiting += open
	default:
		s.Unsure += open
	}
}
