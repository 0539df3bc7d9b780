package connect

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/office"
)

// OpenedLog reads a log from one URL or folder.
type OpenedLog struct {
	*client.LogReader
	Close func()
}

// OpenLog opens the log at a URL or in a folder. It tries place, then place/log.
func OpenLog(ctx context.Context, on network.Network, place string) (*OpenedLog, error) {
	open := openDir
	if strings.Contains(place, "://") {
		open = func(at string) (*OpenedLog, error) { return openWeb(on, at) }
	}
	below := strings.TrimSuffix(place, "/") + "/log"
	for _, at := range []string{place, below} {
		log, err := open(at)
		if errors.Is(err, os.ErrNotExist) && at == below {
			break
		}
		if err != nil {
			return nil, err
		}
		_, err = log.Checkpoint(ctx)
		var none *client.NotFoundError
		if !errors.As(err, &none) {
			return log, nil // the audit reports any other error
		}
		log.Close()
	}
	return nil, office.Outage.Of(fmt.Errorf("%s has no log: neither checkpoint nor log/checkpoint is there", place),
		"name the address of a city's node, or a folder with a copy of its log")
}

func openWeb(on network.Network, place string) (*OpenedLog, error) {
	web, err := client.NewWeb(place, client.HTTPOptions{Network: on})
	if err != nil {
		return nil, office.Misuse.Of(err, "give an address like https://kanaalstad.example")
	}
	return &OpenedLog{client.NewLogReader(web), web.Close}, nil
}

func openDir(place string) (*OpenedLog, error) {
	root, err := os.OpenRoot(place) // symbolic links cannot escape the folder
	if err != nil {
		return nil, err
	}
	return &OpenedLog{client.NewLogReader(client.NewDir(root.FS(), place)), func() { _ = root.Close() }}, nil
}
