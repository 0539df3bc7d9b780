# A digital twin or a virtual city: what it shows, and what feeds it.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

deployment: ?  # e.g. harbour-twin
# The name and what it does, in words for residents; {nl: …, en: …} gives more languages.
name: ?  # e.g. Harbour in 3D
summary: ?  # e.g. A model of the harbour in which plans can be seen before they are built.
# digital_twin, or virtual_city that people visit
type: ?  # e.g. digital_twin
sector: ?  # e.g. digital_twin
# planned, procurement, development, pilot, in_use, suspended, retired
status: ?  # e.g. in_use
# Since when: 2026-12-14, 2026-12 or 2026; or write start_unknown: yes
starts_on: ?  # e.g. 2026
space: virtual
# no, incidentally, yes: also through the sensors that feed it
senses_people: ?  # e.g. no
tech: []
# high, moderate, low, not_assessed
impact: ?  # e.g. low
# What it is for; list: cityproof codes purpose
purpose: ?  # e.g. planning_decision_making
purpose_text: ?  # e.g. Seeing what a plan changes
# Sensors that feed it, by nickname or number; or, where nothing live does, why not
# feeds: [water-level-gauges]
no_live_feed: ?  # e.g. The model is made from maps and drawings once a year.
# Deployments in the street that it mirrors
# mirrors: [quay-lights]
# The period is per_year, per_month or in_total
# budget: {amount: 120000, currency: EUR, period: per_year}
{{- if not .Accountable}}
# The body that answers for it
accountable: ?  # e.g. City of Kanaalstad, urban planning
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. planning@kanaalstad.example
{{- end}}
# public_page: https://kanaalstad.example/twin
# Where it holds personal data, say which, as in: cityproof new platform
