package publication

import (
	"fmt"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// AttachmentAt is an attachment with its field path.
type AttachmentAt struct {
	Field      string // path, for example "attachments[0]"
	Attachment *declarationv1.Attachment
}

// Attachments returns every attachment of a body in the order of its fields: those
// beside the record, then an assessment's report.
func Attachments(body *declarationv1.Body) []AttachmentAt {
	var out []AttachmentAt
	for i, a := range declaration.Attachments(body) {
		field := "assessment.report"
		if i < len(body.GetAttachments()) {
			field = item("attachments", i)
		}
		out = append(out, AttachmentAt{field, a})
	}
	return out
}

func (c *checker) checkAttachments() {
	places := len(c.body.GetDeployment().GetSites())
	for _, at := range Attachments(c.body) {
		a := at.Attachment
		places += int(a.GetPlaces())
		switch {
		case c.full():
			return
		case a.Sha256 == nil && !said(a.GetUrl()):
			c.absent("V-01", at.Field, a.GetTitle(), "The attachment has neither a file nor an address.",
				"Name the file, for example  attachments: [plaza-pia.pdf]        or, in an assessment:  report: plaza-pia.pdf")
		case a.GetPart() != nil && declaration.Parts(c.body, a.GetPart().GetSha256()) == nil:
			c.wrong("V-01", at.Field+".part", a.GetTitle(), "The record does not have each part of this file exactly once, with its hash and size.",
				"Attach the whole file, once: it is split into parts for you.")
		case a.GetPlaces() == 0:
		case c.body.GetDeployment() == nil || a.Sha256 == nil || a.GetPart() != nil:
			c.wrong("V-01", at.Field+".places", a.GetTitle(), "Only a deployment's own file of at most 10 MiB can be a list of its places.",
				"Leave places out, and name the file under the sites of a deployment.")
		case declaration.WithholdsSites(c.body):
			c.wrong("V-01", at.Field, a.GetTitle(), "The sites are withheld, but this attachment would show them.",
				"Only as many sites as the record itself holds can be withheld, at most 2,000. Leave the list out, or do not withhold it.")
		case places > declaration.MaxSites:
			c.wrong("V-01", at.Field+".places", fmt.Sprint(places), "One system has at most 250,000 places.", "Divide the list between several systems.")
		}
	}
}
