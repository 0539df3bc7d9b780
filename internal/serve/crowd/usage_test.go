package crowd

import (
	"errors"
	"io"
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// accept connects a client from an address that sends without end, and returns the server's side.
func accept(t *testing.T, l *Listener, from string) *conn {
	t.Helper()
	theirs, ours := net.Pipe()
	l.Listener.(queue) <- visitor{ours, from}
	c, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	go func() {
		for b, err := make([]byte, 64<<10), error(nil); err == nil; {
			_, err = theirs.Write(b)
		}
	}()
	return c.(*conn)
}

func receive(c *conn, n int64) error {
	_, err := io.CopyN(io.Discard, c, n)
	return err
}

func TestUnfinishedRequestsAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := Listen(make(queue, 1), 1000)
		officer := accept(t, l, "192.0.2.1:1")
		endUpload := officer.beginRequest()
		if err := receive(officer, 2*maxHeld); err != nil {
			t.Fatalf("a large upload: %v", err)
		}
		var hoarders []*conn
		for range 100 {
			time.Sleep(time.Second)
			c := accept(t, l, "198.51.100.7:1")
			c.beginRequest()
			_ = receive(c, maxRequest)
			c.beginRequest()() // Finishing a small request must not hide the large one.
			hoarders = append(hoarders, c)
		}
		if open := slices.DeleteFunc(hoarders, func(c *conn) bool { return receive(c, 1) != nil }); len(open) > maxHeld/maxRequest {
			t.Errorf("%d unfinished requests are open, want at most %d", len(open), maxHeld/maxRequest)
		}
		reader := accept(t, l, "198.51.100.7:2") // behind the same proxy
		reader.addUnread(3 * maxRequest)
		if err := errors.Join(receive(officer, 1), receive(reader, 1)); err != nil {
			t.Errorf("an honest client was cut off: %v", err)
		}
		if endUpload(); officer.held != 0 {
			t.Errorf("a finished request holds %d bytes", officer.held)
		}
	})
}
