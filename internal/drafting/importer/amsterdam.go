package importer

import (
	"cmp"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// amsterdam is Amsterdam's sensor register. Each record is a system, because it has its own goal,
// owner and end. The register's API (github.com/Amsterdam/iot-api) serves the records, and its map
// wraps each in a feature.
func amsterdam() []*register {
	wrapped := register{
		file: "amsterdam-sensors", reader: 1, needs: "sensorType", tells: "containsPiData",
		language: "nl", country: "NL", source: "amsterdam-sensorenregister",
		quoted: "sensorType organisation datastream observation_goal legal_ground containsPiData active_until",
		takes:  "sensorType regions regions.name privacy_declaration",
		aliases: func(name string) []string {
			if name == "reference" {
				return []string{"feature.properties.originalData.reference", "feature.properties.reference"}
			}
			return []string{"feature.properties.originalData." + name}
		},
		identify: sensorIdentify, after: sensor,
	}
	served := wrapped
	served.reader, served.needs, served.tells = 2, "datastream contains_pi_data", "reference"
	served.aliases = func(name string) []string {
		renamed := map[string]string{"sensorType": "type", "organisation": "owner.organisation", "containsPiData": "contains_pi_data"}
		return []string{cmp.Or(renamed[name], "observation_goals."+name)}
	}
	return []*register{&wrapped, &served}
}

func sensorIdentify(r *row) (id, nickname string) {
	id = r.peek(mapping.ID)
	return id, cmp.Or(r.im.opt.As, "sensor") + " " + cmp.Or(id, r.organisation()+" "+r.text("sensorType"))
}

// sensor names the record, and adds its regions and privacy statements.
func sensor(r *row) {
	if kind := r.text("sensorType"); kind != "" {
		name, _ := shorten(strings.TrimSuffix(kind+", "+r.organisation(), ", "), maxName)
		r.dep.Name = r.local(name)
		r.confirm(r.named("sensorType", mapping.Name), "deployment.name", "the register gives no name: made of the kind of sensor and the organisation's name")
	}
	for _, region := range append(r.cells.Items(r.column("regions")), r.cells.Items(r.column("regions.name"))...) {
		v := r.valueOf("regions", mapping.Label, region)
		if name := r.line(v); name != "" {
			r.dep.Sites = append(r.dep.Sites, &declarationv1.Site{Label: new(r.fit(v, name, maxLabel, "deployment.sites")), Mobile: new(true)})
		}
	}
	const most = 10
	statements := slices.Compact(slices.Sorted(slices.Values(r.cells.Items(r.column("privacy_declaration")))))
	for _, statement := range slices.DeleteFunc(statements, func(s string) bool { return s == "" }) {
		if u := r.url(r.valueOf("privacy_declaration", mapping.URL, statement)); u != "" && len(r.d.Body.Attachments) < most {
			r.d.Body.Attachments = append(r.d.Body.Attachments, &declarationv1.Attachment{Title: new("Privacyverklaring"), Url: &u})
		}
	}
	if r.raw("owner.name") != "" || r.raw("owner.email") != "" {
		r.problem(r.valueOf("owner", mapping.Contact, ""), "name and address of a contact person are left out: no personal data belongs in a log")
	}
}
