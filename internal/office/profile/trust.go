package profile

import (
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
)

// Trust reads the named trust file or, if file is empty, the one in the user's settings. It returns nil if
// that default file does not exist.
func (p *Profile) Trust(file string) (*receipt.Trust, error) {
	named := file != ""
	if named {
		p.Named("trust")
	} else {
		file = p.ConfigFile("trust.json")
	}
	b, err := userfile.ReadText(file, receipt.MaxTrust)
	if !named && p.noSettings(err) {
		return nil, nil
	}
	if err != nil {
		return nil, office.Misuse.Of(fmt.Errorf("reading trust: %w", err), "get trust.json from the city through a channel that you trust")
	}
	t, err := receipt.ParseTrust(textfile.Lines(b))
	if err != nil {
		if swapped := prooffile.Swapped(file, b, false); swapped != nil {
			return nil, swapped
		}
		return nil, office.Misuse.Of(fmt.Errorf("reading trust %s: %w", file, err), "get trust.json again from the city through a channel that you trust")
	}
	p.UsedTrust(t)
	return t, nil
}

// ErrNoTrust means that the user has neither named nor saved a trust file.
var ErrNoTrust = errors.New("there is no trust file, so there is nothing to check against")

// NeedTrust is like Trust, but returns ErrNoTrust if there is no trust file.
func (p *Profile) NeedTrust(file string) (*receipt.Trust, error) {
	t, err := p.Trust(file)
	if err == nil && t == nil {
		return nil, office.Outage.With(office.CompareTrust, ErrNoTrust,
			"give --trust trust.json for a lone city, or --root root.json for a pilot or an alliance. Get that file through a channel that you trust, or run cityproof use HOST")
	}
	return t, err
}
