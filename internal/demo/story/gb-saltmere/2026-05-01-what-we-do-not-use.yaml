declares_none: [wifi_tracking, gunshot_detection]
since: 2026-05-01
until: 2028-03-31
---
commitment: no-predictive-policing
kind: negative_statement
negative:
  term: predictive_policing
  since: 2026-05-01
  until: 2028-04-30
---
deployment: coast-drone
name: Emergency drones
summary: A drone searches the mudflats when somebody is cut off by the tide.
type: robot_or_drone
sector: safety_resilience_infrastructure
status: in use
starts_on: 2026-05-01
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency
purpose_text: Find people before the tide does.
vendor:
  name: Ternflug Robotik GmbH
  country: DE
units: 1
sites:
  - label: Lifeboat station
    point:
      latitude: 53.5561
      longitude: "-0.1033"
review_on: 2028-04-30
data:
  - use: coast-drone-data
    name: Search video
    summary: Video from each search flight.
    categories: [Picture, Location]
    source: sensor
    collected_by: government
    keeps:
      - what: search video
        identifiability: identifiable
        mode: fixed
        duration: 14 days
    special_category: no
    purpose: fire_emergency
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: coast-drone-pia
  kind: DPIA
  completed: 2026-03-24
  valid_until: 2029-03-18
  assessor:
    party:
      name: Harrow and Finch Privacy LLP
      role: auditor
      country: GB
    independence: external
  lifecycle: all
  criteria:
    - text: The purpose cannot be met with less data
      result: met
    - text: Deletion is automatic and was tested
      result: met
  asked:
    - group: residents
      held_on: 2026-02-17
    - group: legal_expert
      held_on: 2026-03-10
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The drone flies only after an emergency call, and films only beyond the sea wall.
---
amend: high-street-data
reason: No request for video came later than two weeks.
set:
  keeps[street video]: 14 days
