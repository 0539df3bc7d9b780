package integration_test

import (
	"bufio"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// In the demo, Mina al-Lulu is late with two reviews.
func TestSecretariatTellsCityDisputesSecretariatAnswers(t *testing.T) {
	testenv.Long(t)
	const secretariat, late = "xx-secretariat", "om-mina-al-lulu"
	dir, p := t.TempDir(), newPlace(t)
	site := serveDemo(t, dir)
	ago := func(days int) string { return time.Now().UTC().AddDate(0, 0, -days).Format(time.DateOnly) }
	anybody := func(want int, args ...string) string {
		t.Helper()
		var out string
		var code int
		until(t, "enough witnesses answer", func() bool { // On a busy machine one may be too slow.
			out, code = p.run(cityproof, append(args, "--root", dir+"/root.json")...)
			return code != 3 || !strings.Contains(out, "too few witnesses confirm")
		})
		if code != want {
			t.Fatalf("cityproof %q: exit code %d, want %d\n%s", args, code, want, out)
		}
		return out
	}
	flagsOf := func(member string) []string {
		folder := filepath.Join(dir, member)
		var settings struct{ Nodes []struct{ Name, HTTP string } }
		if err := json.Unmarshal(read(t, dir+"/demo.json"), &settings); err != nil {
			t.Fatal(err)
		}
		node := settings.Nodes[slices.IndexFunc(settings.Nodes, func(n struct{ Name, HTTP string }) bool { return n.Name == member })].HTTP
		return []string{"--node", node, "--key", folder + "/officer-1.key"}
	}
	as := func(member string, want int, args ...string) string {
		t.Helper()
		return anybody(want, slices.Concat(args, flagsOf(member), []string{"--workspace", filepath.Join(dir, member, "declarations/cityproof.yaml"), "--yes", "--final"})...)
	}
	contains(t, as(secretariat, 1, "findings", "publish", late, "--told", ago(13)), "would be void")
	deskOf := func(member string) string {
		return openDesk(p, append(flagsOf(member), filepath.Join(dir, member, "declarations"), "--root", dir+"/root.json")...)
	}
	citys, secretariats := deskOf(late), deskOf(secretariat)
	letter := secretariats + awaitPage(t, secretariats+"/late", "/late/"+late)
	awaitPage(t, letter, "is already published") // The demo has published one of the two findings.
	_, page := sendFor(t, letter, url.Values{"seal": {"another letter"}}, http.StatusUnprocessableEntity)
	contains(t, page, "no copy was kept")
	_, page = send(t, letter, url.Values{"seal": {awaitPage(t, letter, `[0-9a-f]{64}`)}})
	contains(t, page, "You sent a letter on")
	_, page = sendFor(t, letter, url.Values{"told": {ago(13)}}, http.StatusUnprocessableEntity)
	contains(t, page, "still has time to reply")
	contains(t, as(secretariat, 0, "findings", "publish", late, "--told", ago(14)), "Will publish 1 record", "warning: there is no copy")
	awaitPage(t, letter, "You have already published a finding about each")
	const finding = secretariat + "/fin/6"
	contains(t, anybody(0, "findings", "verify", finding), "TRUE")
	contains(t, as(city, 1, "findings", "dispute", finding, "--text", "Not ours."), "not a finding about "+city)

	awaitPage(t, citys+"/", "says that it told your city on")
	answerAndSign(t, citys+awaitPage(t, citys+"/", `/new/dispute\?to=[^"]+6%401`), "notice.text", "Tomorrow.")
	awaitPage(t, citys+"/", "There is no answer yet")
	contains(t, as(late, 1, "findings", "dispute", finding, "--text", "Again."), "you have disputed it")
	awaitPage(t, site+"/en/board", "2 disputes wait")

	awaitPage(t, secretariats+"/", "Tomorrow.")
	awaitPage(t, secretariats+"/", `two histories(?s:.*)Restore .* with new keys`)
	why, _ := send(t, secretariats+awaitPage(t, secretariats+"/", "/drafts/change-fin-6/withdraw"), nil)
	answerAndSign(t, why, "body.reason", "The city is right.")
	awaitPage(t, site+"/en/board", "1 dispute waits")
	contains(t, anybody(0, "findings", "verify", finding), "was withdrawn on")
	awaitPage(t, citys+"/", "has withdrawn this finding(?s:.*)The city is right")

	answerAndSign(t, secretariats+awaitPage(t, secretariats+"/", `/new/decision\?to=[^"]+`), "notice.text", "The finding stands.")
	awaitPage(t, site+"/en/board", "No dispute waits")
	as(city, 0, "findings", "dispute", secretariat+"/fin/2", "--text", "Count again.")
	contains(t, as(late, 1, "findings", "dispute", secretariat+"/fin/2@2", "--text", "Not read."), "has been changed")
	awaitPage(t, site+"/en/board", "1 dispute waits")
	until(t, "an anchor dates the dispute, without which its concession does not count", func() bool {
		const undated = "SELECT 'undated ' || count(*) FROM notice_history WHERE type = 'DISPUTE' AND city = '" + late + "' AND logged_on > '9999'"
		return strings.Contains(anybody(0, "query", undated), "undated 0")
	})
	// The letter is in the city's language, Arabic.
	if text := anybody(0, "findings", "tell", late); strings.Count(text, "\n- ") != 1 || !strings.Contains(text, "/ar/rules/O-06") {
		t.Errorf("the letter is\n%s\nwant only the review that the secretariat has not conceded", text)
	}
	letter = deskOf(city) + "/late/" + late // Any member may.
	_, page = sendFor(t, letter, url.Values{"told": {ago(14)}}, http.StatusUnprocessableEntity)
	contains(t, page, "has no letter to this city of")
	check, page := send(t, letter, url.Values{"told": {ago(14)}, "otherwise": {ago(14)}})
	sign(t, check, page)
	contains(t, as(city, 0, "findings", "publish", late, "--told", ago(14)), "Nothing new")
	contains(t, anybody(1, "audit", "--as-of", ago(2)), secretariat+"/fin/2 has the same scorecard") // The demo's fork makes the verdict false.
}

// openDesk runs a desk until the test ends, and returns its address without the last slash.
func openDesk(p *place, args ...string) string {
	p.t.Helper()
	cmd := exec.CommandContext(p.t.Context(), cityproof, append([]string{"desk"}, args...)...)
	cmd.Env, cmd.Stderr = append(os.Environ(), "HOME="+p.dir, "XDG_CONFIG_HOME="+filepath.Join(p.dir, "settings")), p.t.Output()
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		p.t.Fatal(err)
	}
	p.t.Cleanup(func() { _ = cmd.Wait() })
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if line := strings.TrimSpace(lines.Text()); strings.HasPrefix(line, "http://") {
			return strings.TrimSuffix(line, "/")
		}
	}
	p.t.Fatal("the desk printed no address")
	return ""
}

