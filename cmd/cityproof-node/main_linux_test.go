package main

import (
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/console"
)

func TestMain(m *testing.M) { console.Main(m, main) }

func TestInterruptedFoundingWritesNothing(t *testing.T) {
	console.Interrupt(t, nil, "pilot --dir pilot --name Trial --url https://pilot.example --http 127.0.0.1:0 --backup none",
		console.Step{Question: "Choose a passphrase", Answer: "three good words"},
		console.Step{Question: "Again: ", Answer: "three good words"})
}
