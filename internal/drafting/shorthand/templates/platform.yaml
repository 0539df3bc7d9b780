# A data platform: what it joins, for whom, and whether there are personal data in it.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

deployment: ?  # e.g. mobility-platform
# The name and what it does, in words for residents; {nl: …, en: …} gives more languages.
name: ?  # e.g. Mobility data platform
summary: ?  # e.g. Joins counts of traffic, parking and public transport for planners.
type: data_platform
sector: ?  # e.g. mobility_delivery
# planned, procurement, development, pilot, in_use, suspended, retired
status: ?  # e.g. pilot
# Since when: 2026-12-14, 2026-12 or 2026; or write start_unknown: yes
starts_on: ?  # e.g. 2026-09
space: ?  # e.g. online
# no, incidentally, yes
senses_people: ?  # e.g. no
tech: []
# high, moderate, low, not_assessed
impact: ?  # e.g. low
# What it is for; list: cityproof codes purpose
purpose: ?  # e.g. planning_decision_making
purpose_text: ?  # e.g. Planning roads and bus lines
# The period is per_year, per_month or in_total
# budget: {amount: 120000, currency: EUR, period: per_year}
{{- if not .Accountable}}
# The body that answers for it
accountable: ?  # e.g. City of Kanaalstad, mobility
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. data@kanaalstad.example
{{- end}}
# Who runs it
# operator: {name: Cloud Ltd, country: IE}
# Sensors that feed it, by nickname or number
# feeds: [bicycle-counters]
data:
  - use: ?  # e.g. traffic-counts
    name: ?  # e.g. Counts of traffic
    summary: ?  # e.g. Numbers by street and hour. Nobody can be recognised in them.
    # list: cityproof codes data; NonPersonalData where there are none
    categories: ?  # e.g. [NonPersonalData]
    # data_subject, sensor, controller_records, third_party, public_source, data_broker
    source: ?  # e.g. sensor
    # government, company, joint, citizen, other_government
    collected_by: ?  # e.g. government
    # What is kept, and how long. Identifiability: none, de_identified, pseudonymous, identifiable
    # Mode: not_retained, fixed (with duration), until_date (with until), until_event (with event), indeterminate, endless
    keeps:
      - what: ?  # e.g. counts
        identifiability: ?  # e.g. none
        mode: ?  # e.g. fixed
        duration: ?  # e.g. 5 years
    special_category: no
    purpose:
      term: ?  # e.g. planning_decision_making
      text: ?  # e.g. Planning roads and bus lines
    # Needed for personal data; list: cityproof codes legal_basis
    # legal_basis: {term: official_authority, citation: Road Traffic Act art. 2}
    # decentralised_multi_operator (two storages with an operator each), single_operator, government_central, on_device
    architecture: ?  # e.g. government_central
{{- if not .Stored}}
    stored:
      # local, city_cloud, third_party_cloud, shared_governance
      where: ?  # e.g. city_cloud
      country: ?  # e.g. NL
{{- end}}
    decides: none
    # Who else gets the data; roles: data_processor, joint_controller, third_party
    # recipients: {party: {role: third_party, name: Routes Ltd, country: IE}, purpose: planning_decision_making}
    # Needed for personal data that a company collects or that come from public space
    # police: none
    # Needed for personal data
    # rights: [access, correction]
# Needed for personal data or high impact: an assessment's nickname, or when it is owed
# assessment: mobility-pia
# exemption: {ground: not_yet_assessed, review_on: 2027-02-01}
