// Package alliance holds the commands that found, join and govern an alliance. Most of
// them sign an act, which passes from signer to signer as a file (decide.go).
package alliance
