package importer

import (
	"io"
	"slices"

	"github.com/cityproof/cityproof/internal/register/draft"
)

// Known are the columns that a format's shipped mappings speak of.
func (f Format) Known() (out []string) {
	for _, r := range f.registers {
		for _, c := range r.mapping().Columns {
			if !slices.Contains(out, c.Head) {
				out = append(out, c.Head)
			}
		}
	}
	return out
}

var (
	FirstSentence = firstSentence
	Shorten       = shorten
	CheckURL      = checkURL
	Slug          = slug
	RoleMailbox   = roleMailbox
)

// Clean is clean with its changes as text.
func Clean(s string, lines bool) (string, []string) {
	out, changes := clean(s, lines)
	var names []string
	for _, c := range changes {
		names = append(names, string(c))
	}
	return out, names
}

const (
	MaxName       = maxName
	MaxSummary    = maxSummary
	MaxParties    = maxParties
	MaxSiteID     = maxSiteID
	MaxCorners    = maxCorners
	MaxRetentions = maxRetentions
	MaxBases      = maxBases
	MaxCategories = maxCategories
	MaxCitation   = maxCitation
	MaxRecipients = maxRecipients
	MaxProhibited = maxProhibited
	MaxLabel      = maxLabel
	MaxParty      = maxParty
	MaxSourceID   = maxSourceID
)

// UnknownRows counts the rows in which the column had exactly this value (of up to 64
// characters) and it was not mapped to a field.
func (r *Report) UnknownRows(column, value string) int {
	n := 0
	for _, u := range r.Unknown {
		for _, v := range u.Values {
			if u.Column == column && v.Value == value {
				n += v.Rows
			}
		}
	}
	return n
}

// Reasons counts the rows whose column was not blank and has a note about the field.
func (r *Report) Reasons(column, field string) int {
	n := 0
	for _, u := range r.Unknown {
		if u.Column == column && u.Field == field && u.Why != whyBlank && u.Why != draft.WhyNothing {
			n += u.Rows
		}
	}
	return n
}

// Import opens a file and applies its mapping.
func Import(format string, r io.Reader, opt Options) ([]*draft.Draft, *Report, error) {
	data, err := io.ReadAll(r)
	if err != nil {
		return nil, nil, err
	}
	in, err := Open(format, data, opt)
	if err != nil {
		return nil, nil, err
	}
	return in.Apply(opt)
}
