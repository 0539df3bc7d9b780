package startingpoint

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// The fields that a draft keeps, as paths from the body. A path keeps all that is below it.
const (
	// ofAnybody says how a thing is done, and holds wherever it is done. Its paths end at a single
	// value, a term or a text, so that no new field can come along. It has no answer about what a
	// city has looked at or whom a system affects, because the desk would not ask for that again.
	ofAnybody = `
		assessment.kind assessment.method
		assessment.criteria.id assessment.criteria.text
		assessment.risks.harm assessment.risks.text assessment.risks.mitigation

		commitment.kind commitment.target commitment.text
		commitment.consequences.for commitment.consequences.kind commitment.consequences.text

		deployment.type deployment.sectors deployment.purpose deployment.tech deployment.capabilities
		deployment.how_it_works deployment.human_oversight`

	// ofTemplate adds the texts in which a city names its places, and a template does not.
	ofTemplate = ofAnybody + `
		deployment.name deployment.summary deployment.purpose_text`

	// ofOwn adds what a city's systems have in common: its offices, its laws and its promises.
	ofOwn = ofAnybody + `
		language
		deployment.space deployment.senses_people deployment.autonomy deployment.affected
		deployment.impact_class deployment.alternatives_considered deployment.appeal
		deployment.parties deployment.feeds deployment.mirrors deployment.no_live_feed
		deployment.based_on deployment.source_code deployment.proportionality
		deployment.task_basis deployment.legal_class

		data_use.categories data_use.identifiability data_use.special_category data_use.subjects
		data_use.collected_by data_use.source data_use.purposes data_use.prohibited_uses
		data_use.legal_basis data_use.retention data_use.storage data_use.recipients
		data_use.architecture data_use.safeguards data_use.rights data_use.automated_decision
		data_use.parties data_use.recorded_items data_use.how_collected data_use.file_form
		data_use.requests_address data_use.no_recipients data_use.sensitive_by_local_law
		data_use.government_access.mode data_use.government_access.levels
		data_use.government_access.circumstances data_use.government_access.legal_basis
		data_use.government_access.authorisation data_use.government_access.crisis_ends_on
		data_use.government_access.crisis_trigger data_use.government_access.requests_report`
)

// Own returns what a city's next system keeps of one of its own deployments or data uses. It lacks
// the name, the places and the dates.
func Own(body *declarationv1.Body) *declarationv1.Body { return keep(body, ofOwn) }

// keep returns a copy of a body that has only the listed fields.
func keep(body *declarationv1.Body, list string) *declarationv1.Body {
	out := proto.CloneOf(body)
	dropUnlisted(out.ProtoReflect(), "", strings.Fields(list))
	return out
}

func dropUnlisted(m protoreflect.Message, prefix string, paths []string) {
	m.SetUnknown(nil)
	for fd, v := range m.Range {
		path := prefix + string(fd.Name())
		switch {
		case slices.Contains(paths, path):
		case !slices.ContainsFunc(paths, func(p string) bool { return strings.HasPrefix(p, path+".") }):
			m.Clear(fd)
		case fd.IsList():
			for i := range v.List().Len() {
				dropUnlisted(v.List().Get(i).Message(), path+".", paths)
			}
		default:
			dropUnlisted(v.Message(), path+".", paths)
		}
	}
}
