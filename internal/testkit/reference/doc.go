// Package reference makes the pages of docs/generated from the code. No released program links it.
// TestGeneratedReference fails when a page is stale, and this command rewrites them all:
//
//	go generate ./internal/testkit/reference
//
// To change a page, change its source:
//
//	commands.md        the commands' help
//	node-yaml.md       config.Config, deploy/node.example.yaml and shorthand.Workspace
//	limits.md          limits.txt in this folder, and the constants that it names
//	shorthand-keys.md  the tables of the package shorthand, whose own test writes the page
package reference

//go:generate go test ../../drafting/shorthand ../../../cmd/cityproof-node -run ^TestGeneratedReference$ -update
