# An app for residents or visitors, and the data that people give to it.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

deployment: ?  # e.g. city-app
# The name and what it does, in words for residents; {nl: …, en: …} gives more languages.
name: ?  # e.g. City app
summary: ?  # e.g. Report a broken lamp, pay for parking, follow a request.
type: app
sector: ?  # e.g. government_services
# planned, procurement, development, pilot, in use, suspended, retired; since when
status: ?  # e.g. in use since 2024-03
space: online
senses_people: no
tech: []
# high, moderate, low, not_assessed
impact: ?  # e.g. low
# CODE - what for; list: cityproof codes purpose
purpose: ?  # e.g. agency_interaction - One place for dealing with the city
# AMOUNT CURRENCY, then per year, per month or in total
# budget: 120000 EUR per year
{{- if not .Accountable}}
# The body that answers for it: NAME (COUNTRY CODE)
accountable: ?  # e.g. City of Kanaalstad, public services
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. privacy@kanaalstad.example
{{- end}}
# vendor: App Makers Ltd (IE)
# source_code: https://code.kanaalstad.example/city-app
data:
  - use: ?  # e.g. app-reports
    name: ?  # e.g. Reports made in the app
    summary: ?  # e.g. What is broken, where, and an e-mail address for the answer.
    # list: cityproof codes data
    categories: ?  # e.g. [EmailAddress, CurrentLocation]
    from: data_subject, by government
    # WHAT - none|de_identified|pseudonymous|identifiable - none|1 year|until EVENT|indeterminate|endless
    keeps: ?  # e.g. [report - identifiable - 1 year]
    special_category: no
    purpose: ?  # e.g. agency_interaction - Repairing what is reported
    # list: cityproof codes legal_basis; then the law. Consent needs withdrawal: how
    legal_basis: ?  # e.g. public_task, Municipalities Act art. 108
    # decentralised_multi_operator, single_operator, government_central, on_device
    architecture: ?  # e.g. government_central
{{- if not .Stored}}
    # local, city_cloud, third_party_cloud, shared_governance; and the country
    stored: ?  # e.g. city_cloud NL
{{- end}}
    # none, assistive, partial, full
    decides: ?  # e.g. none
    # none, or MODE, CIRCUMSTANCES, AUTHORISATION, LEGAL BASIS, LAW
    police: ?  # e.g. none
    rights: [access, correction, erasure]
    # What happens to somebody who refuses: none, alternative_offered, service_limited, service_denied, …
    refusal: ?  # e.g. alternative_offered - The same can be done by telephone or at the counter.
assessment: ?  # e.g. owed by 2027-02-01
