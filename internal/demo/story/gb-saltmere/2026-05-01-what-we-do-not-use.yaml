declares_none: [wifi_tracking, gunshot_detection]
since: 2026-05-01
until: 2028-03-31
---
commitment: no-predictive-policing
kind: negative_statement
negative: predictive_policing, since 2026-05-01, until 2028-04-30
---
deployment: coast-drone
name: Coast rescue drone
summary: A drone searches the mudflats when somebody is cut off by the tide.
type: robot_or_drone
sector: safety_resilience_infrastructure
status: in use since 2026-05-01
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency - Find people before the tide does.
vendor: Ternflug Robotik GmbH (DE)
units: 1
sites:
  - Lifeboat station - 53.5561 -0.1033
review_on: 2028-04-30
data:
  - use: coast-drone-data
    name: Search video
    summary: Video from each search flight.
    categories: [Picture, Location]
    from: sensor, by government
    keeps:
      - search video - identifiable - 14 days
    special_category: no
    purpose: fire_emergency
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: coast-drone-pia
  kind: DPIA
  completed: 2026-03-24
  valid_until: 2029-03-18
  assessor: Harrow and Finch Privacy LLP (GB), external
  lifecycle: all
  criteria:
    - The purpose cannot be met with less data - met
    - Deletion is automatic and was tested - met
  asked: [residents 2026-02-17, legal_expert 2026-03-10]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The drone flies only after an emergency call, and films only beyond the sea wall.
---
amend: high-street-data
reason: No request for video came later than two weeks.
set:
  keeps[street video]: 14 days
