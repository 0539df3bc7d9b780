//go:build !unix

package service

import "io/fs"

// ownerOf is never called, because Find finds no service here.
func ownerOf(fs.FileInfo) (uid, gid int) { return -1, -1 }
