package integration_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/answers/adoption"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// invite runs the secretariat's command. It returns the link, or all that was printed if there is none.
func (p *pilotServer) invite(want int, args ...string) string {
	p.t.Helper()
	out := p.must(want, cityproofNode, append([]string{"invite", "--dir", p.dir}, args...)...)
	if want != 0 {
		return out
	}
	return regexp.MustCompile(`http\S+/#\w+`).FindString(out)
}

// laptop is an officer's computer, which shares no file with the pilot.
func laptop(t *testing.T) *place { return &place{t: t, dir: t.TempDir()} }

func (p *place) useLink(want int, link string, flags ...string) string {
	p.t.Helper()
	return p.must(want, cityproof, append([]string{"join-request", link, "--name", "Town", "--plain", "--yes"}, flags...)...)
}

func TestFiveCommandsGetThreeCitiesOfAPilotJudged(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p, ids := newPilot(t), []string{"nl-dorp", "no-vik", "jp-mura"}
	p.start()
	for _, id := range ids {
		link, officer := p.invite(0, id), laptop(t)
		p.await("/"+id+"/", "Your city is invited")
		contains(t, officer.useLink(0, link, "--name", "Town "+id), "Wrote cityproof.yaml")
		officer.must(0, cityproof, "publish", officer.write("notice.yaml", notice("News of "+id+".")), "--yes", "--final")
		p.await("/en/records/"+id+"/not/1", "News of "+id)
		until(t, "the register replaces the invitation's page", func() bool {
			page, _ := p.get("/" + id + "/")
			return strings.Contains(page, "Town "+id) && !strings.Contains(page, "Your city is invited")
		})
	}
	// The rule book gives a new member no rank, but judges it from its first day.
	var card struct {
		Cities []struct {
			NotRanked string `json:"not_ranked"`
			Rules     []struct{ Met int }
		}
	}
	out := p.must(0, cityproof, "scores", "--root", p.root, "--json")
	_, object, _ := strings.Cut(out, "{")
	noError(t, json.NewDecoder(strings.NewReader("{"+object)).Decode(&card))
	judged := 0
	for _, c := range card.Cities {
		if c.NotRanked == "NEW_MEMBER" && len(c.Rules) > 0 && c.Rules[0].Met > 0 {
			judged++
		}
	}
	if judged != len(ids) {
		t.Errorf("the rules have judged %d cities, want %d:\n%s", judged, len(ids), out)
	}
	contains(t, laptop(t).must(0, cityproof, "audit", "--root", p.root), "TRUE")
}

func TestAPilotsFoldersNeedNoFlags(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	news := notice("News.")

	fresh := laptop(t)
	fresh.useLink(0, p.invite(0, "nl-dorp"))
	fresh.must(0, cityproof, "publish", fresh.write("notice.yaml", news), "--yes")

	settled := laptop(t)
	settled.write("cityproof.yaml", "language: nb\n")
	contains(t, settled.useLink(0, p.invite(0, "no-vik")), "Put these lines", "city: no-vik")
	if kept := string(read(t, filepath.Join(settled.dir, "cityproof.yaml"))); kept != "language: nb\n" {
		t.Errorf("join-request has made %q of a workspace", kept)
	}

	secretariat := laptop(t)
	noError(t, os.CopyFS(secretariat.dir, os.DirFS(filepath.Join(p.dir, "secretariat"))))
	noError(t, os.Chmod(filepath.Join(secretariat.dir, "keys", "officer-1.key"), 0o600))
	contains(t, secretariat.must(0, cityproof, "publish", secretariat.write("notice.yaml", news), "--yes", "--final"), "supplies --root", "supplies --key", "Final")
}

