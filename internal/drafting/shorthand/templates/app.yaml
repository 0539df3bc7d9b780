# An app for residents or visitors, and the data that people give to it.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

deployment: ?  # e.g. city-app
# The name and what it does, in words for residents; {nl: …, en: …} gives more languages.
name: ?  # e.g. City app
summary: ?  # e.g. Report a broken lamp, pay for parking, follow a request.
type: app
sector: ?  # e.g. government_services
# planned, procurement, development, pilot, in_use, suspended, retired
status: ?  # e.g. in_use
# Since when: 2026-12-14, 2026-12 or 2026; or write start_unknown: yes
starts_on: ?  # e.g. 2024-03
space: online
senses_people: no
tech: []
# high, moderate, low, not_assessed
impact: ?  # e.g. low
# What it is for; list: cityproof codes purpose
purpose: ?  # e.g. agency_interaction
purpose_text: ?  # e.g. One place for dealing with the city
# The period is per_year, per_month or in_total
# budget: {amount: 120000, currency: EUR, period: per_year}
{{- if not .Accountable}}
# The body that answers for it
accountable: ?  # e.g. City of Kanaalstad, public services
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. privacy@kanaalstad.example
{{- end}}
# vendor: {name: App Makers Ltd, country: IE}
# source_code: https://code.kanaalstad.example/city-app
data:
  - use: ?  # e.g. app-reports
    name: ?  # e.g. Reports made in the app
    summary: ?  # e.g. What is broken, where, and an e-mail address for the answer.
    # list: cityproof codes data
    categories: ?  # e.g. [EmailAddress, CurrentLocation]
    source: data_subject
    collected_by: government
    # What is kept, and how long. Identifiability: none, de_identified, pseudonymous, identifiable
    # Mode: not_retained, fixed (with duration), until_date (with until), until_event (with event), indeterminate, endless
    keeps:
      - what: ?  # e.g. report
        identifiability: ?  # e.g. identifiable
        mode: ?  # e.g. fixed
        duration: ?  # e.g. 1 year
    special_category: no
    purpose:
      term: ?  # e.g. agency_interaction
      text: ?  # e.g. Repairing what is reported
    # list: cityproof codes legal_basis. Consent needs withdrawal: how
    legal_basis:
      term: ?  # e.g. public_task
      citation: ?  # e.g. Municipalities Act art. 108
    # decentralised_multi_operator, single_operator, government_central, on_device
    architecture: ?  # e.g. government_central
{{- if not .Stored}}
    stored:
      # local, city_cloud, third_party_cloud, shared_governance
      where: ?  # e.g. city_cloud
      country: ?  # e.g. NL
{{- end}}
    # none, assistive, partial, full
    decides: ?  # e.g. none
    # none, or the keys mode, circumstances, authorisation and legal_basis, as in: cityproof new camera
    police: ?  # e.g. none
    rights: [access, correction, erasure]
    # What happens to somebody who refuses: none, alternative_offered, service_limited, service_denied, …
    refusal:
      consequence: ?  # e.g. alternative_offered
      text: ?  # e.g. The same can be done by telephone or at the counter.
# By when the assessment is owed. If it is done, write assessment: NICKNAME instead; see cityproof new assessment
exemption:
  ground: not_yet_assessed
  review_on: ?  # e.g. 2027-02-01
