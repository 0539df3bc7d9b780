package importer

import (
	"cmp"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// flock is the transparency portals of Flock Safety, a vendor of licence plate readers: one row for
// each agency, as collected from transparency.flocksafety.com.
func flock() []*register {
	return []*register{{
		file: "flock-portal", reader: 1, needs: "agency url data_retention_in_days", tells: "number_of_owned_cameras",
		language: "en", source: "flock-portal", takes: "accessed",
		quoted: "agency data_retention_in_days number_of_owned_cameras acceptable_use_policy prohibited_uses external_organizations_with_access",
		identify: func(r *row) (string, string) {
			return r.pageName(), "flock " + cmp.Or(r.pageName(), r.organisation())
		},
		after: flockPortal,
	}}
}

// flockPortal adds what all portals are about, and names the two records after their agency.
func flockPortal(r *row) {
	r.d.EffectiveOn = isoDate(r.raw("accessed"))
	for _, page := range r.d.Body.GetImportedFrom() {
		r.dep.PublicPage = &page
		if strings.HasPrefix(page, "https://transparency.flocksafety.com/") {
			r.party(r.named("url", mapping.Vendor), "Flock Safety", declarationv1.PartyRole_PARTY_ROLE_VENDOR)
		}
	}
	name := func(start, path string) *declarationv1.LocalizedText {
		if r.organisation() == "" {
			return nil
		}
		r.confirm(r.named("agency", mapping.Name), path, "the portal gives no name: made of the agency's")
		short, _ := shorten(start+r.organisation(), maxName)
		return r.local(short)
	}
	r.dep.Name = name("Licence plate readers: ", "deployment.name")
	r.dep.Capabilities = []*declarationv1.Term{termOf(vocabulary.Local, "licence_plate_recognition")}
	if r.im.opt.Quote {
		return
	}
	use := r.dataUse()
	use.Name = name("Licence plate reads: ", "data_use.name")
	use.Categories = []*declarationv1.Term{termOf(vocabulary.DPVPD, "VehicleLicense")}
	for _, kept := range use.GetRetention() {
		kept.What = r.local("data of the portal")
	}
}
