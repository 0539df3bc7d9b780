package declaration

// PathsOf returns the fields that a column with this meaning fills: first for a row that is a
// system, and then, where they differ, for one that is a data use or a service.
// The caller must not change them.
func PathsOf(meaning string) []string {
	for _, m := range meanings {
		if m.name == meaning {
			return m.paths
		}
	}
	return nil
}

// meanings are signed in Cell.meaning, so none is renamed or given another field.
var meanings = []struct {
	name  string
	paths []string
}{
	{"name", []string{"deployment.name", "data_use.name", "service.name"}},
	{"summary", []string{"deployment.summary", "data_use.summary", "service.summary"}},
	{"purpose", []string{"deployment.purpose_text", "data_use.purposes"}},
	{"id", []string{"source_id"}},
	{"type", []string{"deployment.type"}},
	{"status", []string{"deployment.status", "service.status"}},
	{"start", []string{"deployment.starts_on", "service.starts_on"}},
	{"end", []string{"deployment.ends_on"}},
	{"office", []string{"deployment.parties", "data_use.parties", "service.competent_body.name"}},
	{"accountable", []string{"deployment.parties", "data_use.parties", "service.competent_body.name"}},
	{"contact", []string{"deployment.parties", "data_use.parties", "service.competent_body.contact"}},
	{"vendor", []string{"deployment.parties", "data_use.parties"}},
	{"units", []string{"deployment.units"}},
	{"site.label", []string{"deployment.sites"}},
	{"site.address", []string{"deployment.sites"}},
	{"site.latitude", []string{"deployment.sites"}},
	{"site.longitude", []string{"deployment.sites"}},
	{"site.easting", []string{"deployment.sites"}},
	{"site.northing", []string{"deployment.sites"}},
	{"site.point", []string{"deployment.sites"}},
	{"site.units", []string{"deployment.sites"}},
	{"site.id", []string{"deployment.sites"}},
	{"site.direction", []string{"deployment.sites"}},
	{"personal_data", []string{"data_use.categories"}},
	{"retention", []string{"data_use.retention"}},
	{"legal_basis", []string{"data_use.legal_basis"}},
	{"recipients", []string{"data_use.recipients"}},
	{"assessment", []string{"deployment.assessments"}},
	{"impact", []string{"deployment.impact_class"}},
	{"sector", []string{"deployment.sectors", "service.sectors"}},
	{"space", []string{"deployment.space"}},
	{"senses_people", []string{"deployment.senses_people"}},
	{"autonomy", []string{"deployment.autonomy"}},
	{"tech", []string{"deployment.tech"}},
	{"capabilities", []string{"deployment.capabilities"}},
	{"purpose_term", []string{"deployment.purpose", "data_use.purposes"}},
	{"oversight", []string{"deployment.human_oversight"}},
	{"alternatives", []string{"deployment.alternatives_considered"}},
	{"appeal", []string{"deployment.appeal"}},
	{"review", []string{"deployment.review_on"}},
	{"public_page", []string{"deployment.public_page"}},
	{"source_code", []string{"deployment.source_code"}},
	{"url", []string{"imported_from", "service.channels"}},
	{"identifiability", []string{"data_use.identifiability"}},
	{"special_categories", []string{"data_use.special_category"}},
	{"subjects", []string{"data_use.subjects"}},
	{"collected_by", []string{"data_use.collected_by"}},
	{"data_source", []string{"data_use.source"}},
	{"storage", []string{"data_use.storage.where"}},
	{"storage_country", []string{"data_use.storage.country"}},
	{"architecture", []string{"data_use.architecture"}},
	{"government_access", []string{"data_use.government_access.mode"}},
	{"refusal", []string{"data_use.refusal.consequence"}},
	{"automated_decision", []string{"data_use.automated_decision"}},
	{"prohibited_uses", []string{"data_use.prohibited_uses"}},
	{"department", []string{"deployment.parties.department", "data_use.parties.department", "service.competent_body.department"}},
	{"postal_address", []string{"deployment.parties.address", "data_use.parties.address"}},
	{"how_it_works", []string{"deployment.how_it_works"}},
	{"proportionality", []string{"deployment.proportionality"}},
	{"task_basis", []string{"deployment.task_basis"}},
	{"legal_class", []string{"deployment.legal_class"}},
	{"controller", []string{"data_use.parties"}},
	{"joint_controller", []string{"data_use.parties"}},
	{"processor", []string{"data_use.parties"}},
	{"transfers", []string{"data_use.storage"}},
	{"safeguards", []string{"data_use.safeguards"}},
	{"recorded_items", []string{"data_use.recorded_items"}},
	{"how_collected", []string{"data_use.how_collected"}},
	{"file_form", []string{"data_use.file_form"}},
	{"requests_address", []string{"data_use.requests_address"}},
	{"site.lot_address", []string{"deployment.sites.lot_address"}},
	{"site.purpose", []string{"deployment.sites.purpose"}},
	{"site.pixels", []string{"deployment.sites.pixels"}},
	{"site.view", []string{"deployment.sites.view"}},
	{"site.kept_for", []string{"deployment.sites.kept_for"}},
	{"site.installed_on", []string{"deployment.sites.installed_on"}},
	{"site.contact", []string{"deployment.sites.contact"}},
	{DetailsMeaning, []string{"deployment.sites"}},
	{"site.as_of", []string{"deployment.sites.as_of"}},
	{"life_event", []string{"service.life_event"}},
}
