package connect

import (
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// Options say which node is asked, and what its answers are checked with. An empty field leaves that
// to the workspace and to the user's settings.
type Options struct {
	Node, GRPC string // addresses
	// Trust names the trust.json of a city in no alliance, Root an alliance's root.json, and Workspace a cityproof.yaml.
	Trust, Root, Workspace string
}

// Session is one user's way to the nodes, during one run of a program. The profile and all functions are required.
type Session struct {
	*profile.Profile
	// Checks may be nil. The trust file is then not compared with the node's.
	Checks *TrustChecks
	// Replica keeps what one connection has read of the log for the next. It may be nil.
	Replica *client.Replica
	// City, if set, makes Dial refuse the node of any other city. If the user only Visits that city,
	// the workspace may be another's, and Dial looks the node up in the alliance unless an option names it.
	City   string
	Visits bool

	// Note gets an English remark, which may quote untrusted text.
	Note func(line string)
	// Progress is called when a long work begins. end is called once it is over.
	Progress func(what string) (report func(done, total uint64), end func())
	// Used hears "node" before a node is dialled, and "final" before receipts are renewed.
	Used func(kind string)
	// UsedAlliance hears the root.json of the alliance whose register is read.
	UsedAlliance func(*root.Root)
	// ProofCommand returns the command line that checks a saved proof of misbehaviour.
	ProofCommand func(file string) string
}

// oneLine keeps untrusted text from beginning a line of its own in an error.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
