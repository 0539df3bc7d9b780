member: za-port-amaryllis
kind: local_government
membership: full
names: Port Amaryllis
region: africa
population:
  count: 912000
  year: 2025
location:
  latitude: "-33.9214"
  longitude: 25.5703
responsible_roles:
  - scope: privacy
    title: Information officer
languages: [en]
website: https://port-amaryllis.example
---
deployment: n2-plates
name: Plate readers, N2 motorway
summary: Eighteen readers on the motorway ramps compare plates with the list of stolen vehicles.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2023-04
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: Recover stolen and hijacked vehicles.
vendor:
  name: Platewarden Inc.
  country: US
units: 18
sites:
  - label: Harbour ramp
    point:
      latitude: "-33.9196"
      longitude: 25.5682
  - label: Aloe Park ramp
    point:
      latitude: "-33.9207"
      longitude: 25.5663
  - label: Airport ramp
    point:
      latitude: "-33.9196"
      longitude: 25.5677
  - label: Saltpan interchange
    point:
      latitude: "-33.9185"
      longitude: 25.5666
review_on: 2027-12-12
data:
  - use: n2-plates-data
    name: Licence plates
    summary: Plate, ramp and time of every vehicle.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what: licence plates
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: Public Safety By-law s. 9
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    government_access:
      mode: conditional
      levels: [law_enforcement, national]
      circumstances: crisis_only
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: Disaster Management By-law s. 27
      crisis_ends_on: 2027-03-31
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: n2-plates-pia
  kind: PIA
  completed: 2025-09-14
  valid_until: 2028-09-08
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
      held_on: 2025-08-10
    - group: legal_expert
      held_on: 2025-08-31
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The readings can trace any commuter. The risk is acceptable as long as national police can search them in a declared crisis only.
---
deployment: gunshots
name: Gunshot microphones
summary: Sixty rooftop microphones in two districts locate loud bangs. An operator listens before a patrol is sent.
type: sensor_network
sector: safety_resilience_infrastructure
status: in use
starts_on: 2019-05
space: public_space
senses_people: incidentally
tech: [microphone]
capabilities: [gunshot_detection]
autonomy: human_decides
impact: moderate
purpose: safety_security
purpose_text: Reach victims when nobody calls.
vendor:
  name: Echolocus Corp.
  country: US
units: 60
withheld: {field_path: deployment.sites, reason: security, review_on: 2026-12-12}
sites:
  - label: Aloe Park clinic
    point:
      latitude: "-33.9138"
      longitude: 25.5743
  - label: Protea school
    point:
      latitude: "-33.9135"
      longitude: 25.5771
  - label: Water tower
    point:
      latitude: "-33.9162"
      longitude: 25.5777
  - label: Saltpan library
    point:
      latitude: "-33.9128"
      longitude: 25.5768
  - label: Taxi rank
    point:
      latitude: "-33.9158"
      longitude: 25.5727
review_on: 2027-12-12
data:
  - use: gunshots-data
    name: Sound clips
    summary: Four seconds of sound around each bang. Voices can be audible.
    categories: [VoiceCommunicationRecording, Location]
    source: sensor
    collected_by: government
    keeps:
      - what: sound clips
        identifiability: identifiable
        mode: fixed
        duration: 72 hours
    special_category: no
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Public Safety By-law s. 9
    architecture: government_central
    decides: none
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
assessment:
  nickname: gunshots-pia
  kind: PIA
  completed: 2025-10-09
  valid_until: 2028-10-03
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
      held_on: 2025-09-04
    - group: legal_expert
      held_on: 2025-09-25
  outcome: risks_mitigated
  recommendation: continue
  public_summary: One alert in five is a firework or an exhaust. An alert alone is no ground for a search.
---
deployment: fire-drones
name: Emergency drones
summary: Three drones follow the front of a fire near homes.
type: robot_or_drone
sector: safety_resilience_infrastructure
status: in use
starts_on: 2019-08
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency
purpose_text: Decide which streets to evacuate.
vendor:
  name: Ternflug Robotik GmbH
  country: DE
units: 3
sites:
  - label: Central fire station
    point:
      latitude: "-33.9230"
      longitude: 25.5754
review_on: 2027-12-12
data:
  - use: fire-drones-data
    name: Fire video
    summary: Video from 80 metres up.
    categories: [Picture, Location]
    source: sensor
    collected_by: government
    keeps:
      - what: fire video
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: fire_emergency
    legal_basis:
      term: public_interest
      citation: Public Safety By-law s. 9
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Disaster Management By-law s. 27
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: fire-drones-pia
  kind: PIA
  completed: 2025-11-01
  valid_until: 2028-10-26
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
      held_on: 2025-09-27
    - group: legal_expert
      held_on: 2025-10-18
  outcome: risks_mitigated
  recommendation: continue
  public_summary: Residents feared that the video would be used for evictions. The housing department has no access.
---
service: free-water
name: Free basic water
summary: Households with a low income get 6,000 litres a month free of charge.
life_event: housing
sector: social_care
status: in use
starts_on: 2021
channels:
  - kind: web
    url: https://port-amaryllis.example/free-water
    languages: [en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Civic Centre
    languages: [en]
offline_alternative: yes
identity_needed: yes
data:
  - use: free-water-data
    name: Household applications
    summary: Identity number, address and proof of income.
    categories: [OfficialID, PhysicalAddress, Income]
    source: data_subject
    collected_by: government
    keeps:
      - what: household applications
        identifiability: identifiable
        mode: fixed
        duration: 3 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Public Safety By-law s. 9
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
deployment: beachfront
name: Beachfront plate readers
summary: Seven readers record the vehicles that enter the beachfront at night.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2020-09
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: Stop street racing.
vendor:
  name: Platewarden Inc.
  country: US
units: 7
sites:
  - label: Marine Drive
    point:
      latitude: "-33.9121"
      longitude: 25.5682
  - label: Pier head
    point:
      latitude: "-33.9133"
      longitude: 25.5712
  - label: Lighthouse Road
    point:
      latitude: "-33.9156"
      longitude: 25.5714
review_on: 2027-12-12
data:
  - use: beachfront-data
    name: Beachfront plates
    summary: Plate, place and time.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what: beachfront plates
        identifiability: identifiable
        mode: fixed
        duration: 14 days
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: Public Safety By-law s. 9
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: Disaster Management By-law s. 27
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: beachfront-pia
  kind: PIA
  completed: 2025-09-24
  valid_until: 2028-09-18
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
      held_on: 2025-08-20
    - group: legal_expert
      held_on: 2025-09-10
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The readers are off from 06:00 to 21:00.
---
service: power-cuts
name: Power cut timetable
summary: See when your area will be without electricity.
life_event: emergency
sector: energy_lighting
status: in use
starts_on: 2019
channels:
  - kind: web
    url: https://port-amaryllis.example/power-cuts
    languages: [en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Civic Centre
    languages: [en]
offline_alternative: yes
identity_needed: no
---
pledge: standard_conformance
target: ISO-IEC-27001
text: The control room that holds the plate readings is certified.
scope: [n2-plates]
state: done
conformity:
  kind: certified
  certifier: Karoo Assurance (Pty) Ltd
  certificate_no: KA-27001-0093
  expires_on: 2026-10-01
