deployment: stadium
name: Stadium face matching
summary: On match days six cameras compare faces at the turnstiles with a list of people whom a court has banned.
type: camera_system
sector: safety_resilience_infrastructure
status: in use since 2026-07-10
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: safety_security - Enforce football banning orders.
vendor: Visagrid Analytics Ltd (GB)
units: 6
sites:
  - North stand - 53.5450 -0.1131
  - Away gate - 53.5449 -0.1188
  - Family gate - 53.5424 -0.1135
review_on: 2028-07-09
data:
  - use: stadium-data
    name: Face templates
    summary: A template of each face, and a picture of each possible match.
    categories: [Picture, FacialPrint]
    from: sensor, by government
    keeps:
      - face templates - identifiable - 24 hours
    special_category: yes
    purpose: safety_security
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: routine, normal_times, contract, legal_obligation, Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: stadium-pia
  kind: DPIA
  completed: 2026-05-24
  valid_until: 2029-05-18
  assessor: Harrow and Finch Privacy LLP (GB), external
  lifecycle: all
  criteria:
    - The purpose cannot be met with less data - partly
    - Deletion is automatic and was tested - met
  asked: [residents 2026-04-19, legal_expert 2026-05-10]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: In the trial 4 of 31 alerts were wrong, three of them for Black supporters. A steward must check identity before anybody is stopped.
