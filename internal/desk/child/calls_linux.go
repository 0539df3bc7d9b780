package child

import (
	"fmt"
	"runtime"
	"unsafe"

	"golang.org/x/sys/unix"
)

// auditArch names this program's system calls to the kernel. It is 0 where refusedCalls may miss some.
func auditArch() uint32 {
	switch runtime.GOARCH {
	case "amd64":
		return unix.AUDIT_ARCH_X86_64
	case "arm64":
		return unix.AUDIT_ARCH_AARCH64
	}
	return 0
}

// refusedCalls change a file that is named by its path, without opening it. Landlock does not see them.
func refusedCalls() []uint32 {
	const setxattrat, removexattrat, fileSetattr = 463, 466, 469 // the same on every processor
	calls := []uint32{
		unix.SYS_FCHMODAT, unix.SYS_FCHMODAT2, unix.SYS_FCHOWNAT, unix.SYS_UTIMENSAT,
		unix.SYS_SETXATTR, unix.SYS_LSETXATTR, unix.SYS_REMOVEXATTR, unix.SYS_LREMOVEXATTR,
		setxattrat, removexattrat, fileSetattr,
		unix.SYS_IO_URING_SETUP, // A ring can set attributes too.
	}
	if runtime.GOARCH == "amd64" {
		const chmod, chown, lchown, utime, utimes, futimesat = 90, 92, 94, 132, 235, 261
		calls = append(calls, chmod, chown, lchown, utime, utimes, futimesat)
	}
	return calls
}

// callFilter returns the program for seccomp, as in seccomp(2).
func callFilter() []unix.SockFilter {
	const number, arch, firstArgument = 0, 4, 16 // places in struct seccomp_data
	const x32 = 1 << 30                          // Numbers from here on are another set of calls.
	load := func(place uint32) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: place}
	}
	// jump skips so many steps if the loaded value passes a test, and so many if it fails.
	jump := func(test uint16, value uint32, passed, failed uint8) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_JMP | test | unix.BPF_K, K: value, Jt: passed, Jf: failed}
	}
	allow := unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW}
	refuse := unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EPERM)}
	filter := []unix.SockFilter{
		load(arch), jump(unix.BPF_JEQ, auditArch(), 1, 0), refuse,
		load(number), jump(unix.BPF_JGE, x32, 0, 1), refuse,
	}
	for _, call := range refusedCalls() {
		filter = append(filter, jump(unix.BPF_JEQ, call, 0, 1), refuse)
	}
	// It may set only its own limits, which is process 0. A low limit could end the node.
	return append(filter, jump(unix.BPF_JEQ, unix.SYS_PRLIMIT64, 0, 3), load(firstArgument), jump(unix.BPF_JEQ, 0, 1, 0), refuse, allow)
}

// refuseCalls puts callFilter on all threads of this process, and on its children.
func refuseCalls() error {
	filter := callFilter()
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]} //nolint:gosec // It has about fifty steps.
	//nolint:gosec // The kernel reads the program through this pointer.
	stuck, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return fmt.Errorf("filtering its system calls: %w", errno)
	}
	if stuck != 0 {
		return fmt.Errorf("filtering its system calls: thread %d can't take the filter", stuck)
	}
	return nil
}
