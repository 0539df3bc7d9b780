# An algorithm or AI: what it does, the data that it uses, and its assessment.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

deployment: ?  # e.g. benefit-risk-model
# The name and what it does, in words for residents; {nl: …, en: …} gives more languages.
name: ?  # e.g. Benefit risk model
summary: ?  # e.g. Ranks files for re-examination. A member of staff decides.
type: algorithm_or_ai
# social_care, government_services, health, civil_status, city_management, …
sector: ?  # e.g. social_care
# planned, procurement, development, pilot, in use, suspended, retired; since when (2021-05-01, 2021-05, 2021 or unknown)
status: ?  # e.g. in use since 2021-05
space: none
# no, incidentally, yes: whether sensors see people; files about people are not sensing
senses_people: no
tech: []
# list: cityproof codes capability
# capabilities: [fraud_risk_scoring]
# human_decides, human_executes, autonomous, not_applicable
# autonomy: human_decides
# high, moderate, low, not_assessed
impact: ?  # e.g. high
# CODE - what for; list: cityproof codes purpose
purpose: ?  # e.g. FraudPreventionAndDetection - Choosing files for re-examination
# human_oversight: A member of staff reads every file before anything is decided.
# appeal: Object within six weeks.
# AMOUNT CURRENCY, then per year, per month or in total
# budget: 120000 EUR per year
{{- if not .Accountable}}
# The body that answers for it: NAME (COUNTRY CODE)
accountable: ?  # e.g. City of Kanaalstad, social affairs
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. privacy@kanaalstad.example
{{- end}}
# vendor: Clear Systems Ltd (IE)
# source_id: nl-algoritmeregister:11136893
data:
  - use: ?  # e.g. benefit-files
    name: ?  # e.g. Benefit files
    summary: ?  # e.g. Income, housing and earlier decisions.
    # list: cityproof codes data
    categories: ?  # e.g. [Income, HomeLocation]
    # data_subject, sensor, controller_records, third_party, public_source, data_broker; by government, company, joint, …
    from: ?  # e.g. controller_records, by government
    # WHAT - none|de_identified|pseudonymous|identifiable - none|5 years|until EVENT|indeterminate|endless
    keeps: ?  # e.g. [case file - identifiable - 5 years]
    # health, belief, origin, biometrics and the like
    special_category: ?  # e.g. no
    purpose: ?  # e.g. FraudPreventionAndDetection - Choosing files for re-examination
    # list: cityproof codes legal_basis; then the law
    legal_basis: ?  # e.g. legal_obligation, Participation Act art. 53a
    # decentralised_multi_operator, single_operator, government_central, on_device
    architecture: ?  # e.g. government_central
{{- if not .Stored}}
    # local, city_cloud, third_party_cloud, shared_governance; and the country
    stored: ?  # e.g. city_cloud NL
{{- end}}
    # none, assistive, partial, full
    decides: ?  # e.g. assistive
    # none, or MODE, CIRCUMSTANCES, AUTHORISATION, LEGAL BASIS, LAW
    police: ?  # e.g. none
    # list: cityproof codes right
    rights: ?  # e.g. [access, correction, contest]
    # Needed where the person gives the data: what happens to somebody who refuses
    # refusal: service_limited - The request takes longer.
# An assessment that is done has a document of its own (assessment: NICKNAME), or stands here.
assessment: ?  # e.g. owed by 2027-02-01
