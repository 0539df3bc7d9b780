package integration_test

import (
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"

	"golang.org/x/net/http2"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestHeadersAreBoundedOnThePublicPort(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	r := p.refuser(p.start(true))
	for size, want := range map[int]codes.Code{8 << 10: codes.OK, 32 << 10: codes.Internal} { // INTERNAL is the client's, who was told the bound
		ctx := metadata.AppendToOutgoingContext(t.Context(), "x", strings.Repeat("x", size))
		if _, err := r.raw.GetLog(ctx, &ledgerv1.GetLogRequest{}); status.Code(err) != want {
			t.Errorf("headers of %d bytes: %v, want %v", size, err, want)
		}
	}
}

// maxUnreadGrowth bounds by how much unread answers on the public ports may make the node's memory peak higher: what may wait
// (internal/node/unread.go), the answers that are being made at the same time, and as much again for the collector. Without a bound the
// connections of this test alone take 300 MiB.
const maxUnreadGrowth = 230 << 20

// Strangers ask for long lists on many connections and read none of them. Their answers are not kept, and who does read is served.
func TestAnswersThatNobodyReads(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPlace(t)
	n := p.start(true)
	p.noticesAt(n, 2000)
	r := p.refuser(n)
	list := &ledgerv1.ListDeclarationsRequest{PageSize: 1000}
	if _, err := r.raw.ListDeclarations(t.Context(), list); err != nil {
		t.Fatal(err)
	}
	before := n.peak()
	ask, err := proto.Marshal(list)
	if err != nil {
		t.Fatal(err)
	}
	message := append([]byte{0, 0, 0, 0, byte(len(ask))}, ask...)
	dial := func(addr string) net.Conn {
		c, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = c.Close() })
		return c
	}
	for range 100 {
		hoard(t, dial(n.grpc), ledgerv1.LedgerService_ListDeclarations_FullMethodName, message)
		c := dial(strings.TrimPrefix(n.http, "http://"))
		if _, err := io.WriteString(c, strings.Repeat("GET /api/v1/declarations?page_size=1000 HTTP/1.1\r\nHost: x\r\n\r\n", 8)); err != nil {
			t.Fatal(err)
		}
	}
	for range 5 {
		until(t, "who reads gets the declarations", func() bool { // those who publish come first
			got, err := r.raw.ListDeclarations(t.Context(), list, grpc.WaitForReady(true))
			return err == nil && len(got.GetDeclarations()) == 1000
		})
		p.noticesAt(n, 1)
	}
	t.Logf("peak %d MiB above %d MiB", (n.peak()-before)>>20, before>>20)
	if growth := n.peak() - before; growth > maxUnreadGrowth {
		t.Errorf("the node's memory peaked %d MiB higher than before, want at most %d", growth>>20, maxUnreadGrowth>>20)
	}
}

// peak is the most memory that the process has had resident, in bytes.
func (n *process) peak() int64 {
	n.t.Helper()
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", n.cmd.Process.Pid))
	if err != nil {
		return 0 // no Linux
	}
	_, after, _ := strings.Cut(string(b), "VmHWM:")
	var kib int64
	if _, err := fmt.Sscanf(after, "%d kB", &kib); err != nil {
		n.t.Fatalf("reading VmHWM: %v", err)
	}
	return kib << 10
}

// hoardedStreams is many more streams than a connection may have.
const hoardedStreams = 64

// hoard opens streams on a connection whose windows it has closed, each with a request in it.
func hoard(t *testing.T, c net.Conn, method string, data []byte) {
	t.Helper()
	frames, err := greet(c, http2.Setting{ID: http2.SettingInitialWindowSize, Val: 0})
	for i := range uint32(hoardedStreams) {
		if err == nil {
			err = openStream(frames, 2*i+1, method, true)
		}
		if err == nil {
			err = frames.WriteData(2*i+1, true, data)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
}
