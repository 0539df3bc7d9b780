member: gb-saltmere
kind: local_government
membership: full
names: Saltmere
region: europe
population:
  count: 287400
  year: 2025
location:
  latitude: 53.5512
  longitude: "-0.1135"
responsible_roles:
  - scope: privacy
    title: Data protection officer
  - scope: cybersecurity
    title: Head of information security
languages: [en]
website: https://saltmere.example
---
deployment: high-street
name: High Street cameras
summary: Twenty-four cameras cover the High Street and the market. Staff watch them live on Friday and Saturday nights.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2019-07
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security
purpose_text: Send wardens to fights and accidents.
vendor:
  name: Oogmaat Systemen BV
  country: NL
units: 24
sites:
  - label: Market Cross
    point:
      latitude: 53.5524
      longitude: "-0.1196"
  - label: Corn Exchange
    point:
      latitude: 53.5554
      longitude: "-0.1176"
  - label: High Street north
    point:
      latitude: 53.5532
      longitude: "-0.1207"
  - label: High Street south
    point:
      latitude: 53.5548
      longitude: "-0.1223"
  - label: Fishergate
    point:
      latitude: 53.5542
      longitude: "-0.1190"
  - label: Bus station
    point:
      latitude: 53.5519
      longitude: "-0.1183"
review_on: 2027-11-28
data:
  - use: high-street-data
    name: Street video
    summary: Colour video without sound. Windows of homes are masked.
    categories: [Picture, CurrentLocation]
    source: sensor
    collected_by: government
    keeps:
      - what: street video
        identifiability: identifiable
        mode: fixed
        duration: 31 days
    special_category: no
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: high-street-pia
  kind: DPIA
  completed: 2025-10-30
  valid_until: 2028-10-24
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
      held_on: 2025-09-25
    - group: legal_expert
      held_on: 2025-10-16
  outcome: risks_mitigated
  recommendation: continue
  public_summary: Three cameras could see into flats and are now masked. Every replay is logged.
---
deployment: bus-lanes
name: Bus lane cameras
summary: Nine cameras read the plates of vehicles in bus lanes. An officer checks each picture before a fine is sent.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2024-11
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: Keep bus lanes clear at rush hour.
vendor:
  name: Platewarden Inc.
  country: US
units: 9
sites:
  - label: Dock Road
    point:
      latitude: 53.5538
      longitude: "-0.1175"
  - label: Station Approach
    point:
      latitude: 53.5513
      longitude: "-0.1143"
  - label: Mere Bridge
    point:
      latitude: 53.5529
      longitude: "-0.1140"
review_on: 2027-11-28
data:
  - use: bus-lanes-data
    name: Bus lane plates
    summary: Plate, time and two pictures of each vehicle without a permit.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what: bus lane plates
        identifiability: identifiable
        mode: fixed
        duration: 90 days
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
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
  nickname: bus-lanes-pia
  kind: DPIA
  completed: 2025-11-05
  valid_until: 2028-10-30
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
      held_on: 2025-10-01
    - group: legal_expert
      held_on: 2025-10-22
  outcome: risks_mitigated
  recommendation: continue
  public_summary: Buses and taxis are discarded in the camera. About 1 in 200 plates is misread, so a person checks every case.
---
deployment: clean-air
name: Clean air zone cameras
summary: Cameras at the 14 entrances to the centre read every plate and charge older diesel vehicles.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2024-07
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: Collect the clean air charge.
vendor:
  name: Platewarden Inc.
  country: US
units: 14
sites:
  - label: North Bar
    point:
      latitude: 53.5485
      longitude: "-0.1155"
  - label: Saltings roundabout
    point:
      latitude: 53.5462
      longitude: "-0.1206"
  - label: Infirmary Road
    point:
      latitude: 53.5467
      longitude: "-0.1206"
  - label: Ropery Lane
    point:
      latitude: 53.5485
      longitude: "-0.1181"
