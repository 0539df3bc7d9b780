// Package cityproof is the front page of Cityproof, a public register of the cameras, algorithms and
// data that cities use. A city signs what it declares, and adds it to a log that can only grow. Other
// cities copy that log and sign it too, so nobody can change or remove a declaration unnoticed.
// Anybody can prove years later, offline, what a city said.
//
// # Packages to import
//
//   - [github.com/cityproof/cityproof/verify] checks receipts and dossiers. It uses no network, file
//     or clock.
//   - [github.com/cityproof/cityproof/api/client] publishes a city's records and follows a city's
//     log. It verifies what the node answers.
//
// The packages below api/cityproof are generated from the folder proto. They verify nothing.
//
//   - [github.com/cityproof/cityproof/api/cityproof/declaration/v1] has the types of the records.
//   - [github.com/cityproof/cityproof/api/cityproof/ledger/v1] has a node's gRPC service, and
//     [github.com/cityproof/cityproof/api/openapi] describes the same calls over REST.
//   - [github.com/cityproof/cityproof/api/cityproof/registry/v1] has the messages about an
//     alliance's members and keys.
//   - [github.com/cityproof/cityproof/api/cityproof/gossip/v1] has the service by which nodes
//     compare the logs that they have seen.
//
// # Programs to install
//
//   - [github.com/cityproof/cityproof/cmd/cityproof-node] is a city's server.
//   - [github.com/cityproof/cityproof/cmd/cityproof] is the command for everybody else. Officers
//     publish with it, and anybody can read and audit a log.
//   - [github.com/cityproof/cityproof/cmd/cityproof-verify] only checks receipts, saved proofs and
//     dossiers.
//
// In a copy of the repository, this installs all three and shows an invented alliance:
//
//	go install ./cmd/...
//	cityproof-node demo
//
// # This package
//
// Other programs need not import this package. It embeds the manual, which "cityproof help" prints.
// It stands here because a package can embed nothing above its own folder, and it has no code, so
// that an edited page recompiles little.
package cityproof

import "embed"

// Manual has the pages, and the pictures and examples that they link to, by their paths in the
// source. The patterns leave out the test vectors, which lie deeper, and the man pages, whose
// endings are digits. Its contents may change with any release.
//
//go:embed README.md CHANGELOG.md SECURITY.md internal/demo/home.png
//go:embed docs/*.md docs/*/*.[a-z]*
//go:embed deploy/*.yaml deploy/*.conf deploy/*.cfg deploy/*.json deploy/*Caddyfile
//go:embed deploy/*.service deploy/*.timer
var Manual embed.FS
