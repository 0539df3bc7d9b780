member: gb-saltmere
kind: local_government
membership: full
names: Saltmere
region: europe
population: 287400 (2025)
location: 53.5512 -0.1135
responsible_roles:
  - privacy - Data protection officer
  - cybersecurity - Head of information security
languages: [en]
website: https://saltmere.example
---
deployment: high-street
name: High Street cameras
summary: Twenty-four cameras cover the High Street and the market. Staff watch them live on Friday and Saturday nights.
type: camera_system
sector: safety_resilience_infrastructure
status: in use since 2019-07
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security - Send wardens to fights and accidents.
vendor: Oogmaat Systemen BV (NL)
units: 24
sites:
  - Market Cross - 53.5524 -0.1196
  - Corn Exchange - 53.5554 -0.1176
  - High Street north - 53.5532 -0.1207
  - High Street south - 53.5548 -0.1223
  - Fishergate - 53.5542 -0.1190
  - Bus station - 53.5519 -0.1183
review_on: 2027-11-28
data:
  - use: high-street-data
    name: Street video
    summary: Colour video without sound. Windows of homes are masked.
    categories: [Picture, CurrentLocation]
    from: sensor, by government
    keeps:
      - street video - identifiable - 31 days
    special_category: no
    purpose: safety_security
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, statutory_request, legal_obligation, Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: high-street-pia
  kind: DPIA
  completed: 2025-10-30
  valid_until: 2028-10-24
  assessor: Harrow and Finch Privacy LLP (GB), external
  lifecycle: all
  criteria:
    - The purpose cannot be met with less data - met
    - Deletion is automatic and was tested - met
  asked: [residents 2025-09-25, legal_expert 2025-10-16]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: Three cameras could see into flats and are now masked. Every replay is logged.
---
deployment: bus-lanes
name: Bus lane cameras
summary: Nine cameras read the plates of vehicles in bus lanes. An officer checks each picture before a fine is sent.
type: camera_system
sector: mobility_delivery
status: in use since 2024-11
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement - Keep bus lanes clear at rush hour.
vendor: Platewarden Inc. (US)
units: 9
sites:
  - Dock Road - 53.5538 -0.1175
  - Station Approach - 53.5513 -0.1143
  - Mere Bridge - 53.5529 -0.1140
review_on: 2027-11-28
data:
  - use: bus-lanes-data
    name: Bus lane plates
    summary: Plate, time and two pictures of each vehicle without a permit.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - bus lane plates - identifiable - 90 days
    special_category: no
    purpose: enforcement
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: bus-lanes-pia
  kind: DPIA
  completed: 2025-11-05
  valid_until: 2028-10-30
  assessor: Harrow and Finch Privacy LLP (GB), external
  lifecycle: all
  criteria:
    - The purpose cannot be met with less data - met
    - Deletion is automatic and was tested - met
  asked: [residents 2025-10-01, legal_expert 2025-10-22]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: Buses and taxis are discarded in the camera. About 1 in 200 plates is misread, so a person checks every case.
---
deployment: clean-air
name: Clean air zone cameras
summary: Cameras at the 14 entrances to the centre read every plate and charge older diesel vehicles.
type: camera_system
sector: mobility_delivery
status: in use since 2024-07
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement - Collect the clean air charge.
vendor: Platewarden Inc. (US)
units: 14
sites:
  - North Bar - 53.5485 -0.1155
  - Saltings roundabout - 53.5462 -0.1206
  - Infirmary Road - 53.5467 -0.1206
  - Ropery Lane - 53.5485 -0.1181
review_on: 2027-11-28
data:
  - use: clean-air-data
    name: Zone entries
    summary: Plate, entrance and time of every vehicle.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - zone entries - identifiable - 7 days
    special_category: no
    purpose: enforcement
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: clean-air-pia
  kind: DPIA
  completed: 2025-08-28
  valid_until: 2028-08-22
  assessor: Harrow and Finch Privacy LLP (GB), external
  lifecycle: all
  criteria:
    - The purpose cannot be met with less data - met
    - Deletion is automatic and was tested - met
  asked: [residents 2025-07-24, legal_expert 2025-08-14]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: The entries show who drives into town each day. They must go as soon as the time to pay is over.
