//go:build !unix

package service

import (
	"io/fs"
	"os/exec"
)

// These are never called, because Find finds no service here.

func ownerOf(fs.FileInfo) (uid, gid int) { return -1, -1 }

func (*Service) asUser(cmd *exec.Cmd) *exec.Cmd { return cmd }