func TestAnOfficerReadsThePilotsTermsBeforeSheJoins(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	p.kill()
	own := "    url: " + p.url + "\n"
	const look = "    look: {terms: 'https://harbour.example/terms', licence: 'https://licence.example/zero'}\n"
	noError(t, os.WriteFile(p.config, []byte(strings.Replace(string(read(t, p.config)), own, own+look, 1)), 0o600))
	p.start()

	link := p.invite(0, "nl-dorp", "--remind", "officer@dorp.example", "--lang", "nl")
	before, _, _ := strings.Cut(laptop(t).useLink(0, link), "publisher.key")
	contains(t, before, "binnen 90 dagen", "binnen 30 dagen", p.url+"/nl-dorp/nl/rules", "https://harbour.example/terms", "https://licence.example/zero")

	// Earlier releases don't ask for the terms, and have no room for them.
	invitation, err := membership.ParseInvitation(p.invite(0, "no-vik"))
	noError(t, err)
	node, err := new(remote.Nodes).Web(invitation.URL)
	noError(t, err)
	unasked, err := client.AskInvitation(t.Context(), node, invitation.Code)
	noError(t, err)
	stranger, err := client.AskInvitationTerms(t.Context(), node, "abcd2345efgh6723")
	noError(t, err)
	if unasked.City != "no-vik" || unasked.Terms != nil || stranger.Terms != nil {
		t.Errorf("the node answers %+v without the question, and %+v to a stranger", unasked, stranger)
	}
}

func TestAPilotsLinkAdmitsOneOfficerOfOneCity(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p, officer, finder := newPilot(t), laptop(t), laptop(t)
	p.start()
	lost, other := p.invite(0, "nl-dorp"), p.invite(0, "no-vik")
	contains(t, p.invite(2, "nl-dorp"), "invited already", "--new-invitation")
	contains(t, p.invite(2, "xx-secretariat"), "is taken")
	contains(t, p.invite(2, "nl-drop", "--new-invitation"), "never invited")
	contains(t, p.invite(2, "Dorp"), "not a member id")

	finder.useLink(0, lost, "--out", "request.json")
	contains(t, officer.useLink(1, lost), "used already", "cityproof-node invite nl-dorp")
	var link client.Link
	noError(t, json.Unmarshal([]byte(p.must(0, cityproofNode, "invite", "nl-dorp", "--dir", p.dir, "--new-invitation", "--json")), &link))
	contains(t, finder.useLink(1, lost), "a newer one")
	file, err := os.ReadFile(filepath.Join(finder.dir, "request.json"))
	noError(t, err)
	request, err := act.Parse(file)
	noError(t, err)
	for text, want := range map[string]string{lost: "a newer one", other: "only the invited city"} {
		invitation, err := membership.ParseInvitation(text)
		noError(t, err)
		_, err = client.Admit(t.Context(), webAt(t, invitation.URL), invitation.Code, request)
		isRefusal(t, err, want)
	}
	for _, field := range []string{"kind=secretariat", "address=" + p.url + "/no-vik", "grpc=" + freePorts(t, 1)[0]} {
		contains(t, officer.useLink(3, link.Invitation, "--set", field), "only the invited city")
	}
	contains(t, officer.useLink(0, link.Invitation), link.Fingerprint, "nl-dorp is a member")
	contains(t, finder.useLink(3, link.Invitation), "was used")
	contains(t, p.invite(2, "nl-dorp", "--new-invitation"), "a member has or had it")

	old := joining.MadeLine(time.Now().AddDate(0, 0, -membership.InvitationDays))
	noError(t, os.WriteFile(filepath.Join(p.dir, "cities", "no-vik", "keys", joining.InvitationsFile), []byte(old), 0o600))
	expired := regexp.MustCompile(`http\S+/no-vik/#\w+`).FindString(p.must(0, cityproofNode, "keys", "--config", p.config, "--city", "no-vik"))
	contains(t, laptop(t).useLink(1, expired), "more than 30 days old")

	ask := func(keyFile, id string, at time.Time) error {
		key, err := signingkey.ReadFile(keyFile, nil)
		noError(t, err)
		req := client.InviteRequest{Log: strings.TrimPrefix(p.url, "http://") + "/log", At: at, City: id, Replace: true}
		_, err = client.Invite(t.Context(), webAt(t, p.url), req, key.Signer())
		return err
	}
	secretary, now := pilot.KeyFile(p.dir, "officer-1"), time.Now()
	isRefusal(t, ask(filepath.Join(officer.dir, "settings", "cityproof", "publisher.key"), "no-vik", now), "only the secretariat")
	isRefusal(t, ask(secretary, "no-vik", now.Add(-time.Hour)), "5 minutes")
	isRefusal(t, ask(secretary, "../node", now), "not a member id")
	noError(t, ask(secretary, "no-vik", now))
	isRefusal(t, ask(secretary, "no-vik", now), "answered already")
	p.stop()
	contains(t, p.invite(3, "jp-mura"), "must be running")
}

