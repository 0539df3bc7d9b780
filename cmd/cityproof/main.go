// A page of the desk with all details of a large record has more than the default 1,000 fields.
//go:debug multipartmaxparts=20000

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
