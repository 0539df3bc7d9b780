package office

// Fault says whose turn it is after an Error.
type Fault int

const (
	// Misuse means that the officer must correct a file, a setting or an argument.
	Misuse Fault = iota
	// Refusal means that what was asked for can't be published as it is.
	Refusal
	// Outage means that the node can't answer at present.
	Outage
	// Held means that the rest is done, and something waits for a person to decide it.
	Held
)

// Error is an error with a way out. Its texts may quote the officer's files.
type Error struct {
	Err   error
	Hint  string
	Fault Fault
}

func (e *Error) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

func misuse(err error, hint string) error  { return &Error{err, hint, Misuse} }
func refusal(err error, hint string) error { return &Error{err, hint, Refusal} }
func outage(err error, hint string) error  { return &Error{err, hint, Outage} }

// Of returns err as an Error with this fault.
func (f Fault) Of(err error, hint string) error { return &Error{err, hint, f} }
