package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := cli.Main(ctx, app.Process(), os.Args[1:])
	stop()
	os.Exit(code)
}
