package client_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"

	"github.com/cityproof/cityproof/api/client"
)

// Each run prints what a member of an alliance has declared since the last one.
func ExampleLog_Follow() {
	root, err := os.ReadFile("root.json")
	if err != nil {
		log.Fatal(err)
	}
	city, err := client.New(client.Options{Node: os.Getenv("NODE"), City: "nl-kanaalstad", Root: root})
	if err != nil {
		log.Fatal(err)
	}
	defer city.Close()

	position, err := os.ReadFile("position")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		log.Fatal(err)
	}
	position, err = city.Follow(context.Background(), position, func(e client.Entry) error {
		_, err := fmt.Printf("%d %s %s %s\n", e.Index, e.Operation, e.Subject, e.Body)
		return err
	})
	if err := errors.Join(err, os.WriteFile("position", position, 0o600)); err != nil {
		log.Fatal(err)
	}
}