// answerAndSign answers the one question on a page of the desk, and signs the draft.
func answerAndSign(t *testing.T, address, question, answer string) {
	t.Helper()
	_, shown, _ := strings.Cut(awaitPage(t, address, `"was:`+question+`" value="[^"]*`), `value="`)
	check, page := send(t, address, url.Values{question: {answer}, "was:" + question: {shown}})
	sign(t, check, page)
}

// sign signs the draft that the page at an address shows.
func sign(t *testing.T, check, page string) {
	t.Helper()
	seal := regexp.MustCompile(`name="seal" value="(\w+)"`).FindStringSubmatch(page)
	if seal == nil {
		t.Fatalf("the draft can't be signed:\n%s", page)
	}
	send(t, check, url.Values{"seal": {seal[1]}})
}

// send posts a form as a browser does, and returns the address and the text of the page that it leads to.
func send(t *testing.T, action string, form url.Values) (address, page string) {
	t.Helper()
	return sendFor(t, action, form, http.StatusOK)
}

// sendFor is send for a page with any status.
func sendFor(t *testing.T, action string, form url.Values, status int) (address, page string) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, action, strings.NewReader(form.Encode()))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Origin", "http://"+req.Host)
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != status || strings.Contains(string(body), "⟦") {
		t.Fatalf("POST %s: %s, %v\n%s", action, resp.Status, err, body)
	}
	return resp.Request.URL.String(), string(body)
}
