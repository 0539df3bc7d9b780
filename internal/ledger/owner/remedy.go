package owner

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"strconv"
	"strings"
)

// Check returns an error if a folder is missing or is another user's, who could not read what this
// process would write there. The latter says as whom to run the command.
func Check(dir string) error {
	info, err := os.Stat(dir)
	if err != nil || UID(info) == os.Geteuid() {
		return err
	}
	name, isKnown := nameOf(UID(info))
	before := "sudo -u " + name
	if !isKnown {
		before = "sudo -u '#" + name + "'"
	} else if os.Geteuid() == 0 { // Debian has no sudo unless somebody installs it.
		before = "runuser -u " + name + " --"
	}
	return fmt.Errorf("%s belongs to another user: run this as that user, after %s", dir, before)
}

// Remedy explains an error about a file that lies in this user's folder, but belongs to somebody else. It
// ends with a command on a line of its own. For any other error it returns "".
func Remedy(err error) string { return remedyFor(err, os.Geteuid(), Services) }

func remedyFor(err error, uid int, services func() []Service) string {
	if uid == 0 || !errors.Is(err, fs.ErrPermission) {
		return ""
	}
	var path string
	if failed, ok := errors.AsType[*fs.PathError](err); ok {
		path = failed.Path
	} else if renamed, ok := errors.AsType[*os.LinkError](err); ok {
		path = renamed.Old
	} else {
		return ""
	}
	foreign, holder := highestForeign(path, uid)
	if foreign == "" {
		return ""
	}
	all := foreign
	for _, s := range services() {
		if s.UID == uid && s.Holds(foreign) { // What has left one such file has left more.
			all = s.Home
		}
	}
	theirs, _ := nameOf(holder)
	ours, _ := nameOf(uid)
	return fmt.Sprintf("%s belongs to %s, so the user %s can't use it. Give it back, as root:\n  chown -R -h %[3]s %s", foreign, theirs, ours, ShellWord(all))
}

// highestForeign goes up from a path until it meets a folder of uid, and returns what it passed last,
// with its owner. That is "" if it meets none, or if the path itself is that user's.
func highestForeign(path string, uid int) (foreign string, holder int) {
	for _, above := range upwards(path) {
		info, err := os.Lstat(above)
		if err != nil { // It is yet to be made, or lies in a folder that this user may not enter.
			continue
		}
		if UID(info) == uid {
			return foreign, holder
		}
		foreign, holder = above, UID(info)
	}
	return "", 0
}

// nameOf returns a user's name, or else the number.
func nameOf(uid int) (name string, isKnown bool) {
	account, err := user.LookupId(strconv.Itoa(uid))
	if err != nil {
		return strconv.Itoa(uid), false
	}
	return account.Username, true
}

// ShellWord quotes s if a shell would not take it as it is.
func ShellWord(s string) string {
	if strings.Trim(strings.ToLower(s), "abcdefghijklmnopqrstuvwxyz0123456789/:._-") == "" {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}
