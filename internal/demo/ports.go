package demo

import (
	"errors"
	"math/rand/v2"
	"net"
	"strconv"
)

// Nodes use ports below the ephemeral range (from 32768 on Linux, from
// 49152 elsewhere). The system could hand out an ephemeral port before a node starts, or while it restarts.
const (
	firstPort = 20000
	ports     = 10000
)

// FreePorts reserves n unused loopback addresses for nodes that start later. It holds the UDP ports with the same
// numbers until release is called, so that no other call, in any process, picks them.
func FreePorts(n int) (addrs []string, release func(), err error) {
	var held []net.PacketConn
	release = func() {
		for _, h := range held {
			_ = h.Close()
		}
	}
	for _, i := range rand.Perm(ports) { //nolint:gosec // spreads the choices, hides nothing
		if len(addrs) == n {
			return addrs, release, nil
		}
		addr := net.JoinHostPort("127.0.0.1", strconv.Itoa(firstPort+i))
		h, err := net.ListenPacket("udp", addr)
		if err != nil {
			continue
		}
		held = append(held, h)
		if l, err := net.Listen("tcp", addr); err == nil && l.Close() == nil {
			addrs = append(addrs, addr)
		}
	}
	release()
	return nil, nil, errors.New("the ports from 20000 to 29999 are taken: name others with --port")
}
