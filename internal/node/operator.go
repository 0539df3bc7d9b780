package node

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
)

// securityTxt serves a member's public contact. The address of the alarms is private, and never stands in.
func (n *node) securityTxt(m config.Member) http.Handler {
	links := n.cfg.LinksOf(m)
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { links.ServeSecurityTxt(w, n.cfg.Now()) })
}

// noteOperator notes what a pilot's operator has not said of itself. None of it is a fault.
func noteOperator(r *condition.Report, cfg *config.Config, v *root.Root) {
	if v.IsPilot() && v.OperatorName() == "" {
		r.Note(fmt.Sprintf("The operator has given no name, so pages and verdicts call it %q. See cityproof-node help pilot#change-the-operators-name.",
			root.UnnamedOperator))
	}
	if !strings.HasPrefix(cfg.Members[0].URL, "https:") { // It is a rehearsal.
		return
	}
	var missing []string
	for _, link := range cfg.OperatorLinks().All() {
		if link.URI == "" {
			missing = append(missing, "--"+link.Key)
		}
	}
	if missing != nil {
		r.Note("A town's reviewers look for links that the pages lack. cityproof-node pilot adds them with " +
			strings.Join(missing, ", ") + ". See cityproof-node help pilot#say-who-you-are.")
	}
}
