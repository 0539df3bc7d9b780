package integration_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// ceremony runs the commands of several people on one machine, and counts them.
type ceremony struct {
	t        *testing.T
	dir      string
	commands int
}

func (c *ceremony) command(who, program string, args ...string) *exec.Cmd {
	c.commands++
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = c.dir, append(os.Environ(), "XDG_CONFIG_HOME="+filepath.Join(c.dir, who), "XDG_CACHE_HOME="+filepath.Join(c.dir, who),
		"XDG_STATE_HOME="+filepath.Join(c.dir, who))
	return cmd
}

func (c *ceremony) types(who string, args ...string) string {
	c.t.Helper()
	out, err := c.command(who, cityproof, args...).CombinedOutput()
	if err != nil {
		c.t.Fatalf("%s: cityproof %s: %v\n%s", who, strings.Join(args, " "), err, out)
	}
	return string(out)
}

func (c *ceremony) awaits(url string, status int) {
	c.t.Helper()
	until(c.t, url+" answers", func() bool {
		answer, err := http.DefaultClient.Get(url)
		return err == nil && answer.Body.Close() == nil && answer.StatusCode == status
	})
}

// asks starts a city's node, and has its officer ask to join. join is empty for the secretariat.
func (c *ceremony) asks(id, join string, flags ...string) (url, number string, stop func()) {
	c.t.Helper()
	ports := freePorts(c.t, 2)
	url = "http://" + ports[0]
	args := []string{"init", "--city", id, "--url", url, "--grpc", ports[1], "--dir", id, "--yes", "--join", join}
	if join == "" {
		args = append(args[:len(args)-1], url, "--registry")
	}
	out, err := os.Create(filepath.Join(c.dir, id+".out"))
	noError(c.t, err)
	node := c.command("operator", cityproofNode, args...)
	node.Stdout, node.Stderr = out, out
	noError(c.t, node.Start())
	stop = func() { _, _, _ = node.Process.Kill(), node.Wait(), out.Close() }
	c.t.Cleanup(stop)
	c.awaits(url+"/healthz", http.StatusOK)
	invitation := regexp.MustCompile(`http\S+#\w+`).FindString(string(read(c.t, out.Name())))
	said := c.types("officer of "+id, append([]string{"join-request", invitation, "--name", id, "--plain"}, flags...)...)
	return url, unwrap(regexp.MustCompile(`(\d{5}\s+){6}`).FindString(said)), stop
}

// Four cities found an alliance, a fifth joins, changes a key and leaves. No file goes from one city to another.
func TestJoiningByNumbers(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := &ceremony{t: t, dir: t.TempDir()}
	secretariat, number, _ := c.asks("xx-secretariat", "")
	urls, numbers := []string{secretariat}, []string{number}
	for _, id := range []string{"nl-kanaalstad", "jp-minato", "kr-busan"} {
		url, founder, _ := c.asks(id, secretariat)
		urls, numbers = append(urls, url), append(numbers, founder)
	}
	const root = "xx-secretariat/root.json"
	c.types("secretary", append([]string{"alliance", "init", "--config", "xx-secretariat/node.yaml", "--name", "Harbour", "--make-keys", "keys", "--out", root}, numbers...)...)
	for _, holder := range []string{"root-1", "root-2", "root-3"} {
		c.types(holder, "alliance", "sign", root, "--key", "keys/"+holder+".key")
	}
	for _, url := range urls {
		c.awaits(url+"/root.json", http.StatusOK)
	}
	admit := func(numbers ...string) {
		t.Helper()
		args := append([]string{"alliance", "admit", "--root", root}, numbers...)
		contains(t, c.types("secretary", append(args, "--key", "keys/secretariat-1.key")...), "It has no effect yet")
		contains(t, c.types("secretary 2", append(args, "--key", "keys/secretariat-2.key")...), "Done, as entry")
	}
	admit(numbers...)
	if t.Logf("founding took %d commands", c.commands); c.commands > 15 {
		t.Errorf("founding took %d commands, want at most 15", c.commands)
	}

	const id, officer = "no-skarhaven", "officer of no-skarhaven"
	for want, flags := range map[string][]string{"needs a terminal": nil, "another fingerprint": {"--fingerprint", strings.Repeat("0", 64)}} {
		out, _ := c.command("operator", cityproofNode, append([]string{"init", "--city", id, "--url", "http://localhost:1", "--dir", id, "--join", secretariat}, flags...)...).CombinedOutput()
		contains(t, string(out), want) // The secretariat's word is not enough.
	}
	url, number, stop := c.asks(id, secretariat, "--yes")
	admit(number)
	noError(t, os.WriteFile(filepath.Join(c.dir, "p.yaml"), []byte("declares_none: [FaceRecognition]\nsince: 2020\n"), 0o600))
	noError(t, os.WriteFile(filepath.Join(c.dir, "cityproof.yaml"), []byte("city: "+id+"\nlanguage: en\nnode: "+url+"\n"), 0o600))
	c.types(officer, "publish", "p.yaml", "--yes", "--final")
	c.types("reader", "verify", "p.receipt", "--root", root)

	told := func(said string) string { return regexp.MustCompile(`[0-9-]{35}`).FindString(said) }
	recovery := filepath.Join(officer, "cityproof", "recovery.key")
	change := told(c.types(officer, "key", "request", "--label", "officer-2", "--replaces", "officer-1", "--key", "new.key", "--plain"))
	contains(t, c.types(officer, "key", "approve", change), "until now officer officer-1", "It has no effect yet")
	contains(t, c.types(officer, "key", "approve", change, "--key", recovery), "Done, as entry")
	leave := told(c.types(officer, "member", "leave", "--key", "new.key"))
	contains(t, c.types(officer, "key", "approve", leave, "--key", recovery), "Done, as entry")

	// A node that has lost its root.json takes none from the secretariat.
	stop()
	noError(t, os.Remove(filepath.Join(c.dir, id, "root.json")))
	again := c.command("operator", cityproofNode, "run", "--config", id+"/node.yaml")
	noError(t, again.Start())
	defer func() { _, _ = again.Process.Kill(), again.Wait() }()
	c.awaits(url+"/readyz", http.StatusServiceUnavailable)
	c.awaits(url+"/root.json", http.StatusNotFound)
}
