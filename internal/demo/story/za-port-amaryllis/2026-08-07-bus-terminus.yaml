deployment: terminus
name: Watchlist face matching
summary: Twelve cameras compare faces at the terminus with pictures of wanted and missing people.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2026-08-07
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: safety_security
purpose_text: Find wanted and missing people.
vendor:
  name: Visagrid Analytics Ltd
  country: GB
units: 12
sites:
  - label: Terminus hall
    point:
      latitude: "-33.9186"
      longitude: 25.5665
  - label: Platform A
    point:
      latitude: "-33.9158"
      longitude: 25.5703
  - label: Platform D
    point:
      latitude: "-33.9168"
      longitude: 25.5698
withheld: {field_path: deployment.sites, reason: security, review_on: 2026-11-12}
review_on: 2028-08-06
data:
  - use: terminus-data
    name: Face pictures
    summary: A picture and a template of everybody who passes.
    categories: [Picture, FacialPrint]
    source: sensor
    collected_by: government
    keeps:
      - what: face pictures
        identifiability: identifiable
        mode: fixed
        duration: 14 days
    special_category: yes
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Public Safety By-law s. 9
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: routine
      circumstances: normal_times
      authorisation: contract
      legal_basis:
        term: legal_obligation
        citation: Disaster Management By-law s. 27
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
exemption:
  ground: not_yet_assessed
  review_on: 2026-11-02
