member: za-port-amaryllis
kind: local_government
membership: full
names: Port Amaryllis
region: africa
population: 912000 (2025)
location: -33.9214 25.5703
responsible_roles:
  - privacy - Information officer
languages: [en]
website: https://port-amaryllis.example
---
deployment: n2-plates
name: Plate readers, N2 motorway
summary: Eighteen readers on the motorway ramps compare plates with the list of stolen vehicles.
type: camera_system
sector: mobility_delivery
status: in use since 2023-04
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement - Recover stolen and hijacked vehicles.
vendor: Platewarden Inc. (US)
units: 18
sites:
  - Harbour ramp - -33.9196 25.5682
  - Aloe Park ramp - -33.9207 25.5663
  - Airport ramp - -33.9196 25.5677
  - Saltpan interchange - -33.9185 25.5666
review_on: 2027-12-12
data:
  - use: n2-plates-data
    name: Licence plates
    summary: Plate, ramp and time of every vehicle.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - licence plates - identifiable - 30 days
    special_category: no
    purpose: enforcement
    legal_basis: public_interest, Public Safety By-law s. 9
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    government_access:
      mode: conditional
      levels: [law_enforcement, national]
      circumstances: crisis_only
      authorisation: statutory_request
      legal_basis: legal_obligation, Disaster Management By-law s. 27
      crisis_ends_on: 2027-03-31
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: n2-plates-pia
  kind: PIA
  completed: 2025-09-14
  valid_until: 2028-09-08
  assessor: Ndlovu Marais Advisory (ZA), external
  lifecycle: all
  criteria:
    - The need is shown with figures - met
    - Only named staff have access - met
  asked: [residents 2025-08-10, legal_expert 2025-08-31]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The readings can trace any commuter. The risk is acceptable as long as national police can search them in a declared crisis only.
---
deployment: gunshots
name: Gunshot microphones
summary: Sixty rooftop microphones in two districts locate loud bangs. An operator listens before a patrol is sent.
type: sensor_network
sector: safety_resilience_infrastructure
status: in use since 2019-05
space: public_space
senses_people: incidentally
tech: [microphone]
capabilities: [gunshot_detection]
autonomy: human_decides
impact: moderate
purpose: safety_security - Reach victims when nobody calls.
vendor: Echolocus Corp. (US)
units: 60
withheld: {field_path: deployment.sites, reason: security, review_on: 2026-12-12}
sites:
  - Aloe Park clinic - -33.9138 25.5743
  - Protea school - -33.9135 25.5771
  - Water tower - -33.9162 25.5777
  - Saltpan library - -33.9128 25.5768
  - Taxi rank - -33.9158 25.5727
review_on: 2027-12-12
data:
  - use: gunshots-data
    name: Sound clips
    summary: Four seconds of sound around each bang. Voices can be audible.
    categories: [VoiceCommunicationRecording, Location]
    from: sensor, by government
    keeps:
      - sound clips - identifiable - 72 hours
    special_category: no
    purpose: safety_security
    legal_basis: public_interest, Public Safety By-law s. 9
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: routine, normal_times, contract, legal_obligation, Disaster Management By-law s. 27
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: gunshots-pia
  kind: PIA
  completed: 2025-10-09
  valid_until: 2028-10-03
  assessor: Ndlovu Marais Advisory (ZA), external
  lifecycle: all
  criteria:
    - The need is shown with figures - met
    - Only named staff have access - met
  asked: [residents 2025-09-04, legal_expert 2025-09-25]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: One alert in five is a firework or an exhaust. An alert alone is no ground for a search.
---
deployment: fire-drones
name: Veld fire drones
summary: Three drones follow the front of a fire near homes.
type: robot_or_drone
sector: safety_resilience_infrastructure
status: in use since 2019-08
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency - Decide which streets to evacuate.
vendor: Ternflug Robotik GmbH (DE)
units: 3
sites:
  - Central fire station - -33.9230 25.5754
review_on: 2027-12-12
data:
  - use: fire-drones-data
    name: Fire video
    summary: Video from 80 metres up.
    categories: [Picture, Location]
    from: sensor, by government
    keeps:
      - fire video - identifiable - 30 days
    special_category: no
    purpose: fire_emergency
    legal_basis: public_interest, Public Safety By-law s. 9
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Disaster Management By-law s. 27
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: fire-drones-pia
  kind: PIA
  completed: 2025-11-01
  valid_until: 2028-10-26
  assessor: Ndlovu Marais Advisory (ZA), external
  lifecycle: all
  criteria:
    - The need is shown with figures - met
    - Only named staff have access - met
  asked: [residents 2025-09-27, legal_expert 2025-10-18]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: Residents feared that the video would be used for evictions. The housing department has no access.
---
service: free-water
name: Free basic water
summary: Households with a low income get 6,000 litres a month free of charge.
life_event: housing
sector: social_care
status: in use since 2021
channels:
  - web https://port-amaryllis.example/free-water - en - WCAG_2_1_AA
  - counter Civic Centre - en
offline_alternative: yes
identity_needed: yes
data:
  - use: free-water-data
    name: Household applications
    summary: Identity number, address and proof of income.
    categories: [OfficialID, PhysicalAddress, Income]
    from: data_subject, by government
    keeps:
      - household applications - identifiable - 3 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, Public Safety By-law s. 9
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
---
deployment: beachfront
name: Beachfront plate readers
summary: Seven readers record the vehicles that enter the beachfront at night.
type: camera_system
sector: mobility_delivery
status: in use since 2020-09
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement - Stop street racing.
vendor: Platewarden Inc. (US)
units: 7
sites:
  - Marine Drive - -33.9121 25.5682
  - Pier head - -33.9133 25.5712
  - Lighthouse Road - -33.9156 25.5714
review_on: 2027-12-12
data:
  - use: beachfront-data
    name: Beachfront plates
    summary: Plate, place and time.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - beachfront plates - identifiable - 14 days
    special_category: no
    purpose: enforcement
    legal_basis: public_interest, Public Safety By-law s. 9
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, statutory_request, legal_obligation, Disaster Management By-law s. 27
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: beachfront-pia
  kind: PIA
  completed: 2025-09-24
  valid_until: 2028-09-18
  assessor: Ndlovu Marais Advisory (ZA), external
  lifecycle: all
  criteria:
    - The need is shown with figures - met
    - Only named staff have access - met
  asked: [residents 2025-08-20, legal_expert 2025-09-10]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The readers are off from 06:00 to 21:00.
---
service: power-cuts
name: Power cut timetable
summary: See when your area will be without electricity.
life_event: emergency
sector: energy_lighting
status: in use since 2019
channels:
  - web https://port-amaryllis.example/power-cuts - en - WCAG_2_1_AA
  - counter Civic Centre - en
offline_alternative: yes
identity_needed: no
---
pledge: standard_conformance ISO-IEC-27001
text: The control room that holds the plate readings is certified.
scope: [n2-plates]
state: done
conformity: certified, Karoo Assurance (Pty) Ltd, KA-27001-0093, until 2026-10-01