func webAt(t *testing.T, address string) *client.Web {
	t.Helper()
	web, err := client.NewWeb(address, client.HTTPOptions{})
	noError(t, err)
	return web
}

func isRefusal(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("the pilot answers %v, want an error with %q", err, want)
	}
}

// asSecretariat runs a command that publishes in the secretariat's name.
func (p *pilotServer) asSecretariat(want int, args ...string) string {
	p.t.Helper()
	return unwrap(p.must(want, cityproof, append(args, "--root", p.root, "--key", pilot.KeyFile(p.dir, "officer-1"),
		"--workspace", filepath.Join(pilot.Workspace(p.dir), "cityproof.yaml"), "--yes", "--final")...))
}

// pilotThatMails starts a pilot with one town, whose officer reads Dutch. She gets at most one reminder in an hour.
func pilotThatMails(t *testing.T) (*pilotServer, *inbox.Server) {
	p, mail := newPilot(t), inbox.Start(t)
	p.start()
	p.stop()
	noError(t, config.Edit(p.config, map[string]any{"alerts.mail.server": mail.Address}))
	p.start()
	p.invite(0, "nl-dorp", "--remind", "typo@dorp.example")
	contains(t, laptop(t).useLink(0, p.invite(0, "nl-dorp", "--new-invitation", "--remind", "right@dorp.example", "--lang", "nl")), `language: "nl"`)
	p.must(0, cityproofNode, "test-alerts", "--config", p.config, "--city", "nl-dorp")
	mail.Next(t, "To: right@dorp.example", "proefbericht")
	return p, mail
}

func TestInvitedOfficerIsMailedTheSecretariatsRequest(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p, mail := pilotThatMails(t)
	now, secretary := time.Now().UTC(), &place{t: t, dir: pilot.Workspace(p.dir)}
	request := fmt.Sprintf("notice: report_request\nrequested_year: %d\ndue_on: %s\ntext: Tell us.\n", now.Year(), now.AddDate(0, 0, 30).Format(time.DateOnly))
	secretary.must(0, cityproof, "publish", secretary.write("request.yaml", request), "--root", p.root, "--key", pilot.KeyFile(p.dir, "officer-1"), "--yes", "--final")
	mail.Next(t, "To: right@dorp.example", fmt.Sprint("uw verslag over ", now.Year()))
}

func TestInvitedOfficerIsMailedARequestForAPolicy(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p, mail := pilotThatMails(t)
	p.asSecretariat(0, "policies", "ask", "dig_once", "--by", time.Now().AddDate(0, 0, 200).Format(time.DateOnly))
	mail.Next(t, "To: right@dorp.example", adoption.Name(words.In("nl"), "dig_once").String())
}

func TestAComplaintsReminderLeadsToTheServedDesk(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p, mail := newPilot(t), inbox.Start(t)
	p.start()
	p.stop()
	noError(t, config.Edit(p.config, map[string]any{"alerts.mail.server": mail.Address, "desks": "https://desks.example"}))
	p.start()
	for label, want := range map[string]string{"served-1": "https://desks.example/nl-served-1/complaints", "officer-1": "Open your Cityproof desk"} {
		id, officer := "nl-"+label, laptop(t)
		officer.useLink(0, p.invite(0, id, "--remind", "office@dorp.example"), "--key", label+".key", "--key", "recovery.key")
		officer.write("cityproof.yaml", "language: en\nnode: "+p.url+"/"+id+"\n")
		p.publish(0, pilotCity{dir: officer.dir, key: filepath.Join(officer.dir, label+".key")}, "bridges")
		p.await("/en/records/"+id+"/not/1", "bridges")
		p.must(0, cityproof, "complaint", "send", id+"/not/1", "--text", "No sign.", "--out", id+".ticket", "--root", p.root)
		mail.Next(t, want)
	}
}
