// Package workspace owns an officer's folder, for the desk and the commands alike: the names of its
// files, reading and writing them, and the state of each draft. It also holds the folder's copies of the
// town's cards and of its stop list, and the run that lies beside a table's drafts. It asks no node.
package workspace
