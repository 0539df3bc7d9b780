//go:build !windows

package profile

// movableDocuments returns "", because only Windows keeps the folder for documents elsewhere.
func movableDocuments() string { return "" }
