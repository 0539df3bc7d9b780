deployment: stadium
name: Watchlist face matching
summary: On match days six cameras compare faces at the turnstiles with a list of people whom a court has banned.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2026-07-10
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: safety_security
purpose_text: Enforce football banning orders.
vendor:
  name: Visagrid Analytics Ltd
  country: GB
units: 6
sites:
  - label: North stand
    point:
      latitude: 53.5450
      longitude: "-0.1131"
  - label: Away gate
    point:
      latitude: 53.5449
      longitude: "-0.1188"
  - label: Family gate
    point:
      latitude: 53.5424
      longitude: "-0.1135"
review_on: 2028-07-09
data:
  - use: stadium-data
    name: Face templates
    summary: A template of each face, and a picture of each possible match.
    categories: [Picture, FacialPrint]
    source: sensor
    collected_by: government
    keeps:
      - what: face templates
        identifiability: identifiable
        mode: fixed
        duration: 24 hours
    special_category: yes
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: routine
      circumstances: normal_times
      authorisation: contract
      legal_basis:
        term: legal_obligation
        citation: Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: stadium-pia
  kind: DPIA
  method: ISO/IEC 29134
  based_on: [{origin: kanaalstad.example/log, subject: asm/3}]
  completed: 2026-05-24
  valid_until: 2029-05-18
  assessor:
    party:
      name: Harrow and Finch Privacy LLP
      role: auditor
      country: GB
    independence: external
  lifecycle: all
  criteria:
    - text: The purpose cannot be met with less data
      result: partly
    - text: Deletion is automatic and was tested
      result: met
  asked:
    - group: residents
      held_on: 2026-04-19
    - group: legal_expert
      held_on: 2026-05-10
  outcome: risks_mitigated
  recommendation: continue
  public_summary: In the trial 4 of 31 alerts were wrong, three of them for Black supporters. A steward must check identity before anybody is stopped.
