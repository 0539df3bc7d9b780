package cli_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/mailed"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const trueReceipt, itsTrust = "../audit/receipt/testdata/service.receipt", "../audit/receipt/testdata/trust.json"

func TestMailedFilesWork(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const frozen = "../../integration/testdata/frozen/alliance-1/"
	const workspace = "city: nl-kanaalstad\nlanguage: en\ncountry: NL\naccountable: City of Kanaalstad\ncontact: open@kanaalstad.example\n"
	const declaration = "deployment: air\nname: Air 𠮷\nsummary: |\n  Every 10\u00a0km.\ntype: sensor_network\nsector: city_management\n" +
		"status: in_use\nstarts_on: 2020-01\nspace: public_space\nsenses_people: no\nimpact: low\npurpose: safety_security\npurpose_text: Planning\n"
	r, err := receipt.Parse(read(t, trueReceipt))
	must(t, err)
	bare, err := r.Proof.Format()
	must(t, err)
	for how := range mailed.Forms(nil) {
		t.Run(how, func(t *testing.T) {
			dir := t.TempDir()
			save := func(name string, content []byte) string { return write(t, dir, name, mailed.Forms(content)[how]) }
			trust := save("trust.json", read(t, itsTrust))
			run(t, "verify", save("a.receipt", read(t, trueReceipt)), "--trust", trust).exit(t, 0, "TRUE")
			run(t, "verify", save("proof", bare), "--entry", save("entry", r.Statement), "--body", save("body", r.Body), "--trust", trust).exit(t, 0, "TRUE")
			root, last := save("root.json", read(t, frozen+"root.2.json")), read(t, frozen+"last.receipt")
			run(t, "verify", save("b.receipt", last), "--root", root).exit(t, 0, "TRUE")
			run(t, "verify", save("c.receipt", bytes.Replace(last, []byte("Report"), []byte("Raport"), 1)), "--root", root).exit(t, 1, "FALSE")

			ws := save("cityproof.yaml", []byte(workspace))
			run(t, "validate", save("a.yaml", []byte(declaration)), "--workspace", ws).exit(t, 0)
			pasted := strings.Replace(declaration, "status: ", "status:\u00a0", 1)
			run(t, "validate", save("b.yaml", []byte(pasted)), "--workspace", ws).exit(t, 2, "no-break space")
			_, err := config.Load(save("node.yaml", []byte("members:\n  - city: nl-kanaalstad\n    url: https://kanaalstad.example\n")))
			must(t, err)
		})
	}
}

func TestMailedFilesReachTheRegistryInTheirOneEncoding(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	mail := func(file string) string {
		return write(t, w.dir, filepath.Base(file), mailed.Forms(read(t, file))["powershell"])
	}
	request := w.in("officer-3.json")
	w.do("key", "request", "--label", "officer-3", "--city", "nl-kanaalstad", "--plain", "--out", request).exit(t, 0)
	for _, officer := range []string{"officer-1", "officer-2"} {
		key := mail(w.key("nl-kanaalstad "+officer, signingkey.Publisher))
		w.ask("y\n", "alliance", "sign", mail(request), "--key", key).exit(t, 0, "Signed")
		_, err := act.Parse(read(t, request))
		must(t, err)
	}
	w.do("alliance", "submit", mail(request)).exit(t, 0, "The registry has it")

	city := w.Cities["nl-kanaalstad"]
	keys, err := w.Roster.Member(city.ID).LogVerifiers()
	must(t, err)
	head := func(name string) evidence.Head {
		return evidence.Head{Note: city.Note(t, 9, proof.LeafHash([]byte(name)), alliancetest.FoundedAt), Key: keys[0]}
	}
	fork, err := evidence.NewE1(head("one"), head("another"))
	must(t, err)
	file := mail(write(t, w.dir, "fork.evidence", fork.Format()))
	w.do("evidence", "verify", file).exit(t, 0, "PROVEN")
	w.do("alliance", "submit", file).exit(t, 0, "The registry has it")
}

func TestLargeFileIsRefusedByItsSize(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	large := func(name, begins string) string {
		file := write(t, dir, name, []byte(begins))
		must(t, os.Truncate(file, 1<<30))
		return file
	}
	file := large("large.yaml", "a: b\n")
	large("large.sql", "--")
	for _, c := range []struct {
		code int
		args []string
	}{
		{1, []string{"verify", large("large.receipt", `{"statement":`), "--trust", itsTrust}},
		{2, []string{"verify", large("large.html", "<!doctype html>"), "--trust", itsTrust}},
		{2, []string{"verify", file, "--trust", itsTrust}},
		{2, []string{"verify", trueReceipt, "--trust", file}},
		{1, []string{"verify", trueReceipt, "--root", file}},
		{1, []string{"evidence", "verify", file}},
		{1, []string{"complaint", "check", file}},
		{1, []string{"alliance", "submit", file}},
		{1, []string{"alliance", "sign", file, "--key", file}},
		{1, []string{"rules", "check", dir}},
		{2, []string{"validate", file}},
		{2, []string{"validate", file, "--workspace", file}},
		{2, []string{"fmt", file}},
		{2, []string{"keygen", file, "--public"}},
		{2, []string{"keygen", filepath.Join(dir, "new.key"), "--passphrase-file", file}},
	} {
		t.Run(c.args[0], func(t *testing.T) { run(t, c.args...).exit(t, c.code, "1073741824", "limit") })
	}
}

// A status of 429 or 5xx would tell the sender to try the same request again.
func TestRequestThatIsTooLargeIsTheSendersFault(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	town := startTown(t)
	for _, size := range []int{300 << 10, 400 << 10, 600 << 10} {
		submission := fmt.Sprintf(`{"envelope":"e30=","body":%q}`, base64.StdEncoding.EncodeToString(make([]byte, size)))
		for path, body := range map[string]string{
			"/api/v1/declarations":       submission,
			"/api/v1/declarations:batch": `{"submission":` + submission + `}`,
			"/api/v1/complaints":         submission,
			"/api/v1/tray":               submission,
			"/witness/add-checkpoint":    submission,
		} {
			req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, town.url+path, strings.NewReader(body))
			must(t, err)
			resp, err := http.DefaultClient.Do(req)
			must(t, err)
			said, _ := io.ReadAll(resp.Body)
			must(t, resp.Body.Close())
			if resp.StatusCode/100 != 4 || resp.StatusCode == http.StatusTooManyRequests {
				t.Errorf("POST %s with %d bytes: %s: %s", path, size, resp.Status, said)
			}
		}
	}
}