---
service: council-tax-support
name: Council tax support
summary: Pay less council tax if your income is low.
life_event: tax
sector: social_care
status: in use since 2024
channels:
  - web https://saltmere.example/council-tax-support - en - WCAG_2_1_AA
  - counter Town Hall - en
offline_alternative: yes
identity_needed: yes
data:
  - use: council-tax-support-data
    name: Support claims
    summary: Income and household, looked up in benefit records.
    categories: [Name, Income, FamilyStructure]
    from: controller_records, by government
    keeps:
      - support claims - identifiable - 6 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
---
service: report-a-pothole
name: Report a pothole
summary: Tell us where the road is damaged. You need not give your name.
life_event: participation
sector: city_management
status: in use since 2016
channels:
  - web https://saltmere.example/report-a-pothole - en - WCAG_2_1_AA
  - counter Town Hall - en
offline_alternative: yes
identity_needed: no
---
deployment: arrears
name: Rent arrears forecast
summary: Ranks council tenants by how likely they are to fall behind with the rent or to sublet.
type: algorithm_or_ai
sector: social_care
status: in use since 2020-07
space: none
senses_people: no
capabilities: [fraud_risk_scoring]
autonomy: human_decides
impact: high
purpose: FraudPreventionAndDetection - Choose whom a housing officer visits first.
vendor: Scoreleaf Decisions Inc. (CA)
review_on: 2027-11-28
data:
  - use: arrears-data
    name: Tenant scores
    summary: Rent payments, benefits and household size.
    categories: [Income, FamilyStructure, benefit_history]
    from: controller_records, by government
    keeps:
      - tenant scores - identifiable - 3 years
    special_category: no
    purpose: FraudPreventionAndDetection
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: arrears-pia
  kind: DPIA
  completed: 2025-10-12
  valid_until: 2028-10-06
  assessor: Harrow and Finch Privacy LLP (GB), external
  lifecycle: all
  criteria:
    - The purpose cannot be met with less data - met
    - Deletion is automatic and was tested - met
  asked: [residents 2025-09-07, legal_expert 2025-09-28]
  outcome: risks_mitigated
  recommendation: continue
  public_summary: Single parents were flagged twice as often as others. A score may lead to a visit, never to a notice to quit.
---
deployment: recycling
name: Recycling centre gate
summary: A camera counts the visits of each van to the recycling centre.
type: camera_system
sector: mobility_delivery
status: in use since 2020-01
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement - Keep trade waste out.
vendor: Platewarden Inc. (US)
units: 2
sites:
  - Gasworks Lane - 53.5439 -0.1088
review_on: 2027-11-28
data:
  - use: recycling-data
    name: Van visits
    summary: Plate and date.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - van visits - identifiable - 1 year
    special_category: no
    purpose: enforcement
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Saltmere Data Byelaw s. 11
    rights: [access, correction, object]
    refusal: not_possible
assessment: owed by 2027-01-31
---
service: blue-badge
name: Disabled parking badge
summary: Park close to where you are going if you cannot walk far.
life_event: disability
sector: mobility_delivery
status: in use since 2020
channels:
  - web https://saltmere.example/blue-badge - en - WCAG_2_1_AA
  - counter Town Hall - en
offline_alternative: yes
identity_needed: yes
data:
  - use: blue-badge-data
    name: Badge applications
    summary: A picture and a letter from your doctor.
    categories: [Name, Picture, Health]
    from: data_subject, by government
    keeps:
      - badge applications - identifiable - 4 years
    special_category: yes
    purpose: ServiceProvision
    legal_basis: public_interest, Saltmere Data Byelaw s. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
