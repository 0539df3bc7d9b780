package importer

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// isService reports whether the row becomes a service.
func (r *row) isService() bool { return r.im.Mapping.Rows == mapping.Services }

// service gives the row a draft of a service. Its deployment is in no draft, and only collects what
// both kinds have.
func (r *row) service() {
	r.d = r.im.newDraft(r.lang)
	r.d.Body.Record = &declarationv1.Body_Service{Service: &declarationv1.Service{}}
	r.coded = map[valueKey]bool{}
	r.dep = &declarationv1.Deployment{}
}

// describeService fills all that the row says.
func (r *row) describeService() {
	s := r.d.Body.GetService()
	if v, ok := r.first(mapping.Name); ok {
		s.Name = r.local(r.fit(v, r.line(v), maxName, "service.name"))
		r.translate(s.Name, maxName, mapping.Name)
	}
	if v, text := r.joined(mapping.Summary); !r.summary(v, text) {
		r.inPart(mapping.Summary)
		if r.dep.Summary == nil { // The list of services shows nothing else.
			short, _ := shorten(text, maxSummary)
			r.summary(v, short)
		}
	}
	s.Summary = r.dep.Summary

	r.accountable()
	r.whereabouts()
	if len(r.dep.Parties) > 0 {
		s.CompetentBody = r.dep.Parties[0]
	}

	if v, ok := r.first(mapping.URL); ok {
		if address := r.url(v); address != "" {
			s.Channels = []*declarationv1.Channel{{Kind: declarationv1.ChannelKind_CHANNEL_KIND_WEB.Enum(), Url: &address}}
		}
	}

	for _, f := range r.im.plain {
		r.setPlain(f)
	}
	s.Status = r.dep.Status
	s.StartsOn = r.dep.StartsOn
	s.Sectors = r.dep.Sectors
	r.notes()
}
