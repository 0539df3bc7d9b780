package frame

// MaxServedUpload bounds a form behind a gate, in bytes.
const MaxServedUpload = 64 << 20

// TokenHeader carries Served.Token.
const TokenHeader = "Cityproof-Desk"

// FinishedFile has the number of drafts that are ready to be signed. It lies in a served city's workspace.
const FinishedFile = ".cityproof-finished"

// Served describes a desk that stands behind a gate. See package gate.
type Served struct {
	Origin, City string // The desk's address is ORIGIN/CITY/.
	Token        string // Only the gate knows it.
	Node         string // of the city
	Officer      bool   // If not, the person can only draft.
	// Invitation is empty unless the person came with one, and has not finished joining.
	Invitation string
	// Paths are folders of the server, which no page shows.
	Paths []string
	// Guessing reports whether there were too many wrong passphrases of late.
	Guessing func() bool `json:"-"`
	// Recovered forgets them, because she has shown her sheet.
	Recovered func() `json:"-"`
	// HasCities says that the gate may serve several, and lists the person's at its root.
	HasCities bool
}

// IsColleague reports whether the person can only draft. s may be nil.
func (s *Served) IsColleague() bool { return s != nil && !s.Officer }
