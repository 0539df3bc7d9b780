package signingkey

import "os"

const (
	keyFileFlags = os.O_RDONLY
	// On Windows the folder's access list says who may read a file, and its mode means nothing.
	othersBits = 0
)
