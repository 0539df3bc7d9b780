package profile

import (
	"io"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
)

// Profile is one user's settings, and their way to the nodes. All fields are required.
type Profile struct {
	Getenv func(string) string
	Nodes  *remote.Nodes
	Now    func() time.Time
	Rand   io.Reader
	// LastRoot is shared by the profiles of one program.
	LastRoot *LastRoot
	// Warn gets what the user should know although the work goes on.
	Warn func(Warning)
	// Named hears "root" or "trust" before such a file that the user named is read. The others hear what was read.
	Named     func(kind string)
	UsedRoot  func(*root.Root)
	UsedTrust func(*receipt.Trust)
}

// Warning is one English sentence or more, which may quote untrusted text. Code names its kind.
type Warning struct{ Code, Text string }
