package alliance

import (
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office/membership"
)

const (
	// namingGuide is the way out for an alliance that has admitted its secretariat as a city.
	namingGuide = `see cityproof help upgrading#an-alliance-without-a-secretariat`
)

func isSecretariat(m *act.Member) bool { return m.Entry.GetKind() == membership.SecretariatKind }

// secretariatOf returns the id of the member that is the secretariat now, or "".
func secretariatOf(members []*roster.Member) string {
	for _, m := range members {
		if isSecretariat(m.Member) && !m.Left {
			return m.ID()
		}
	}
	return ""
}

// keepsRegistry reports whether the configuration has the registry under this member's id.
func (n *nodeFile) keepsRegistry() bool {
	return slices.ContainsFunc(n.whole.Members, func(m config.Member) bool { return m.Registry && m.City == n.City })
}

// sayKind tells an officer what no act can change later.
func sayKind(a *app.App, m *act.Member) {
	if isSecretariat(m) {
		a.Say("%s will be the alliance's secretariat, and not a city.\nIf it is a city, ask again with --set kind=city before it is admitted.", m.ID())
	} else {
		a.Say("%s asks to join as a %s. That kind can never change;\na secretariat asks with --set kind=secretariat.", m.ID(), membership.KindOf(m))
	}
}

// sayFoundersSecretariat names the secretariat among the founders, or warns while one can still ask again.
func sayFoundersSecretariat(a *app.App, requests []*membership.Paper, keeper string) {
	if i := slices.IndexFunc(requests, func(p *membership.Paper) bool { return isSecretariat(p.Signed.Member) }); i >= 0 {
		a.Say("The secretariat is %s.", requests[i].Signed.Member.ID())
		return
	}
	a.Note("%s", a.Fit("warning: no founder asks to be the secretariat, and without one nobody can ask for yearly reports. If "+keeper+
		" is the secretariat, its officer runs cityproof join-request with --set kind=secretariat, and you admit that request. A member's kind can't be changed once it is admitted."))
}
