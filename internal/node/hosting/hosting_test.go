package hosting_test

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// dorp returns the options with which nl-regio hosts nl-dorp. The host's node has followed its
// root.json to version 2.
func dorp(t *testing.T) hosting.Options {
	var witnesses []*alliancetest.City
	for _, id := range []string{"jp-minato", "kr-busan", "nl-regio", "xx-secretariat"} {
		witnesses = append(witnesses, alliancetest.NewCity(t, id))
	}
	first := alliancetest.SignRoot(t, nil, alliancetest.Draft(t, witnesses...), "root 1", "root 2", "root 3")
	second := alliancetest.SignRoot(t, first, alliancetest.NextDraft(first), "root 1", "root 2", "root 3")
	dir := t.TempDir()
	must(t, os.MkdirAll(filepath.Join(dir, "state", "root"), 0o700))
	for file, v := range map[string]*root.Root{"root.json": first, "state/root/2.json": second} {
		b, err := v.Format()
		must(t, err)
		must(t, os.WriteFile(filepath.Join(dir, file), b, 0o600))
	}
	cfg, err := config.Parse([]byte("members:\n  - {city: nl-regio, url: 'https://regio.example', root: root.json}\n"+
		"http: {listen: '127.0.0.1:14100'}\ngrpc: {listen: '127.0.0.1:14100'}\n"), dir)
	must(t, err)
	return hosting.Options{Host: cfg, City: "nl-dorp", URL: "https://log.dorp.example", Under: t.TempDir(), Now: alliancetest.FoundedAt}
}

func take(t *testing.T, o hosting.Options) *hosting.City {
	t.Helper()
	c, err := hosting.Take(o)
	must(t, err)
	return c
}

func TestHostedNodeIsMadeFromTheHostsOwn(t *testing.T) {
	o := dorp(t)
	var user, home string
	o.AddUser = func(name, dir string) error { user, home = name, dir; return nil }
	c := take(t, o)
	must(t, admin.Check(c.Config))
	m := c.Config.Members[0]
	v, err := folder.ReadRoot(m.Root)
	must(t, err)
	got := fmt.Sprint(v.Version, " ", m.HostedBy, " ", c.Config.GRPC.Public, " ", c.Config.GRPC.Gossip, " ", c.DNS())
	if want := fmt.Sprintf("2 nl-regio log.dorp.example:443 log.dorp.example:%d log.dorp.example. IN CNAME regio.example.", c.GRPCPort()); got != want {
		t.Errorf("the node has %q, want %q", got, want)
	}
	// deploy/release.sh makes the hosted cities' unit by putting -NAME after these words.
	unit, err := os.ReadFile(filepath.Join(testenv.Root(t), "deploy", "cityproof-node.service"))
	must(t, err)
	packaged := strings.NewReplacer(o.Under, "/var/lib", "-"+c.Name, "")
	for _, line := range []string{"\nUser=" + user, "\nStateDirectory=" + filepath.Base(home), "--config " + c.File} {
		if line = packaged.Replace(line); !strings.Contains(string(unit), line+"\n") {
			t.Errorf("the packaged unit lacks %q", line)
		}
	}

	o.City, o.URL = "nl-gehucht", "https://log.gehucht.example"
	next := take(t, o)
	seen := map[string]bool{}
	for _, address := range []string{o.Host.HTTP.Listen, c.Config.HTTP.Listen, c.Config.GRPC.Listen, next.Config.HTTP.Listen, next.Config.GRPC.Listen} {
		_, port, _ := net.SplitHostPort(address)
		if seen[port] {
			t.Errorf("the port %s is given twice", port)
		}
		seen[port] = true
	}
}

func TestCitiesShareAHostNameBelowPaths(t *testing.T) {
	o := dorp(t)
	for _, id := range []string{"nl-dorp", "nl-dorp-aan-zee"} {
		o.City, o.URL = id, "https://regio.example/"+id+"/"
		c := take(t, o)
		if c.Invitation.URL+"/" != o.URL || c.DNS() != "" || c.Config.GRPC.Public != c.Config.GRPC.Gossip {
			t.Errorf("%s is at %s, with the record %q and gRPC %+v", id, c.Invitation.URL, c.DNS(), c.Config.GRPC)
		}
		if !strings.Contains(c.Caddy(), "/"+id+"/* "+c.Config.HTTP.Listen) || !strings.Contains(c.Nginx(), " /"+id+"/ {") {
			t.Errorf("the proxies do not pass on /%s:\n%s%s", id, c.Caddy(), c.Nginx())
		}
	}
}

