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
	// Warn gets what the user should know although the work goes on.
	Warn func(Warning)
	// UsedRoot and UsedTrust hear on which file a result will rest, and whether the caller named it.
	UsedRoot  func(v *root.Root, named bool)
	UsedTrust func(t *receipt.Trust, named bool)
}

// Warning is one English sentence or more, which may quote untrusted text. Code names its kind.
type Warning struct{ Code, Text string }
