package client_test

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/cityproof/cityproof/api/client"
)

// A nightly job hands over all that its source has. Only what is new or changed enters the log.
func ExamplePublisher_Put() {
	ctx := context.Background()
	trust, err := os.ReadFile("trust.json")
	if err != nil {
		log.Fatal(err)
	}
	key, err := os.ReadFile("officer.key")
	if err != nil {
		log.Fatal(err)
	}
	city, err := client.New(client.Options{Node: os.Getenv("NODE"), Trust: trust})
	if err != nil {
		log.Fatal(err)
	}
	defer city.Close()
	publisher, err := city.Publisher(ctx, ".", key, os.Getenv("PASSPHRASE"))
	if err != nil {
		log.Fatal(err)
	}
	defer publisher.Close()

	results, err := publisher.Put(ctx, client.Record{
		ID:     "council:2041",
		Reason: "The council's list of decisions has changed.",
		Text: []byte(`{"commitment": "open-counts", "kind": "pledge", "due_on": "2099-06-01",
			"text": "We publish all traffic counts.", "consequence": "none"}`),
	})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(results[0].Subject, "changed:", results[0].Changed)
}
