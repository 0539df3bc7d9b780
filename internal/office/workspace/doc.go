// Package workspace owns an officer's folder, for the desk and the commands alike: the names of its
// files, reading and writing them, and the state of each draft. It asks no node.
package workspace
