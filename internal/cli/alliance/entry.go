package alliance

import (
	"crypto"
	"fmt"
	"strings"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/joining"
)

// putKeys is joining.PutKeys with a hint.
func putKeys(e *registryv1.Member, keys ...*signingkey.Key) error {
	if err := joining.PutKeys(e, keys...); err != nil {
		return app.Usage(err, "cityproof alliance next-root changes the root keys and the secretariat's")
	}
	return nil
}

func signersOf(keys []*signingkey.Key) (out []crypto.Signer) {
	for _, k := range keys {
		out = append(out, k.Signer())
	}
	return out
}

// setFields changes fields of an entry, as in "address=https://log.kanaalstad.example".
func setFields(e *registryv1.Member, fields []string) error {
	for _, f := range fields {
		name, value, _ := strings.Cut(f, "=")
		into := map[string]**string{"name": &e.Name, "region": &e.Region, "operator": &e.Operator, "address": &e.Http, "grpc": &e.Grpc}[name]
		kind, known := registryv1.MemberKind_value["MEMBER_KIND_"+strings.ToUpper(value)]
		switch {
		case into != nil && value != "":
			*into = &value
		case name == "kind" && known:
			e.Kind = registryv1.MemberKind(kind).Enum()
		default:
			return app.Usage(fmt.Errorf("--set %s has an unknown field or value", f), "set name, region, operator, address or grpc, as in --set address=https://log.kanaalstad.example; of a new member also kind: city, region or secretariat")
		}
	}
	return nil
}
