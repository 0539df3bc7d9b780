package connect

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
)

// usedNodeName is the file in the user's settings with the address of the lone city that she reads.
const usedNodeName = "node.txt"

// OfferCity offers to make a city in no alliance the default of the commands. It refuses if the
// settings hold the keys of an alliance or of another log. The offer is Changed if it would replace
// other keys of this log, and Proven if these very keys are saved.
func (s *Session) OfferCity(ctx context.Context, node string) (*Offer, error) {
	web, err := s.Nodes.Web(node)
	if err != nil {
		return nil, err
	}
	served, file, err := fetchTrust(ctx, web, node)
	if err != nil {
		return nil, err
	}
	const beside = "nothing was kept. To read both, set XDG_CONFIG_HOME to another folder for this city, or give its --node and --trust each time. To change over, move away "
	if s.UsesAlliance("", "") { // A member must not shed its witnesses by hiding root.json.
		return nil, office.Outage.Of(fmt.Errorf("%s has no root.json, and you follow an alliance", node), beside+s.ConfigFile("root.json"))
	}
	offer := &Offer{Node: node, City: served.City}
	if offer.Fingerprint, err = served.Fingerprint(); err != nil {
		return nil, err
	}
	names := []string{trustName(node), "trust.json"}
	for _, name := range names {
		saved := s.ConfigFile(name)
		if !exists(saved) {
			continue
		}
		known, err := s.Trust(saved)
		if err != nil {
			return nil, err
		}
		if !served.Continues(known.Origin) {
			return nil, office.Refusal.Of(errors.New("you trust another log: "+oneLine(known.Origin)), beside+saved)
		}
		offer.Changed = offer.Changed || !addsOnly(known, served, nil)
		offer.Proven = !offer.Changed
	}
	offer.Trust = func(context.Context) error {
		for _, name := range names {
			if err := s.SaveSetting(name, file); err != nil {
				return err
			}
		}
		return s.SaveSetting(usedNodeName, []byte(node+"\n"))
	}
	return offer, nil
}

// UsedCity returns the node of the last offer of OfferCity that was taken. It returns "" once the
// commands check against an alliance, or against the trust file of another log.
func (s *Session) UsedCity() string {
	line, err := userfile.Read(s.ConfigFile(usedNodeName), maxSetting)
	if err != nil || s.UsesAlliance("", "") {
		return ""
	}
	node := strings.TrimSpace(string(line))
	compared, err := s.Trust(s.ConfigFile(trustName(node)))
	if err != nil {
		return ""
	}
	usual, err := s.NeedTrust("")
	if err != nil || !usual.Continues(compared.Origin) {
		return ""
	}
	return node
}
