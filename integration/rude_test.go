package integration_test

import (
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
)

// A rudeness is a way in which a stranger tries to make a node hold memory, connections or work.
// The soak uses each of them as a fault too.
type rudeness struct {
	name        string
	grpc        bool // at the gRPC port, and not at the HTTP port
	connections int
	// send writes to one connection. The node may close it at any time, so errors are expected.
	send func(c net.Conn) error
}

var rudenesses = []rudeness{
	{"calls that lack their last byte", true, 8, unfinishedCalls},
	{"answers that it never reads", false, 8, func(c net.Conn) error {
		const ask = "GET /api/v1/declarations?page_size=1000 HTTP/1.1\r\nHost: x\r\n\r\n"
		_, err := io.WriteString(c, strings.Repeat(ask, 100))
		return err
	}},
	{"more idle connections than the port has", false, 4100, func(c net.Conn) error {
		_, err := io.WriteString(c, "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n")
		return err
	}},
	{"streams that it resets at once", true, 4, frameFlood(func(f *http2.Framer, i uint32) error {
		if err := openStream(f, 2*i+1, ledgerv1.LedgerService_GetLog_FullMethodName, true); err != nil {
			return err
		}
		return f.WriteRSTStream(2*i+1, http2.ErrCodeCancel)
	})},
	{"a flood of settings", true, 4, frameFlood(func(f *http2.Framer, _ uint32) error {
		return f.WriteSettings(http2.Setting{ID: http2.SettingMaxFrameSize, Val: frameSize})
	})},
	{"a flood of pings", true, 4, frameFlood(func(f *http2.Framer, _ uint32) error {
		return f.WritePing(false, [8]byte{})
	})},
	{"headers without an end", true, 4, frameFlood(func(f *http2.Framer, i uint32) error {
		if i == 0 {
			return openStream(f, 1, ledgerv1.LedgerService_GetLog_FullMethodName, false)
		}
		return f.WriteContinuation(1, false, headerBlock([2]string{"x-more", strings.Repeat("x", 8000)}))
	})},
}

const (
	// frameSize is the largest frame that every HTTP/2 server must take.
	frameSize = 16 << 10
	// floodFrames is how many frames a flood has on one connection.
	floodFrames = 20_000
	// rudeFor ends the writing to a node that has stopped reading.
	rudeFor = 2 * time.Second
)

// against opens the connections and writes to them. They stay open until leave is called.
func (r rudeness) against(t testing.TB, dial func() (net.Conn, error)) (leave func()) {
	t.Helper()
	var open []net.Conn
	var writers sync.WaitGroup
	for range r.connections {
		c, err := dial()
		if err != nil {
			t.Fatalf("%s: connection %d: %v", r.name, len(open), err)
		}
		open = append(open, c)
		writers.Go(func() {
			_ = c.SetDeadline(time.Now().Add(rudeFor))
			_ = r.send(c)
		})
	}
	writers.Wait()
	return func() {
		for _, c := range open {
			_ = c.Close()
		}
	}
}

// unfinishedCalls begins many large publications, and keeps back the last byte of each.
func unfinishedCalls(c net.Conn) error {
	const calls, frames = 250, 23
	f, err := greet(c)
	if err != nil {
		return err
	}
	go func() { _, _ = io.Copy(io.Discard, c) }() // It ends with the connection's deadline.
	first := make([]byte, frameSize)
	binary.BigEndian.PutUint32(first[1:], frames*frameSize-5+1) // after a prefix of five bytes
	for call := range uint32(calls) {
		stream := 2*call + 1
		if err := openStream(f, stream, ledgerv1.LedgerService_Publish_FullMethodName, true); err != nil {
			return err
		}
		for range frames {
			if err := f.WriteData(stream, false, first); err != nil {
				return err
			}
		}
	}
	return nil
}

// frameFlood writes one frame after the other, and reads no answer.
func frameFlood(write func(f *http2.Framer, i uint32) error) func(net.Conn) error {
	return func(c net.Conn) error {
		f, err := greet(c)
		for i := uint32(0); i < floodFrames && err == nil; i++ {
			err = write(f, i)
		}
		return err
	}
}

// greet begins HTTP/2 on a connection.
func greet(c net.Conn, settings ...http2.Setting) (*http2.Framer, error) {
	if _, err := io.WriteString(c, http2.ClientPreface); err != nil {
		return nil, err
	}
	f := http2.NewFramer(c, c)
	return f, f.WriteSettings(settings...)
}

// openStream begins a gRPC call. Unless the headers are whole, the server waits for more of them.
func openStream(f *http2.Framer, stream uint32, method string, whole bool) error {
	block := headerBlock([][2]string{
		{":method", "POST"}, {":scheme", "http"}, {":path", method}, {":authority", "x"},
		{"content-type", "application/grpc"}, {"te", "trailers"},
	}...)
	return f.WriteHeaders(http2.HeadersFrameParam{StreamID: stream, BlockFragment: block, EndHeaders: whole})
}

// headerBlock encodes headers so that they refer to no earlier block.
func headerBlock(fields ...[2]string) []byte {
	var block bytes.Buffer
	enc := hpack.NewEncoder(&block)
	for _, f := range fields {
		_ = enc.WriteField(hpack.HeaderField{Name: f[0], Value: f[1], Sensitive: true}) // A buffer can't fail.
	}
	return block.Bytes()
}