func TestRepeatingChangesOnlyWhatIsAskedFor(t *testing.T) {
	o := dorp(t)
	o.Name = "dorp"
	first := take(t, o)
	o.Name, o.URL, o.Now = "", "", o.Now.Add(time.Hour)
	if again := take(t, o); again.IsNew || again.Invitation != first.Invitation || again.Nginx() != first.Nginx() {
		t.Errorf("a second call gives %+v, want %+v", again, first)
	}
	for days, want := range map[int]client.InvitationState{29: client.InvitationOpen, 30: client.InvitationExpired} {
		if got := first.Invitation.State("", o.Now.AddDate(0, 0, days)); got != want {
			t.Errorf("after %d days the invitation is %s, want %s", days, got, want)
		}
	}
	o.NewInvitation = true
	if renewed := take(t, o); renewed.Invitation.Code == first.Invitation.Code || renewed.File != first.File {
		t.Errorf("a new invitation gives %+v", renewed)
	}
}

func TestRefusalsNameAWayOutAndLeaveNothing(t *testing.T) {
	base := dorp(t)
	first := take(t, base)
	must(t, os.Mkdir(filepath.Join(base.Under, "cityproof-other"), 0o700))
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer busy.Close()
	lone, err := config.Parse([]byte("members: [{city: nl-regio, url: 'https://regio.example'}]"), t.TempDir())
	must(t, err)
	fails := func(string, string) error { return errors.New("it exists") }
	for _, c := range []struct {
		what, hint string
		change     func(*hosting.Options)
	}{
		{"taken by the node of nl-dorp", "--grpc-port", func(o *hosting.Options) { o.GRPCPort = first.GRPCPort() }},
		{"is taken: listen", "--http-port", func(o *hosting.Options) { o.HTTPPort = busy.Addr().(*net.TCPAddr).Port }},
		{"not between", "--http-port", func(o *hosting.Options) { o.HTTPPort = 70000 }},
		{"log.dorp.example is taken", "own domain", func(o *hosting.Options) { o.URL = base.URL }},
		{"regio.example is taken", "own domain", func(o *hosting.Options) { o.URL = "https://regio.example" }},
		{"nl-dorp is taken", "--name", func(o *hosting.Options) { o.Name = "nl-dorp" }},
		{"other is taken", "--name", func(o *hosting.Options) { o.Name = "other" }},
		{"can't name a user", "--name", func(o *hosting.Options) { o.Name = "../up" }},
		{"too long", "--name", func(o *hosting.Options) { o.City, o.AddUser = "nl-een-dorp-met-een-lange-naam", fails }},
		{"it exists", "--name", func(o *hosting.Options) { o.AddUser = fails }},
		{"hosted at https://log.dorp.example already", "for ever", func(o *hosting.Options) { o.City = "nl-dorp" }},
		{"nl-regio is taken", "another id", func(o *hosting.Options) { o.City = "nl-regio" }},
		{"taken by a witness", "another id", func(o *hosting.Options) { o.City = "kr-busan" }},
		{"not a member id", "agree", func(o *hosting.Options) { o.City = "Gehucht" }},
		{"not hosted", "--url", func(o *hosting.Options) { o.URL = "" }},
		{"regio.example/log is taken", "https://regio.example/nl-gehucht", func(o *hosting.Options) { o.URL = "https://regio.example/log" }},
		{"url:", "--url", func(o *hosting.Options) { o.URL += "/a;b" }},
		{"no", "way", func(o *hosting.Options) {
			o.Approve = func(config.Member, *url.URL) error { return &hosting.Error{What: "no", Hint: "way"} }
		}},
		{"not https", "--url", func(o *hosting.Options) { o.URL = "http://log.gehucht.example" }},
		{"url:", "--url", func(o *hosting.Options) { o.URL = "https://a;b.example" }},
		{"in no alliance", "join", func(o *hosting.Options) { o.Host = lone }},
		{"hosted itself", "nl-regio", func(o *hosting.Options) { o.Host = first.Config }},
	} {
		o := base
		o.City, o.URL = "nl-gehucht", "https://log.gehucht.example"
		c.change(&o)
		_, err := hosting.Take(o)
		if refusal, ok := errors.AsType[*hosting.Error](err); !ok || !strings.Contains(refusal.What, c.what) || !strings.Contains(refusal.Hint, c.hint) {
			t.Errorf("Take = %#v, want %q with the hint %q", err, c.what, c.hint)
		}
		if left, _ := os.ReadDir(base.Under); len(left) != 2 {
			t.Fatalf("the refusal %q leaves %v", c.what, left)
		}
	}
}
