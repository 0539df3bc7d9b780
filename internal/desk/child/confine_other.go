//go:build !linux

package child

import (
	"errors"
	"os/exec"
)

var errSystem = errors.New("this system can't keep the desks from the node's files: that needs Linux 6.12 or later with Landlock")

// Check says why the node must not start a gate here.
func Check([]string) error { return errSystem }

func confine(_, _ string) error { return errSystem }

func startWithoutCapabilities(*exec.Cmd) error { return errSystem }
