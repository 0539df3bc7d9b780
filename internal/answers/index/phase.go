package index

// Phase sums up the status of a system. A lower one is nearer to use.
type Phase int

// The phases.
const (
	Running  Phase = iota // in use or on trial
	Unstated              // the record gives no status
	Coming                // in development, being procured or planned
	Paused
	Retired
)

// PhaseOf returns the phase of a value of the facet status.
func PhaseOf(status string) Phase {
	switch status {
	case "IN_USE", "PILOT":
		return Running
	case "DEVELOPMENT", "PROCUREMENT", "PLANNED":
		return Coming
	case "SUSPENDED":
		return Paused
	case "RETIRED":
		return Retired
	}
	return Unstated
}
