package prooffile

import (
	"bytes"
	_ "embed"
	"encoding/json"
)

// CoversJSON is covers.json of the specification. Saved files have these bytes, so a new wording is
// added at the end of the list, and none is changed or removed. The translations are model-labelled.
//
//go:embed covers.json
var CoversJSON []byte

// cover is the constant text around a page's contents. It says only how to check the file.
type cover struct{ Start, End string }

func covers() (all []cover) {
	if err := json.Unmarshal(CoversJSON, &all); err != nil {
		panic(err)
	}
	return all
}

// hasCover reports whether a saved file can show nothing but a cover. page is that file, decoded.
// src/prooffile.ts in package verifier has a port.
func hasCover(file, page []byte) bool {
	if bytes.IndexByte(file[:min(len(file), 2)], 0) >= 0 {
		return false // A browser knows UTF-16 only by its byte order mark, and would take the contents' bytes for markup.
	}
	page = bytes.Trim(page, " \t\n")
	for _, c := range covers() {
		rest, begins := bytes.CutPrefix(page, []byte(c.Start))
		contents, ends := bytes.CutSuffix(rest, []byte(c.End))
		if begins && ends && bytes.IndexByte(contents, '<') < 0 {
			return true
		}
	}
	return false
}

// UnprovedNotice begins and ends the verdict on a true page that has no cover.
const UnprovedNotice = "The signed records are true. The page around them is not proved: read only this verdict."
