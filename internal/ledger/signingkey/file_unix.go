//go:build unix

package signingkey

import "syscall"

const (
	// Without O_NONBLOCK, opening a named pipe would wait for ever.
	keyFileFlags = syscall.O_RDONLY | syscall.O_NOFOLLOW | syscall.O_NONBLOCK
	// othersBits are the permissions that a key file must not have.
	othersBits = 0o077
)
