deployment: flood-phones
name: Flood evacuation map
summary: During the flood emergency, mobile networks report which phones are still in evacuated areas.
type: data_platform
sector: safety_resilience_infrastructure
status: in use
starts_on: 2026-06-12
space: none
senses_people: no
tech: [cellular]
capabilities: [mobile_phone_tracking]
autonomy: human_decides
impact: high
purpose: fire_emergency
purpose_text: Find people who were left behind.
vendor:
  name: Karoo Signal (Pty) Ltd
  country: ZA
review_on: 2028-06-11
data:
  - use: flood-phones-data
    name: Phone locations
    summary: Number and nearest mast, every 15 minutes.
    categories: [Location, movement_pattern]
    source: controller_records
    collected_by: government
    keeps:
      - what: phone locations
        identifiability: identifiable
        mode: fixed
        duration: 90 days
    special_category: no
    purpose: fire_emergency
    legal_basis:
      term: public_interest
      citation: Public Safety By-law s. 9
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    government_access:
      mode: conditional
      levels: [law_enforcement, national]
      circumstances: crisis_only
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: Disaster Management By-law s. 27
      crisis_ends_on: 2026-09-12
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: flood-phones-pia
  kind: PIA
  completed: 2026-04-28
  valid_until: 2029-04-22
  assessor:
    party:
      name: Ndlovu Marais Advisory
      role: auditor
      country: ZA
    independence: external
  lifecycle: all
  criteria:
    - text: The need is shown with figures
      result: met
    - text: Only named staff have access
      result: met
  asked:
    - group: residents
      held_on: 2026-03-24
    - group: legal_expert
      held_on: 2026-04-14
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The map is justified for the emergency only. Police access must end with it.
---
notice: emergency_access
about: flood-phones-data
text: The mayor has declared a flood emergency. Police may see phone locations in the evacuated areas for three months.