review_on: 2027-11-28
data:
  - use: clean-air-data
    name: Zone entries
    summary: Plate, entrance and time of every vehicle.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what: zone entries
        identifiability: identifiable
        mode: fixed
        duration: 7 days
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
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
  nickname: clean-air-pia
  kind: DPIA
  completed: 2025-08-28
  valid_until: 2028-08-22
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
      held_on: 2025-07-24
    - group: legal_expert
      held_on: 2025-08-14
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The entries show who drives into town each day. They must go as soon as the time to pay is over.
---
service: council-tax-support
name: Council tax support
summary: Pay less council tax if your income is low.
life_event: tax
sector: social_care
status: in use
starts_on: 2024
channels:
  - kind: web
    url: https://saltmere.example/council-tax-support
    languages: [en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Town Hall
    languages: [en]
offline_alternative: yes
identity_needed: yes
data:
  - use: council-tax-support-data
    name: Support claims
    summary: Income and household, looked up in benefit records.
    categories: [Name, Income, FamilyStructure]
    source: controller_records
    collected_by: government
    keeps:
      - what: support claims
        identifiability: identifiable
        mode: fixed
        duration: 6 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
service: report-a-pothole
name: Report a pothole
summary: Tell us where the road is damaged. You need not give your name.
life_event: participation
sector: city_management
status: in use
starts_on: 2016
channels:
  - kind: web
    url: https://saltmere.example/report-a-pothole
    languages: [en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Town Hall
    languages: [en]
offline_alternative: yes
identity_needed: no
---
deployment: arrears
name: Rent arrears forecast
summary: Ranks council tenants by how likely they are to fall behind with the rent or to sublet.
type: algorithm_or_ai
sector: social_care
status: in use
starts_on: 2020-07
space: none
senses_people: no
capabilities: [fraud_risk_scoring]
autonomy: human_decides
impact: high
purpose: FraudPreventionAndDetection
purpose_text: Choose whom a housing officer visits first.
vendor:
  name: Scoreleaf Decisions Inc.
  country: CA
review_on: 2027-11-28
data:
  - use: arrears-data
    name: Tenant scores
    summary: Rent payments, benefits and household size.
    categories: [Income, FamilyStructure, benefit_history]
    source: controller_records
    collected_by: government
    keeps:
      - what: tenant scores
        identifiability: identifiable
        mode: fixed
        duration: 3 years
    special_category: no
    purpose: FraudPreventionAndDetection
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: arrears-pia
  kind: DPIA
  completed: 2025-10-12
  valid_until: 2028-10-06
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
      held_on: 2025-09-07
    - group: legal_expert
      held_on: 2025-09-28
  outcome: risks_mitigated
  recommendation: continue
  public_summary: Single parents were flagged twice as often as others. A score may lead to a visit, never to a notice to quit.
---
deployment: recycling
name: Recycling centre gate
summary: A camera counts the visits of each van to the recycling centre.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2020-01
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: Keep trade waste out.
vendor:
  name: Platewarden Inc.
  country: US
units: 2
sites:
  - label: Gasworks Lane
    point:
      latitude: 53.5439
      longitude: "-0.1088"
review_on: 2027-11-28
data:
  - use: recycling-data
    name: Van visits
    summary: Plate and date.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what: van visits
        identifiability: identifiable
        mode: fixed
        duration: 1 year
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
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
exemption:
  ground: not_yet_assessed
  review_on: 2027-01-31
---
service: blue-badge
name: Disabled parking badge
summary: Park close to where you are going if you cannot walk far.
life_event: disability
sector: mobility_delivery
status: in use
starts_on: 2020
channels:
  - kind: web
    url: https://saltmere.example/blue-badge
    languages: [en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Town Hall
    languages: [en]
offline_alternative: yes
identity_needed: yes
data:
  - use: blue-badge-data
    name: Badge applications
    summary: A picture and a letter from your doctor.
    categories: [Name, Picture, Health]
    source: data_subject
    collected_by: government
    keeps:
      - what: badge applications
        identifiability: identifiable
        mode: fixed
        duration: 4 years
    special_category: yes
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
