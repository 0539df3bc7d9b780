package desk_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// assessedCameras has dep/1 with asm/1, and dep/2 and dep/3, which share asm/2. Each names the other.
func assessedCameras() string {
	const imported = "provenance: imported_by_city\nsource_id: "
	system := func(name, assessment string) string {
		return "deployment: " + name + "\nname: Cameras at the " + name + "\ntype: camera_system\nassessments: [" + assessment + "]\n" + imported + name + "\n"
	}
	assessment := func(name, covers string) string {
		return "assessment: " + name + "\nkind: DPIA\ncovers: [" + covers + "]\n" + imported + name + "\n"
	}
	return strings.Join([]string{
		system("gate", "own"), system("quay", "shared"), system("mill", "shared"), assessment("own", "gate"), assessment("shared", "quay, mill"),
	}, "---\n")
}

func TestASystemIsWithdrawnWithItsAssessment(t *testing.T) {
	testenv.Variant(t)
	byCommand := func(o *workplace, args ...string) {
		r := o.ask(append(args, "--key", o.key, "--yes", "--workspace", filepath.Join(o.dir, "cityproof.yaml"))...)
		if r.exit(o.t, 0, "asm/"); strings.Contains(r.out, "WEAKENS") {
			o.t.Errorf("%q weakens:\n%s", args, r.out)
		}
	}
	for name, withdraw := range map[string]func(o *workplace, subject string){
		"by the command": func(o *workplace, subject string) { byCommand(o, "withdraw", subject, "--reason", "Taken down.") },
		"by a file": func(o *workplace, subject string) {
			byCommand(o, "withdraw", write(o.t, o.t.TempDir(), "gone.yaml", []byte("withdraw: "+subject+"\nreason: Taken down.\n")))
		},
		"at the desk": func(o *workplace, subject string) {
			o.visit("change/"+subject).press("Withdraw").fill("What is your reason?", "Taken down.").press("Check what").lacks("You weaken").sign()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir()) // The command leaves its receipts where it runs.
			o := erasureTown(t, assessedCameras())
			want := func(subject, operation, covers string) {
				t.Helper()
				rec, err := o.Client.Newest(t.Context(), subject, "")
				must(t, err)
				got := strings.Join(rec.Body.GetAssessment().GetCovers(), " ")
				if !strings.EqualFold(string(rec.Statement.Operation), operation) || got != covers {
					t.Errorf("%s ends with %s and covers %q, want %s and %q", subject, rec.Statement.Operation, got, operation, covers)
				}
			}

			withdraw(o, "dep/1")
			want("asm/1", "withdraw", "dep/1")
			want("asm/2", "publish", "dep/2 dep/3")
			withdraw(o, "dep/2")
			want("asm/2", "amend", "dep/3")
			withdraw(o, "dep/3")
			want("asm/2", "withdraw", "dep/3")

			byCommand(o, "reinstate", write(t, t.TempDir(), "back.yaml", []byte("reinstate: dep/1\nreason: Put up again.\nprovenance: imported_by_city\n")))
			want("asm/1", "reinstate", "dep/1")
		})
	}
}

func TestAnAssessmentThatStandsFirstInItsFileGoesAfterItsSystem(t *testing.T) {
	testenv.Variant(t)
	o := erasureTown(t, assessedCameras())
	file := write(t, o.dir, "gone.yaml", []byte("withdraw: asm/1\nreason: Taken down.\n---\nwithdraw: dep/1\nreason: Taken down.\n"))
	r := o.ask("publish", file, "--key", o.key, "--yes")
	if r.exit(t, 0, "withdraws its assessment"); strings.Contains(r.out, "WEAKENS") {
		t.Errorf("it weakens:\n%s", r.out)
	}
}
