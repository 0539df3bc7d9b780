package office_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestSendSavesReceiptsThatVerify(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	var last office.Progress
	plan := c.plan(c.write("a.yaml", pledge("a")+"---\n"+pledge("b")))
	got, err := c.Send(t.Context(), plan, func(step office.Progress) { last = step })
	must(t, err)
	want := office.Receipts{Files: []string{c.path("a.receipt"), c.path("a.b.receipt")}, First: 0, Last: 1}
	commitment := func(n uint32) declaration.Subject {
		return declaration.Subject{Kind: declaration.Commitment, Number: n}
	}
	want.Places = []office.Place{{Subject: commitment(1), Index: 0}, {Subject: commitment(2), Index: 1}}
	if !reflect.DeepEqual(got, want) || last.Done != 2 || last.Total != 2 || c.has("a.pending") {
		t.Fatalf("Send() = %+v after %+v, want %+v and no pending file", got, last, want)
	}
	file, err := os.ReadFile(c.town.Trust)
	must(t, err)
	trust, err := receipt.ParseTrust(file)
	must(t, err)
	for _, name := range got.Files {
		r, err := receipt.Parse(c.read(filepath.Base(name)))
		must(t, err)
		_, err = receipt.Verify(r, trust)
		must(t, err)
	}
}

func TestPlanWithAProblemIsNotSigned(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	plan := c.plan(c.write("good.yaml", pledge("a")), c.write("bad.yaml", strings.Replace(pledge("b"), "text: We keep b.\n", "", 1)))
	_, err := c.send(plan)
	if e, ok := errors.AsType[*office.RulesError](err); !ok || e.File != c.path("bad.yaml") || e.Problems[0].Draft.Nickname() != "b" {
		t.Errorf("Send() = %#v, want the problem of b", err)
	}
	c.wantSize(0)
}

// The node checks a single batch. Of several, none is sent if it would refuse one.
func TestRefusalNamesItsDraftAndPublishesNothing(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.BatchSize = 3
	for _, good := range []int{2, 7} {
		var text strings.Builder
		for i := range good {
			text.WriteString(pledge(fmt.Sprint("p", i)) + "---\n")
		}
		_, err := c.send(c.plan(c.write("a.yaml", text.String()+pledge("bad")+"scope: [dep/9]\n")))
		wantBreach(t, err, "bad")
		_, err = c.send(c.plan(c.write("a.yaml", pledge("a")), c.write("b.yaml", text.String()+pledge("bad")+"scope: [dep/9]\n")))
		wantBreach(t, err, "bad")
		c.wantSize(0)
	}
}

func wantBreach(t *testing.T, err error, nickname string) {
	t.Helper()
	e, ok := errors.AsType[*office.RulesError](err)
	if !ok || len(e.Problems) != 1 || e.Problems[0].Rule != "V-16" || e.Problems[0].Draft.Nickname() != nickname {
		t.Fatalf("Send() = %v, want a breach of V-16 by %s", err, nickname)
	}
}

// interrupt sends a file whose receipt can't be written, so that its pending file stays.
func (c *clerk) interrupt(name, text string) {
	c.t.Helper()
	must(c.t, os.Mkdir(c.path(name+".receipt"), 0o700))
	if got, err := c.send(c.plan(c.write(name+".yaml", text))); err == nil || len(got.Files) > 0 {
		c.t.Fatalf("Send() = %+v, %v, want an error and no receipt", got, err)
	}
	must(c.t, os.Remove(c.path(name+".receipt")))
}

func TestSecondRunSendsTheSameBytes(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.interrupt("a", pledge("a"))
	form := regexp.MustCompile(`^{"version":1,"node":"[^"]+","source_sha256":"\w{64}","records":\[{"name":"a","envelope":"[^"]+","body":"[^"]+"}\],"done":0}$`)
	if !form.Match(c.read("a.pending")) {
		t.Errorf("the pending file has another form than releases wrote: %s", c.read("a.pending"))
	}
	_, err := c.prepare(c.write("a.yaml", pledge("other")))
	wantFault(t, err, office.Misuse, "has changed since")

	plan := c.plan(c.write("a.yaml", pledge("a")+"# A comment.\n"))
	if part := plan.Parts[0]; part.Resent() != 1 || !part.Edited() || len(part.Unsigned) > 0 {
		t.Errorf("it sends %d again and signs %d; edited: %t", part.Resent(), len(part.Unsigned), part.Edited())
	}
	_, err = c.send(plan)
	must(t, err)
	c.wantSize(1)
}

func TestUnseenDraftIsNeverSigned(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.interrupt("a", pledge("a"))
	source, err := office.Signed(c.path("a.yaml"), []byte(pledge("a")+"---\n"+pledge("planted")), c.Workspace)
	must(t, err)
	_, err = c.Prepare(t.Context(), source)
	wantFault(t, err, office.Refusal, "only a part")
}

func TestDamagedPendingFileIsRefused(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	for _, text := range []string{
		"", `{"version":2}`, `{"version":1,"done":1}`, `{"version":1,"done":-1}`, `{"version":1,"records":[{"name":"../out"}]}`,
	} {
		c.write("a.pending", text)
		_, err := c.prepare(c.write("a.yaml", pledge("a")))
		wantFault(t, err, office.Misuse, "can't be read")
	}
}

func TestColleagueWhoIsQuicker(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("cameras.yaml", towntest.Cameras())
	fresh, change := c.plan(c.write("a.yaml", pledge("mine"))), c.plan(c.write("keep.yaml", keep(5)))
	c.publish("theirs.yaml", pledge("theirs")+"---\n"+keep(1))

	_, err := c.send(fresh)
	must(t, err)
	if got := subjects(fresh.Parts[0].Unsigned); got != "com/2" {
		t.Errorf("the new record is %s, want the next free number", got)
	}
	_, err = c.send(change) // It was shown as 5 days instead of 7, and would be 5 instead of 1.
	wantFault(t, err, office.Refusal, "use/1 was changed meanwhile")
}

func TestWithheldValueIsSavedAndNotSent(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	text := strings.Replace(towntest.Cameras(), "---\n", "units: 73311\nwithheld: {field_path: deployment.units, reason: security}\n---\n", 1)
	var secrets []office.Secret
	_, err := c.Send(t.Context(), c.plan(c.write("a.yaml", text)), func(step office.Progress) { secrets = append(secrets, step.Secrets...) })
	must(t, err)
	if len(secrets) != 1 || secrets[0].Of.String() != "dep/1" || !c.has(filepath.Base(secrets[0].File)) {
		t.Fatalf("it names the secrets %v", secrets)
	}
	rec, err := c.Node.Newest(t.Context(), "dep/1", "")
	must(t, err)
	if rec.Body.GetDeployment().GetUnits() != 0 {
		t.Errorf("the log has the value: %s", rec.Raw)
	}

	for _, secret := range []string{
		string(c.read(filepath.Base(secrets[0].File))), string(towntest.KeyFile(towntest.Officer())), text, "-----BEGIN AGE ENCRYPTED FILE-----\n",
	} {
		c.write("plan.txt", secret)
		_, err := c.send(c.plan(c.write("b.yaml", pledge("b")+"attachments: [{file: plan.txt, title: Plan}]\n")))
		wantFault(t, err, office.Refusal, "plan.txt would be published")
	}
	c.write("plan.txt", "Nothing was withheld from the council.\n")
	c.publish("b.yaml", string(c.read("b.yaml")))
}
