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
# planned, procurement, development, pilot, in_use, suspended, retired
status: ?  # e.g. in_use
# Since when: 2026-12-14, 2026-12 or 2026; or write start_unknown: yes
starts_on: ?  # e.g. 2021-05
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
# What it is for; list: cityproof codes purpose
purpose: ?  # e.g. FraudPreventionAndDetection
purpose_text: ?  # e.g. Choosing files for re-examination
# human_oversight: A member of staff reads every file before anything is decided.
# appeal: Object within six weeks.
# The period is per_year, per_month or in_total
# budget: {amount: 120000, currency: EUR, period: per_year}
{{- if not .Accountable}}
# The body that answers for it
accountable: ?  # e.g. City of Kanaalstad, social affairs
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. privacy@kanaalstad.example
{{- end}}
# vendor: {name: Clear Systems Ltd, country: IE}
# source_id: nl-algoritmeregister:11136893
data:
  - use: ?  # e.g. benefit-files
    name: ?  # e.g. Benefit files
    summary: ?  # e.g. Income, housing and earlier decisions.
    # list: cityproof codes data
    categories: ?  # e.g. [Income, HomeLocation]
    # data_subject, sensor, controller_records, third_party, public_source, data_broker
    source: ?  # e.g. controller_records
    # government, company, joint, citizen, other_government
    collected_by: ?  # e.g. government
    # What is kept, and how long. Identifiability: none, de_identified, pseudonymous, identifiable
    # Mode: not_retained, fixed (with duration), until_date (with until), until_event (with event), indeterminate, endless
    keeps:
      - what: ?  # e.g. case file
        identifiability: ?  # e.g. identifiable
        mode: ?  # e.g. fixed
        duration: ?  # e.g. 5 years
    # health, belief, origin, biometrics and the like
    special_category: ?  # e.g. no
    purpose:
      term: ?  # e.g. FraudPreventionAndDetection
      text: ?  # e.g. Choosing files for re-examination
    # list: cityproof codes legal_basis
    legal_basis:
      term: ?  # e.g. legal_obligation
      citation: ?  # e.g. Participation Act art. 53a
    # decentralised_multi_operator, single_operator, government_central, on_device
    architecture: ?  # e.g. government_central
{{- if not .Stored}}
    stored:
      # local, city_cloud, third_party_cloud, shared_governance
      where: ?  # e.g. city_cloud
      country: ?  # e.g. NL
{{- end}}
    # none, assistive, partial, full
    decides: ?  # e.g. assistive
    # none, or the keys mode, circumstances, authorisation and legal_basis, as in: cityproof new camera
    police: ?  # e.g. none
    # list: cityproof codes right
    rights: ?  # e.g. [access, correction, contest]
    # Needed where the person gives the data: what happens to somebody who refuses
    # refusal: {consequence: service_limited, text: The request takes longer.}
# By when the assessment is owed. If it is done, write assessment: NICKNAME instead; see cityproof new assessment
exemption:
  ground: not_yet_assessed
  review_on: ?  # e.g. 2027-02-01
