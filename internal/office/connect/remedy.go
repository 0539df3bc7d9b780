package connect

import (
	"errors"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/office"
)

// Advise returns an error of the officer's methods, or of her office, with its way out. err must not be nil.
func (o *Officer) Advise(err error) *office.Error {
	advised := office.AdviseTrust(err)
	fault, hint := Explain(advised)
	remedy := remedyOf(advised)
	if remedy == office.CompareTrust && o.trustIsNamed { // The desk would not replace that file.
		remedy = ""
	}
	if o.ws.Node != "" && o.user.SheetHelps(err) { // Before the first start has ended, no page takes a sheet.
		remedy = office.UseSheet
		hint = SheetHint
	}
	return &office.Error{Err: err, Hint: hint, Fault: fault, Remedy: remedy}
}

// remedyOf returns what an officer can do herself about an error, or "".
func remedyOf(err error) office.Remedy {
	refusal, isRefused := errors.AsType[*client.NodeError](err)
	own, isExplained := errors.AsType[*office.Error](err)
	switch {
	case isRefused && refusal.Refusal == client.Forbidden:
		return office.ReviewKey
	case isExplained:
		return own.Remedy
	case errors.As(err, new(*client.StaleError)):
		return office.Reread
	case isRefused && refusal.Refusal == client.Busy, errors.Is(err, remote.ErrUnread):
		return office.Retry
	}
	return ""
}
