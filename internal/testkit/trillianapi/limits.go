package trillianapi

import (
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"

	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// MaxConnections is how many connections the listener of the service should accept at once. Others wait in the kernel.
const MaxConnections = 16

// Limits of one connection. Clients that never read can hold MaxConnections × maxStreams × (maxLeavesBytes + maxMessage
// + window) bytes for at most maxAge. That is about 55 MiB, plus as much garbage.
const (
	maxStreams = 8
	// maxMessage has room for one leaf of any size with its extra data. Longer messages are RESOURCE_EXHAUSTED.
	maxMessage = 2*tile.MaxEntrySize + 4<<10
	// maxHeaders bounds the headers of a call, in bytes; gRPC's own bound is 16 MiB.
	maxHeaders = 8 << 10
	// window is gRPC's smallest. Without one set, gRPC lets it grow to 16 MiB a stream, also for what no handler reads.
	window = 64 << 10
	// An idle connection is closed after maxIdle. Every connection is closed after maxAge, because one that answers
	// pings but reads no answers never looks idle.
	maxIdle  = time.Minute
	maxAge   = 10 * time.Minute
	ageGrace = 30 * time.Second
)

// ServerOptions returns limits that keep clients from exhausting the process. They suit a read-only service with short
// calls, and override earlier options.
func ServerOptions() []grpc.ServerOption {
	return []grpc.ServerOption{
		grpc.MaxRecvMsgSize(maxMessage),
		grpc.MaxConcurrentStreams(maxStreams),
		grpc.MaxHeaderListSize(maxHeaders),
		grpc.StaticStreamWindowSize(window),
		grpc.StaticConnWindowSize(window),
		grpc.KeepaliveParams(keepalive.ServerParameters{
			MaxConnectionIdle: maxIdle, MaxConnectionAge: maxAge, MaxConnectionAgeGrace: ageGrace,
			Time: time.Minute, Timeout: 20 * time.Second,
		}),
	}
}
