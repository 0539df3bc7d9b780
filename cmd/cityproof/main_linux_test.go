package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/console"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestMain(m *testing.M) { console.Main(m, main) }

func step(question, answer string) console.Step {
	return console.Step{Question: question, Answer: answer}
}

func TestInterruptEndsPassphraseAndItsRepetition(t *testing.T) {
	console.Interrupt(t, nil, "keygen new.key", step("Choose a passphrase", "three good words"), step("Again: ", "three good words"))
}

func TestInterruptEndsCodeOfSheet(t *testing.T) {
	console.Interrupt(t, nil, "key from-sheet new.key", step("It is not shown.", "ABCD"))
}

func TestInterruptEndsConfirmation(t *testing.T) {
	console.Interrupt(t, nil, "complaint erase "+strings.Repeat("a", 64), step("for good? [y/N] ", "y"))
}

func TestInterruptEndsObserversQuestions(t *testing.T) {
	console.Interrupt(t, map[string]string{"list.csv": "Name\nBins\n"}, "observe add table list.csv",
		step("name: ", "Watchers"), step("objections: ", "post@watchers.example"))
}

func TestInterruptedImportSavesNoAnswer(t *testing.T) {
	testenv.Variant(t)
	const workspace = "city: it-testford\nlanguage: en\ncountry: IT\naccountable: Testford\n"
	for name, tc := range map[string]struct {
		flags, table string
		steps        []console.Step
	}{
		"readings": {"--as cams", "Location,Status,X,Y\nGate,A,1514883,5034090\nPark,R,1514983,5034190\n", []console.Step{
			step("answer in a file: ", "in_use"), step("answer in a file: ", "retired"),
		}},
		"rows and columns": {"", "Name,Van,Jegyzet\nBins,I,Plans rounds.\nGate,I,Uses face recognition.\nSiren,N,Wails.\n", []console.Step{
			step("leave it open: ", "3"), step("later. [y/n] ", "y"), step("later. [y/n] ", "y"), step("later. [y/n] ", "1"),
			step("decide later: ", "1"), step("go on as shown: ", "2"),
		}},
		"no known head": {"", "Qwx,Zzt\nBins,1\nGate,2\n", []console.Step{step("Enter for 1: ", "1"), step("meanings in a file: ", "1")}},
		"data uses": {"", "Processing activity,Purpose,Personal data\nDoors,Opens by face recognition.,Yes\n", []console.Step{
			step("later. [y/n] ", "y"), step("later. [y/n] ", "y"), step("later. [y/n] ", "y"), step("[y/n] ", "y"),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			console.Interrupt(t, map[string]string{"cityproof.yaml": workspace, "list.csv": tc.table}, "import table list.csv "+tc.flags, tc.steps...)
		})
	}
}

func TestPassphraseIsHiddenAndLeavesTheNextLine(t *testing.T) {
	testenv.Variant(t)
	const passphrase = "three good words"
	dir := t.TempDir()
	p := console.Start(t, dir, "keygen", "new.key")
	p.Await("Choose a passphrase")
	p.Type(passphrase + "x\b\n")
	shown := p.Await("Again: ")
	p.Type(passphrase + "\nnext")
	shown += p.Await("Its public key")
	if strings.Contains(shown, passphrase) {
		t.Errorf("the terminal has shown the passphrase:\n%s", shown)
	}
	if code := p.ExitCode(); code != 0 || !p.Echoes() {
		t.Errorf("exit code %d, echo %v, want 0 and true", code, p.Echoes())
	}
	if line := p.NextLine(); line != "next" {
		t.Errorf("the shell gets %q, want %q", line, "next")
	}
	_, err := signingkey.ReadFile(filepath.Join(dir, "new.key"), func(string) (string, error) { return passphrase, nil })
	if err != nil {
		t.Error(err)
	}
}
