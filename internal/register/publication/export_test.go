package publication

import "github.com/cityproof/cityproof/internal/register/withholding"

// MaxDepth is how deep the walk's path may get.
const MaxDepth = maxDepth

// The limits of lists that the rules apply beside the protos' annotations.
const (
	MaxReferences       = maxReferences
	MaxWithheld         = withholding.MaxFields
	MaxLanguages        = maxLanguages
	MaxChannelLanguages = maxChannelLanguages
)

// Examples are the hints in the officer's shorthand, by path.
var Examples = examples

// RoleWords are the words of offices, which must be sorted.
var RoleWords = roleWords

// Currencies has the codes of currencies.
const Currencies = currencies
