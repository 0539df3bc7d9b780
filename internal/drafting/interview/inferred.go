package interview

import (
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file holds what follows for a table's row. Nobody reads each of many rows, so nothing is filled in
// because it is usual: a value is inferred from her answers, her table or the law, or else it is asked.

// isFromTable reports whether the batch is a row of a table, or completes one that was published as it is.
func (b *Batch) isFromTable() bool { return b.imported() || b.Completes(b.Drafts[0]) }

// hasCell reports whether the row has words with one of some meanings. They may say otherwise than the answers.
func (b *Batch) hasCell(meanings ...string) bool {
	return slices.ContainsFunc(b.Drafts, func(d *draft.Draft) bool { return declaration.Words(d.Body, meanings...) != nil })
}

// accessAndCorrection are the countries whose law lets everybody see and correct their data, whatever the
// legal basis: the EEA and the United Kingdom (GDPR, Articles 15 and 16), Japan (APPI, Articles 76 and 90)
// and Korea (PIPA, Articles 35 and 36). The right to object depends on the basis (GDPR, Article 21).
const accessAndCorrection = "AT BE BG CY CZ DE DK EE ES FI FR GB GR HR HU IE IS IT JP KR LI LT LU LV MT NL NO PL PT RO SE SI SK"

// rightsByLaw returns the rights that need no answer in a country, or nil.
func rightsByLaw(country string) []string {
	if len(country) != 2 || !strings.Contains(accessAndCorrection, country) {
		return nil
	}
	return in("DTPR_RIGHT", "right_access right_correction")
}

// namesPartner reports whether the row names somebody who may collect or hold the data for the city.
func (b *Batch) namesPartner() bool {
	isPartner := func(p *declarationv1.Party) bool {
		return slices.Contains([]declarationv1.PartyRole{declarationv1.PartyRole_PARTY_ROLE_VENDOR,
			declarationv1.PartyRole_PARTY_ROLE_DATA_PROCESSOR}, p.GetRole())
	}
	for _, d := range b.Drafts {
		if slices.ContainsFunc(d.Body.GetDeployment().GetParties(), isPartner) || slices.ContainsFunc(d.Body.GetDataUse().GetParties(), isPartner) {
			return true
		}
	}
	return b.hasCell("vendor", "processor", "joint_controller")
}

// inferHandling is assumeHandling for a table's row.
func (b *Batch) inferHandling(all *derivations) {
	guess := b.l.Say("complete.from.guess")
	isFirstHand := slices.Contains([]string{"data_subject", "sensor", "controller_records"}, b.first("data_use.source"))
	if isFirstHand && !b.isPlatform() && !b.namesPartner() && !b.hasCell("collected_by") {
		all.add(guess, "data_use.collected_by", "government")
	}
	isKeptByCity := slices.Contains([]string{"local", "city_cloud"}, b.first("data_use.storage[0].where"))
	if isKeptByCity && !b.isPlatform() && b.first("data_use.collected_by") == "government" && !b.hasCell("architecture") {
		all.add(guess, "data_use.architecture", "government_central")
	}
	isCompelled := slices.Contains([]string{"statutory_request", "court_order"}, b.first(access+".authorisation"))
	if isCompelled && b.has(policeLaw+".citation") {
		all.add(guess, policeLaw+".term", "DPV_LEGAL_BASIS:LegalObligation")
	}
}

// askAfter keeps a table from asking a question before the answers from which it may follow.
func (b *Batch) askAfter(q *Question, paths ...string) *Question {
	q.Optional = b.imported() && slices.ContainsFunc(paths, func(path string) bool { return !b.has(path) })
	return q
}
