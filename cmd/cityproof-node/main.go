package main

import (
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	_ "golang.org/x/crypto/x509roots/fallback" // for a machine without certificates, such as our container
	"google.golang.org/grpc/grpclog"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/cli/publish"
	"github.com/cityproof/cityproof/internal/demo"
)

func main() {
	// gRPC would write a line to stderr for each bad request. The node logs its own errors.
	// The logger has no lock, so it is set before anything else runs.
	grpclog.SetLoggerV2(grpclog.NewLoggerV2(io.Discard, io.Discard, io.Discard))
	a := app.Process()
	ctx, stop := a.WatchInterrupts()
	_ = a.EndInOrder() // A node closes its stores, and a restore takes back what it has begun. No command runs yet.
	a.BecomeServer = becomeServer
	code := operate.Main(ctx, a, os.Args[1:], demo.Command(), publish.GateCommand(a))
	stop()
	os.Exit(code)
}

// gcPercent is half of Go's default, which trades processor time for memory.
const gcPercent = 50

// becomeServer is called only by the commands that run a node, so SIGHUP still ends the others.
func becomeServer() (reload <-chan os.Signal, release func()) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	return hangups, func() { signal.Stop(hangups) }
}
