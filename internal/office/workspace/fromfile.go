package workspace

import (
	"bytes"
	"slices"
)

// fromFileMark does for a draft that leaves its folder what its account does there. It has the draft's places
// reviewed, and held against those that are withheld or erased.
const fromFileMark = "# This draft has the rows of a file."

// MarkFromFile returns a draft's content with that mark, if the draft has an account.
func (f Folder) MarkFromFile(name string, content []byte) []byte {
	if !f.Exists(name+ExtAccount) || IsMarkedFromFile(content) {
		return content
	}
	return slices.Concat(content, []byte("\n"+fromFileMark+"\n"))
}

// IsMarkedFromFile reports whether a draft's content has that mark.
func IsMarkedFromFile(content []byte) bool { return bytes.Contains(content, []byte(fromFileMark)) }
