// Package cityproof only embeds the manual, for the programs cityproof and cityproof-node. It
// stands here because a package can embed nothing above its own folder, and it has no code, so that
// an edited page recompiles little.
//
// Other programs import verify, which checks receipts, or api/client, which publishes.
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
