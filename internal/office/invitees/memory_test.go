package invitees_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/cityproof/cityproof/internal/answers/contact"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office/invitees"
)

func TestRecallGivesTheLastAddressAndLanguageOfEachCity(t *testing.T) {
	mails := [][]string{nil, {"a@dorp.example"}, {"+desk@dorp.example", "b@duin.example"}}
	for seed := range uint64(8) {
		r, dir, want := rand.New(rand.NewPCG(seed, 0)), t.TempDir(), map[string]contact.Invitation{}
		for range 8 {
			req := client.InviteRequest{City: fmt.Sprint("nl-", r.IntN(3)), Remind: mails[r.IntN(3)], Language: []string{"", "nl", "ko"}[r.IntN(3)], Replace: r.IntN(2) == 0}
			i := want[req.City]
			if !req.Replace || req.Remind != nil {
				i.Mail = req.Remind
			}
			if !req.Replace || req.Language != "" {
				i.Language = req.Language
			}
			want[req.City] = i
			if err := invitees.Remember(dir, req); err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
			got, err := invitees.Recall(dir)
			if diff := cmp.Diff(want[req.City], got[req.City], cmpopts.EquateEmpty()); err != nil || diff != "" {
				t.Fatalf("seed %d, after %+v: %v\n%s", seed, req, err, diff)
			}
		}
	}
}

func TestRecallReadsTheFilesAsTheSecretariatLeavesThem(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(invitees.LinksFile, invitees.LinkHeads+"nl-dorp,Dorp,typo@dorp.example,http://x/#1,2027-01-01\nnl-duin,Duin,a@duin.example,http://x/#2,2027-01-01\n")
	write(invitees.MemoryFile, "id;mail;language\r\nnl-dorp;clerk@dorp.example;NL\r\nnl-veen;;fr\r\n")
	want := map[string]contact.Invitation{
		"nl-dorp": {Mail: []string{"clerk@dorp.example"}, Language: "nl"}, "nl-duin": {Mail: []string{"a@duin.example"}}, "nl-veen": {Language: "fr"},
	}
	got, err := invitees.Recall(dir)
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); err != nil || diff != "" {
		t.Errorf("Recall: %v\n%s", err, diff)
	}
	for _, text := range []string{"town,to\nDorp,secret@dorp.example\n", "id,mail\nnl-dorp,secret at dorp\n", "id,mail,language\nnl-dorp,secret@dorp.example,Dutch\n"} {
		write(invitees.MemoryFile, text)
		if _, err := invitees.Recall(dir); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("Recall of %q = %v, want an error without the address", text, err)
		}
	}
}
