package client

import (
	"context"
	"encoding/json"
	"fmt"

	"google.golang.org/protobuf/encoding/protojson"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Application is the body of POST /api/v1/join.
type Application struct {
	Code  string          `json:"code"`  // of the invitation
	Entry json.RawMessage `json:"entry"` // the officer's part of a cityproof.registry.v1.Member
}

// Countersigned is the answer to an Application.
type Countersigned struct {
	Request  json.RawMessage `json:"request"`  // an act that the node's keys have signed
	Registry string          `json:"registry"` // where it is to be sent
}

// FoundingPath is the file by which a secretariat's node says that it waits for founders.
const FoundingPath = "registry/founding"

// Apply asks a city's node to complete and sign a request to join. It returns the request and the address of the registry.
// The caller must check that the request holds what it asked for.
func Apply(ctx context.Context, node *Web, code string, wish *registryv1.Member) (request *act.Act, registry string, err error) {
	entry, err := protojson.Marshal(wish)
	if err != nil {
		return nil, "", err
	}
	b, err := json.Marshal(Application{code, entry})
	if err != nil {
		return nil, "", err
	}
	var answer Countersigned
	if err := node.post(ctx, "api/v1/join", b, 2*declaration.MaxEntry, &answer); err != nil {
		return nil, "", err
	}
	if request, err = act.Parse(answer.Request); err != nil {
		return nil, "", fmt.Errorf("the answer of %s: %w", node, err)
	}
	return request, answer.Registry, nil
}

// PutRequest leaves an act that needs more signatures at the registry's node.
func PutRequest(ctx context.Context, registry *Web, n act.Number, r *act.Request) error {
	return registry.post(ctx, "requests/"+string(n), r.Format(), 1<<10, &struct{}{})
}

// GetRequest fetches such an act. The caller must check that it has this number.
func GetRequest(ctx context.Context, registry Getter, n act.Number) (*act.Request, error) {
	b, err := registry.Get(ctx, "requests/"+string(n), act.MaxRequest)
	if err != nil {
		return nil, err
	}
	return act.ParseRequest(b)
}
