// Package messages embeds the files of the catalogue that package words reads.
//
// It holds nothing else, and words exports nothing of it. So a changed message recompiles these two
// packages, and not all that import words.
package messages

import "embed"

// Files holds AREA.LANGUAGE.json for each area and language.
//
//go:embed *.json
var Files embed.FS
