# A data platform: what it joins, for whom, and whether there are personal data in it.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

deployment: ?  # e.g. mobility-platform
# The name and what it does, in words for residents; {nl: …, en: …} gives more languages.
name: ?  # e.g. Mobility data platform
summary: ?  # e.g. Joins counts of traffic, parking and public transport for planners.
type: data_platform
sector: ?  # e.g. mobility_delivery
# planned, procurement, development, pilot, in use, suspended, retired; since when
status: ?  # e.g. pilot since 2026-09
space: ?  # e.g. online
# no, incidentally, yes
senses_people: ?  # e.g. no
tech: []
# high, moderate, low, not_assessed
impact: ?  # e.g. low
# CODE - what for; list: cityproof codes purpose
purpose: ?  # e.g. planning_decision_making - Planning roads and bus lines
# AMOUNT CURRENCY, then per year, per month or in total
# budget: 120000 EUR per year
{{- if not .Accountable}}
# The body that answers for it: NAME (COUNTRY CODE)
accountable: ?  # e.g. City of Kanaalstad, mobility
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. data@kanaalstad.example
{{- end}}
# Who runs it: NAME (COUNTRY CODE)
# operator: Cloud Ltd (IE)
# Sensors that feed it, by nickname or number
# feeds: [bicycle-counters]
data:
  - use: ?  # e.g. traffic-counts
    name: ?  # e.g. Counts of traffic
    summary: ?  # e.g. Numbers by street and hour. Nobody can be recognised in them.
    # list: cityproof codes data; NonPersonalData where there are none
    categories: ?  # e.g. [NonPersonalData]
    # data_subject, sensor, controller_records, third_party, public_source, data_broker; by government, company, joint, …
    from: ?  # e.g. sensor, by government
    # WHAT - none|de_identified|pseudonymous|identifiable - none|5 years|until EVENT|indeterminate|endless
    keeps: ?  # e.g. [counts - none - 5 years]
    special_category: no
    purpose: ?  # e.g. planning_decision_making - Planning roads and bus lines
    # Needed for personal data; list: cityproof codes legal_basis; then the law
    # legal_basis: official_authority, Road Traffic Act art. 2
    # decentralised_multi_operator (two storages with an operator each), single_operator, government_central, on_device
    architecture: ?  # e.g. government_central
{{- if not .Stored}}
    # local, city_cloud, third_party_cloud, shared_governance; and the country
    stored: ?  # e.g. city_cloud NL
{{- end}}
    decides: none
    # Who else gets the data: ROLE NAME (COUNTRY CODE) - PURPOSE; roles: data_processor, joint_controller, third_party
    # recipients: third_party Routes Ltd (IE) - planning_decision_making
    # Needed for personal data that a company collects or that come from public space
    # police: none
    # Needed for personal data
    # rights: [access, correction]
# Needed for personal data or high impact: an assessment's nickname, or when it is owed
# assessment: owed by 2027-02-01
