package verify_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"testing"

	"github.com/cityproof/cityproof/verify"
)

const frozen = "../integration/testdata/frozen/"

func read(file string) []byte {
	b, err := os.ReadFile(file)
	if err != nil {
		panic(err)
	}
	return b
}

func Example() {
	v, err := verify.ForAlliance(read(frozen + "alliance-1/root.2.json"))
	if err != nil {
		panic(err)
	}
	switch d, err := v.Verify(read(frozen + "alliance-1/last.receipt")); {
	case errors.Is(err, verify.ErrFalse):
		fmt.Println("forged or damaged:", err)
	case err != nil:
		fmt.Println("could not tell:", err)
	default:
		fmt.Println(d.City, d.Operation, d.Subject)
	}
	// Output: nl-kanaalstad PUBLISH not/4
}

func TestSharedCases(t *testing.T) {
	var cases []struct {
		Name, Root, Trust, Receipt, Want string
		Replace                          []string
	}
	if err := json.Unmarshal(read("testdata/cases.json"), &cases); err != nil || len(cases) == 0 {
		t.Fatalf("%d cases, %v", len(cases), err)
	}
	for _, c := range cases {
		open := verify.ForAlliance
		if c.Trust != "" {
			open = verify.ForLog
		}
		v, err := open(read(frozen + cmp.Or(c.Root, c.Trust)))
		if err != nil {
			t.Fatal(err)
		}
		file := read(frozen + c.Receipt)
		if c.Replace != nil {
			file = bytes.Replace(file, []byte(c.Replace[0]), []byte(c.Replace[1]), 1)
		}
		got := "untold"
		d, err := v.Verify(file)
		if errors.Is(err, verify.ErrFalse) {
			got = "false"
		} else if err == nil {
			got = d.City + " " + d.Subject
		}
		if got != c.Want {
			t.Errorf("%s: %s (%v), want %s", c.Name, got, err, c.Want)
		}
	}
}

func TestOnlyForPilotTakesAPilot(t *testing.T) {
	root, receipt := read("testdata/pilot-root.json"), read("testdata/pilot.receipt")
	if _, err := verify.ForAlliance(root); !errors.Is(err, verify.ErrPilot) {
		t.Errorf("ForAlliance(a pilot) = %v, want ErrPilot", err)
	}
	if _, err := verify.ForPilot(read(frozen + "alliance-1/root.2.json")); err == nil {
		t.Error("ForPilot takes an alliance")
	}
	v, err := verify.ForPilot(root)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := v.Verify(receipt); err != nil {
		t.Error(err)
	}
	if _, err := v.Verify(bytes.Replace(receipt, []byte(`"language":"`), []byte(`"language":"x`), 1)); !errors.Is(err, verify.ErrFalse) {
		t.Errorf("Verify(a changed body) = %v, want ErrFalse", err)
	}
}
