package office

import (
	"io"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
)

// Office is one officer's way into the city's log. All fields are required. The caller closes Node.
type Office struct {
	Node      *client.Client
	Key       *signingkey.Key
	Workspace shorthand.Workspace
	// Home is the workspace's folder. Prepare looks there for private drafts, and in each source's own
	// folder. It also has the copy of the stop list. It may be empty if all sources lie in it.
	Home Folder
	// Web returns the node's HTTP address, where its tray is. Only the tray's methods call it.
	Web func() (*client.Web, error)
	Now func() time.Time
	// Rand gives the nonces of bodies, and the salts of withheld values.
	Rand io.Reader
	// AllowSecrets says that a person wants links with passwords or access tokens published.
	AllowSecrets bool
	// AllowErased says that a person wants words published that the stop list has, because they mean a namesake.
	AllowErased bool
	// Allowed does that only for some, each as the Value of a Result has it. It also frees the rows and files that a
	// Result with the LeftOutRule names.
	Allowed []string
	// SkipsStopList is for a program, which has nobody to allow a namesake. Nothing is then exchanged or checked.
	SkipsStopList bool
	// Warn gets English sentences about a stop list that is damaged, or could not be exchanged. It may be nil.
	Warn func(text string)
	// Ask puts to the officer a question that the import of a table has left open. It is nil where
	// nobody attends, and the import's assumption then holds.
	Ask func(*Source, assumption.Assumption) (yes bool, err error)
	// Tick shows a person the review of a source's rows, and returns the keys of those that she ticks. Where it is nil,
	// the rows of a working file are signed only if Confirmed has the code of the plan's review.
	Tick func(*Source, *update.Review) (keys []string, err error)
	// Confirmed has what a script gives with --confirm: that code, the keys of rows, and the names of attached tables.
	Confirmed []string
	// BatchSize is how many records of a long file are sent at once. It may be zero, which means 500.
	BatchSize int
}
