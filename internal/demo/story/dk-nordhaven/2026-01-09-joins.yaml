member: dk-nordhaven
kind: local_government
membership: full
names:
  da: Nordhaven
  en: Nordhaven
region: europe
population:
  count: 96100
  year: 2025
location:
  latitude: 57.0421
  longitude: 9.9312
responsible_roles:
  - scope: privacy
    title: Databeskyttelsesrådgiver
  - scope: cybersecurity
    title: Chef for informationssikkerhed
languages: [da, en]
website: https://nordhaven.example
---
declares_none: [FaceRecognition, licence_plate_recognition, predictive_policing, wifi_tracking, gunshot_detection]
since: 2026-01-09
until: 2027-12-10
---
deployment: quay
name:
  da: Kajkameraer
  en: Quay cameras
summary:
  da: Ti kameraer slår alarm, når nogen falder i havnen.
  en: Ten cameras raise the alarm when somebody falls into the harbour.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2019-05
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security
purpose_text: Redde folk op af vandet i tide.
vendor:
  name: Oogmaat Systemen BV
  country: NL
units: 10
sites:
  - label: Honnørkajen
    point:
      latitude: 57.0380
      longitude: 9.9403
  - label: Havnebadet
    point:
      latitude: 57.0365
      longitude: 9.9392
  - label: Færgelejet
    point:
      latitude: 57.0396
      longitude: 9.9361
  - label: Pakhuskajen
    point:
      latitude: 57.0368
      longitude: 9.9396
  - label: Østre mole
    point:
      latitude: 57.0387
      longitude: 9.9354
review_on: 2028-01-09
data:
  - use: quay-data
    name:
      da: Kajvideo
      en: Quay video
    summary: Video af kajkanten og vandet.
    categories: [Picture, CurrentLocation]
    source: sensor
    collected_by: government
    keeps:
      - what:
          da: kajvideo
          en: quay video
        identifiability: identifiable
        mode: fixed
        duration: 5 days
    special_category: no
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Kommunens datavedtægt § 2
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Kommunens datavedtægt § 8
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: quay-pia
  kind: DPIA
  completed: 2025-11-23
  valid_until: 2028-11-17
  assessor:
    party:
      name: Fjordlys Revision ApS
      role: auditor
      country: DK
    independence: external
  lifecycle: all
  criteria:
    - text: Formålet kan ikke nås med færre data
      result: met
    - text: Sletningen er afprøvet
      result: met
  asked:
    - group: residents
      held_on: 2025-10-19
    - group: legal_expert
      held_on: 2025-11-09
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    da: Kameraerne ser kun de yderste tre meter af kajen.
    en: The cameras see only the outer three metres of the quay.
---
deployment: heat-drone
name:
  da: Fjernvarmedrone
  en: District heating drone
summary:
  da: En drone leder efter utætte rør på vinternætter.
  en: A drone looks for leaking pipes on winter nights.
type: robot_or_drone
sector: safety_resilience_infrastructure
status: in use
starts_on: 2024-02
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: energy_efficiency
purpose_text: Finde lækager uden at grave.
vendor:
  name: Ternflug Robotik GmbH
  country: DE
units: 1
sites:
  - label: Varmeværket
    point:
      latitude: 57.0383
      longitude: 9.9341
review_on: 2028-01-09
data:
  - use: heat-drone-data
    name:
      da: Luftfotos
      en: Aerial pictures
    summary: Billeder af veje og fortove set ovenfra.
    categories: [Picture, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          da: luftfotos
          en: aerial pictures
        identifiability: identifiable
        mode: fixed
        duration: 90 days
    special_category: no
    purpose: energy_efficiency
    legal_basis:
      term: public_interest
      citation: Kommunens datavedtægt § 2
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: heat-drone-pia
  kind: DPIA
  completed: 2025-11-26
  valid_until: 2028-11-20
  assessor:
    party:
      name: Fjordlys Revision ApS
      role: auditor
      country: DK
    independence: external
  lifecycle: all
  criteria:
    - text: Formålet kan ikke nås med færre data
      result: met
    - text: Sletningen er afprøvet
      result: met
  asked:
    - group: residents
      held_on: 2025-10-22
    - group: legal_expert
      held_on: 2025-11-12
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    da: Flyvninger varsles en uge før.
    en: Flights are announced a week ahead.
---
deployment: bathing-water
name:
  da: Badevandsmålere
  en: Bathing water sensors
summary:
  da: Fem bøjer måler vandet hver time.
  en: Five buoys test the water every hour.
type: sensor_network
sector: environment
status: in use
starts_on: 2022-04
space: public_space
senses_people: no
tech: [water_quality]
impact: low
purpose: health
purpose_text: Advare badende efter skybrud.
vendor:
  name: Delta Meetkast BV
  country: NL
units: 5
sites:
  - label: Havnebadet
    point:
      latitude: 57.0382
      longitude: 9.9330
  - label: Vestre strand
    point:
      latitude: 57.0359
      longitude: 9.9328
---
service: home-care
name:
  da: Hjemmehjælp
  en: Home care
summary:
  da: Søg om hjælp til pleje og rengøring.
  en: Apply for help with care and cleaning.
life_event: elderly_care
sector: social_care
status: in use
starts_on: 2022
channels:
  - kind: web
    url: https://nordhaven.example/home-care
    languages: [da, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Borgerservice
    languages: [da]
offline_alternative: yes
identity_needed: yes
data:
  - use: home-care-data
    name:
      da: Plejejournal
      en: Care file
    summary: Helbred og behov for hjælp.
    categories: [Name, Health, PhysicalAddress]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          da: plejejournal
          en: care file
        identifiability: identifiable
        mode: fixed
        duration: 5 years
    special_category: yes
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Kommunens datavedtægt § 2
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
service: wedding
name:
  da: Vielse på rådhuset
  en: Marry at the town hall
summary:
  da: Bestil tid til en borgerlig vielse.
  en: Book a civil wedding.
life_event: marriage
sector: civil_status
status: in use
starts_on: 2020
channels:
  - kind: web
    url: https://nordhaven.example/wedding
    languages: [da, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Borgerservice
    languages: [da]
offline_alternative: yes
identity_needed: yes
data:
  - use: wedding-data
    name:
      da: Ægteskabserklæringer
      en: Marriage declarations
    summary: Navn og civilstand fra folkeregistret.
    categories: [Name, MaritalStatus]
    source: controller_records
    collected_by: government
    keeps:
      - what:
          da: ægteskabserklæringer
          en: marriage declarations
        identifiability: identifiable
        mode: fixed
        duration: 10 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Kommunens datavedtægt § 2
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
pledge: pledge
target: transparency_and_privacy
nickname: hearings
text:
  da: Vi holder en høring, før vi sætter et nyt kamera op.
  en: We will hold a hearing before we put up any new camera.
state: planned
due: 2027-01-01
consequence:
  for: city
  kind: publication
