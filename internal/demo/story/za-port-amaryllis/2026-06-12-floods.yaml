deployment: flood-phones
name: Flood evacuation map
summary: During the flood emergency, mobile networks report which phones are still in evacuated areas.
type: data_platform
sector: safety_resilience_infrastructure
status: in use since 2026-06-12
space: none
senses_people: no
tech: [cellular]
capabilities: [mobile_phone_tracking]
autonomy: human_decides
impact: high
purpose: fire_emergency - Find people who were left behind.
vendor: Karoo Signal (Pty) Ltd (ZA)
review_on: 2028-06-11
data:
  - use: flood-phones-data
    name: Phone locations
    summary: Number and nearest mast, every 15 minutes.
    categories: [Location, movement_pattern]
    from: controller_records, by government
    keeps:
      - phone locations - identifiable - 90 days
    special_category: no
    purpose: fire_emergency
    legal_basis: public_interest, Public Safety By-law s. 9
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    government_access:
      mode: conditional
      levels: [law_enforcement, national]
      circumstances: crisis_only
      authorisation: statutory_request
      legal_basis: legal_obligation, Disaster Management By-law s. 27
      crisis_ends_on: 2026-09-12
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: flood-phones-pia
  kind: PIA
  completed: 2026-04-28
  valid_until: 2029-04-22
  assessor: Ndlovu Marais Advisory (ZA), external
  lifecycle: all
  criteria:
    - The need is shown with figures - met
    - Only named staff have access - met
  asked: [residents 2026-03-24, legal_expert 2026-04-14]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The map is justified for the emergency only. Police access must end with it.
---
notice: emergency_access
about: flood-phones-data
text: The mayor has declared a flood emergency. Police may see phone locations in the evacuated areas for three months.
