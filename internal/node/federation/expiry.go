package federation

import (
	"fmt"
	"path/filepath"
	"strconv"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// expiryStage returns how near a version is to its end, or "" while that is far off.
func expiryStage(v *root.Root, now time.Time) string {
	if v.ExpiredAt(now) {
		return "expired"
	}
	const day = 24 * time.Hour
	for _, ahead := range []time.Duration{7 * day, 30 * day, root.RenewBefore} {
		if v.ExpiredAt(now.Add(ahead)) {
			return strconv.Itoa(int(ahead/day)) + " days"
		}
	}
	return ""
}

func (a *Alliance) reportExpiry(r *condition.Report, server condition.Server) {
	v, now := a.Root(), a.cfg.Now()
	stage, day := expiryStage(v, now), v.Expires.Format(time.DateOnly)
	if stage == "" {
		r.Note(fmt.Sprintf("Version %d of root.json is good until %s.", v.Version, day))
		return
	}
	text := fmt.Sprintf("Version %d of root.json expires on %s, within %s. After that, publishing goes on, but no audit says TRUE.", v.Version, day, stage)
	if v.ExpiredAt(now) {
		text = fmt.Sprintf("Version %d of root.json expired on %s. Publishing goes on, but no audit says TRUE.", v.Version, day)
	}
	r.AddAt(condition.RootExpires, v.Terms.Name, stage, text+" "+a.howToRenew(v, server))
}

func (a *Alliance) howToRenew(v *root.Root, server condition.Server) string {
	present := a.versions.file(v.Version)
	if !v.IsPilot() {
		return "The holders of the root keys must sign the next version, so ask the secretariat whether that is under way. See cityproof-node help root-json. This writes the file:" +
			server.Command("cityproof", "alliance", "next-root", "--root", present, "--out", filepath.Join(filepath.Dir(server.Config()), nextRootName(v)))
	}
	if a.cfg.Cities == "" {
		return "Only the pilot's operator can renew it, so tell them."
	}
	dir := server.Folder()
	next := filepath.Join(pilot.Workspace(dir), nextRootName(v))
	return "Renew it while the pilot runs. If you have taken the root keys off the server, bring them back for that." +
		server.Command("cityproof", "alliance", "next-root", "--root", present, "--years", "3", "--out", next) +
		server.Command("cityproof", "alliance", "sign", next, "--root", present, "--key", pilot.KeyFile(dir, "root-1"), "--key", pilot.KeyFile(dir, "root-2")) +
		server.Command("cityproof", "alliance", "submit", next)
}

// nextRootName is not root.N.json, because a node takes a file of that name for a signed version.
func nextRootName(v *root.Root) string { return fmt.Sprintf("next-root-%d.json", v.Version+1) }
