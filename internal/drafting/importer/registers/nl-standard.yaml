# Publication standard 1.0 of the Dutch Algorithm Register, which its own downloads follow.
type: algorithm_or_ai
dates: mixed
columns:
  lars: id
  algorithm_id: id
  name: name
  description_short: summary
  goal: purpose
  organization: accountable
  contact_email: contact
  provider: vendor
  status: status
  begin_date: start
  end_date: end
  publication_category: impact
  human_intervention: oversight
  website: public_page
  publiccode: source_code
  url: url
  proportionality: proportionality
  lawful_basis: task_basis
  methods_and_models: how_it_works
  category: {to: text, about: deployment.sectors, why: "only the themes Verkeer, Natuur en milieu, and Zorg en gezondheid fill a sector: choose one for any other"}
  risks: {to: text, about: assessment.risks}
  lawful_basis_grouping: {to: text, as: legal_basis, about: data_use.legal_basis}
  process_index_url: {to: text, about: data_use.legal_basis}
  impacttoetsen: {to: text, as: assessment, about: deployment.assessments}
  impacttoetsen_grouping: {to: text, as: assessment, about: deployment.assessments}
  dpia: {to: text, as: assessment, about: deployment.assessments}
  source_data: {to: text, as: recorded_items, about: data_use.categories}
  source_data_grouping: {to: text, as: recorded_items, about: data_use.categories}
  source_id: unused
  lang: unused
  tags: unused
  uuid: unused
  standard_version: unused
  publication_dt: unused
  org_id: unused
  owner: unused
  state: unused
