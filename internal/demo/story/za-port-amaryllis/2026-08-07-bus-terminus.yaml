deployment: terminus
name: Bus terminus face search
summary: Twelve cameras compare faces at the terminus with pictures of wanted and missing people.
type: camera_system
sector: safety_resilience_infrastructure
status: in use since 2026-08-07
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: safety_security - Find wanted and missing people.
vendor: Visagrid Analytics Ltd (GB)
units: 12
sites:
  - Terminus hall - -33.9186 25.5665
  - Platform A - -33.9158 25.5703
  - Platform D - -33.9168 25.5698
withheld: {field_path: deployment.sites, reason: security, review_on: 2026-11-12}
review_on: 2028-08-06
data:
  - use: terminus-data
    name: Face pictures
    summary: A picture and a template of everybody who passes.
    categories: [Picture, FacialPrint]
    from: sensor, by government
    keeps:
      - face pictures - identifiable - 14 days
    special_category: yes
    purpose: safety_security
    legal_basis: public_interest, Public Safety By-law s. 9
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: routine, normal_times, contract, legal_obligation, Disaster Management By-law s. 27
    rights: [access, correction, object]
    refusal: not_possible
assessment: owed by 2026-11-02
