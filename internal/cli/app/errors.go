package app

import (
	"errors"

	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// The exit codes.
const (
	ExitTrue    = 0
	ExitFalse   = 1 // verification failed, or refused
	ExitUsage   = 2
	ExitUnknown = 3 // could not tell
	ExitHeld    = 4 // only for observe run --fail-on-held
)

// Usage returns err with a hint and the exit code ExitUsage.
func Usage(err error, hint string) error { return office.Misuse.Of(err, hint) }

// Refused returns err with a hint and the exit code ExitFalse.
func Refused(err error, hint string) error { return office.Refusal.Of(err, hint) }

// Unknown returns err with a hint and the exit code ExitUnknown.
func Unknown(err error, hint string) error { return office.Outage.Of(err, hint) }

// SilentError ends a command that has already printed why it failed.
type SilentError struct{ Code int }

func (e *SilentError) Error() string { return "" }

// Unwrap returns an *office.Error with the fault of the exit code, and no hint.
func (e *SilentError) Unwrap() error { return WithCode(errors.New(""), "", e.Code) }

// WithCode returns err with a hint and an exit code other than ExitTrue.
func WithCode(err error, hint string, code int) error {
	for fault, own := range faultCodes {
		if own == code {
			return fault.Of(err, hint)
		}
	}
	return Unknown(err, hint)
}

var faultCodes = map[office.Fault]int{office.Misuse: ExitUsage, office.Refusal: ExitFalse, office.Outage: ExitUnknown, office.Held: ExitHeld}

// Explain returns the exit code and the hint for an error.
func Explain(err error) (code int, hint string) {
	fault, hint := connect.Explain(err)
	return faultCodes[fault], hint
}
