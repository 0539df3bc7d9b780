package crossing

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/office"
)

// planFile is the Plan of the draft, with the texts of the requests.
type planFile struct {
	Requests        []string            `json:"requests"`
	RootKeys        []ed25519.PublicKey `json:"root_keys"`
	SecretariatKeys []ed25519.PublicKey `json:"secretariat_keys"`
	GRPC            string              `json:"grpc"`
}

func (h *Host) savePlan(p Plan) error {
	file := planFile{RootKeys: p.RootKeys, SecretariatKeys: p.SecretariatKeys, GRPC: p.GRPC}
	for _, request := range p.Partners {
		file.Requests = append(file.Requests, string(request.Format()))
	}
	text, err := json.Marshal(file)
	if err != nil {
		return err
	}
	return durable.WriteFile(h.files.Plan, text, 0o600)
}

func (h *Host) savedPlan() (Plan, error) {
	text, err := os.ReadFile(h.files.Plan)
	if err != nil {
		return Plan{}, err
	}
	var file planFile
	if err := json.Unmarshal(text, &file); err != nil {
		return Plan{}, fmt.Errorf("reading %s: %w", h.files.Plan, err)
	}
	p := Plan{RootKeys: file.RootKeys, SecretariatKeys: file.SecretariatKeys, GRPC: file.GRPC}
	for _, text := range file.Requests {
		request, err := act.Parse([]byte(text))
		if err != nil {
			return Plan{}, fmt.Errorf("reading %s: %w", h.files.Plan, err)
		}
		p.Partners = append(p.Partners, request)
	}
	return p, nil
}

// recheck refuses the step that can't be undone if Check would find something missing.
func (h *Host) recheck(ctx context.Context, signed *root.Root, publicGRPC string) error {
	needs, err := h.needsOfDraft(ctx, signed, publicGRPC)
	if err != nil {
		return err
	}
	var missing []string
	for _, n := range needs {
		if n.Missing != "" {
			missing = append(missing, n.What+": "+n.Missing)
		}
	}
	if missing == nil {
		return nil
	}
	return office.Refusal.Of(fmt.Errorf("the pilot can't grow yet: %s", strings.Join(missing, "; ")),
		"nothing was changed, and the signed file stays good. Mend that and run this again, or give up with cityproof-node grow --thaw")
}

// needsOfDraft knows only the addresses in the draft if 0.6.0 has sealed the pilot, which kept no plan.
func (h *Host) needsOfDraft(ctx context.Context, signed *root.Root, publicGRPC string) ([]Need, error) {
	p, err := h.savedPlan()
	if err == nil {
		return h.Check(ctx, p, nil)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var needs []Need
	var partners []folder.ProbedPartner
	for _, w := range signed.Witnesses {
		if w.Member != h.cfg.Members[0].City {
			needs = append(needs, Need{What: w.Member})
			partners = append(partners, folder.ProbedPartner{URL: w.URL})
		}
	}
	f, err := h.probe(ctx, publicGRPC, partners)
	if err != nil {
		return nil, err
	}
	for i := range needs {
		needs[i].Missing = f.Partners[i]
	}
	return append(needs, Need{What: "gRPC address", Missing: f.Listen}), nil
}
