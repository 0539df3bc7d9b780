package hosting

import (
	"cmp"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Invited is a city's newest invitation.
type Invited struct {
	joining.Issued
	Language string // of the city's mails, which an earlier invitation may have named
}

// Invite makes the folder of a pilot's city, or replaces its invitation. The caller has checked that
// no member has the id, and makes one call at a time. A refusal is a *client.RefusedError.
func Invite(pilot *config.Config, req client.InviteRequest) (none Invited, err error) {
	if err := cmp.Or(declaration.CheckMemberID(req.City), config.Remind{To: req.Remind, Language: req.Language}.Check()); err != nil {
		return none, &client.RefusedError{Reason: err.Error()}
	}
	dir := filepath.Join(pilot.Cities, req.City)
	_, err = os.Lstat(dir)
	switch isNew := errors.Is(err, fs.ErrNotExist); {
	case isNew && req.Replace:
		err = &client.RefusedError{Reason: client.InviteAbsent}
	case isNew && !publication.HasCountry(req.City):
		err = &client.RefusedError{Reason: client.InviteCountry}
	case isNew:
		err = MakePilotCity(pilot, req)
	case err == nil && req.Replace:
		err = replaceInvitation(dir, req)
	case err == nil:
		err = &client.RefusedError{Reason: client.InviteWaiting}
	}
	if err != nil {
		return none, err
	}
	cfg, err := config.Load(filepath.Join(dir, "node.yaml"))
	if err != nil {
		return none, err
	}
	issued, err := newestInvitation(cfg)
	return Invited{issued, cfg.Members[0].Remind.Language}, err
}

// MakePilotCity writes a node into a hidden folder, which the pilot ignores, and then renames that.
func MakePilotCity(pilot *config.Config, req client.InviteRequest) error {
	draft, err := os.MkdirTemp(pilot.Cities, ".")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(draft) }() // It is gone after the rename.
	own := pilot.Members[0]
	address := strings.TrimSuffix(own.URL, "/")
	node := admin.InitOptions{City: req.City, URL: address + "/" + req.City, Dir: draft, Join: address, HostedBy: own.City}
	node.Remind = config.Remind{To: req.Remind, Language: req.Language}
	node.GRPC = "127.0.0.1:9090" // Nothing listens there while the pilot serves the city.
	// All logs are named after the first address, and a loss may have taken one of this city.
	if own.FixedOrigin != "" {
		node.Origin, node.FirstNumber = act.Host(own.FixedOrigin)+"/"+req.City+"/log-"+Unique(), own.FirstNumber
	}
	if _, err := admin.Init(node); err != nil {
		return err
	}
	if err := invite(draft, ".", req.At); err != nil {
		return err
	}
	if err := os.Rename(draft, filepath.Join(pilot.Cities, req.City)); err != nil {
		return err
	}
	return durable.SyncDir(pilot.Cities)
}

// replaceInvitation takes each request once, so that a copy of it neither learns nor revives a link.
func replaceInvitation(dir string, req client.InviteRequest) error {
	made, _ := userfile.ReadText(filepath.Join(dir, "keys", joining.InvitationsFile), joining.MaxInvitationsBytes) // A lost file is made again.
	if strings.Contains(string(made), joining.MadeLine(req.At)) {
		return &client.RefusedError{Reason: "this request was answered already"}
	}
	if err := changeRemind(filepath.Join(dir, "node.yaml"), req); err != nil {
		return err
	}
	return invite(dir, ".", req.At)
}

// changeRemind keeps the addresses or the language that a request does not name.
func changeRemind(file string, req client.InviteRequest) error {
	if req.Remind == nil && req.Language == "" {
		return nil
	}
	cfg, err := config.LoadFile(file)
	if err != nil {
		return err
	}
	remind := cfg.Members[0].Remind
	if req.Remind != nil {
		remind.To = req.Remind
	}
	remind.Language = cmp.Or(req.Language, remind.Language)
	return config.Edit(file, map[string]any{"members.0.remind": remind})
}

// AdmissionKeys returns the files of the secretariat's keys, with which a pilot admits those whom
// it has invited.
func AdmissionKeys(pilot *config.Config) []string {
	dir := filepath.Dir(pilot.Members[0].Keys.Node)
	return []string{filepath.Join(dir, "secretariat-1.key"), filepath.Join(dir, "secretariat-2.key")}
}

// MaxCities is how many cities a pilot invites, former ones included. A version of root.json that
// brings other witnesses names the head of each, of the secretariat and of the registry.
const MaxCities = root.MaxHeads - 2

// MaxCitiesAt returns MaxCities, or fewer if the secretariat's origin is so long that they would not fit.
func MaxCitiesAt(origin string) int {
	const (
		allElse = 32 << 10 // bytes of root.json, with the most keys, signatures and witnesses
		// A head's JSON, and an origin's part behind the host, are at their longest.
		head = len(`{"origin":"","size":9007199254740991,"root":""},`) + 44 + len("/") + 64 + len("/log-12345678")
	)
	return min(MaxCities, (root.MaxFile-allElse)/(len(act.Host(origin))+head)-2)
}

// Unique returns a random part for an origin.
func Unique() string { return strings.ToLower(rand.Text()[:8]) }
