member: dk-nordhaven
kind: local_government
membership: full
names:
  da: Nordhaven
  en: Nordhaven
region: europe
population: 96100 (2025)
location: 57.0421 9.9312
responsible_roles:
  - privacy - Databeskyttelsesrådgiver
  - cybersecurity - Chef for informationssikkerhed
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
status: in use since 2019-05
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security - Redde folk op af vandet i tide.
vendor: Oogmaat Systemen BV (NL)
units: 10
sites:
  - Honnørkajen - 57.0380 9.9403
  - Havnebadet - 57.0365 9.9392
  - Færgelejet - 57.0396 9.9361
  - Pakhuskajen - 57.0368 9.9396
  - Østre mole - 57.0387 9.9354
review_on: 2028-01-09
data:
  - use: quay-data
    name:
      da: Kajvideo
      en: Quay video
    summary: Video af kajkanten og vandet.
    categories: [Picture, CurrentLocation]
    from: sensor, by government
    keeps:
      - what:
          da: kajvideo
          en: quay video
        identifiability: identifiable
        mode: fixed
        duration: 5 days
    special_category: no
    purpose: safety_security
    legal_basis: public_interest, Kommunens datavedtægt § 2
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Kommunens datavedtægt § 8
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: quay-pia
  kind: DPIA
  completed: 2025-11-23
  valid_until: 2028-11-17
  assessor: Fjordlys Revision ApS (DK), external
  lifecycle: all
  criteria:
    - Formålet kan ikke nås med færre data - met
    - Sletningen er afprøvet - met
  asked: [residents 2025-10-19, legal_expert 2025-11-09]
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
status: in use since 2024-02
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: energy_efficiency - Finde lækager uden at grave.
vendor: Ternflug Robotik GmbH (DE)
units: 1
sites:
  - Varmeværket - 57.0383 9.9341
review_on: 2028-01-09
data:
  - use: heat-drone-data
    name:
      da: Luftfotos
      en: Aerial pictures
    summary: Billeder af veje og fortove set ovenfra.
    categories: [Picture, Location]
    from: sensor, by government
    keeps:
      - what:
          da: luftfotos
          en: aerial pictures
        identifiability: identifiable
        mode: fixed
        duration: 90 days
    special_category: no
    purpose: energy_efficiency
    legal_basis: public_interest, Kommunens datavedtægt § 2
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: heat-drone-pia
  kind: DPIA
  completed: 2025-11-26
  valid_until: 2028-11-20
  assessor: Fjordlys Revision ApS (DK), external
  lifecycle: all
  criteria:
    - Formålet kan ikke nås med færre data - met
    - Sletningen er afprøvet - met
  asked: [residents 2025-10-22, legal_expert 2025-11-12]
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
status: in use since 2022-04
space: public_space
senses_people: no
tech: [water_quality]
impact: low
purpose: health - Advare badende efter skybrud.
vendor: Delta Meetkast BV (NL)
units: 5
sites:
  - Havnebadet - 57.0382 9.9330
  - Vestre strand - 57.0359 9.9328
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
status: in use since 2022
channels:
  - web https://nordhaven.example/home-care - da, en - WCAG_2_1_AA
  - counter Borgerservice - da
offline_alternative: yes
identity_needed: yes
data:
  - use: home-care-data
    name:
      da: Plejejournal
      en: Care file
    summary: Helbred og behov for hjælp.
    categories: [Name, Health, PhysicalAddress]
    from: data_subject, by government
    keeps:
      - what:
          da: plejejournal
          en: care file
        identifiability: identifiable
        mode: fixed
        duration: 5 years
    special_category: yes
    purpose: ServiceProvision
    legal_basis: public_interest, Kommunens datavedtægt § 2
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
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
status: in use since 2020
channels:
  - web https://nordhaven.example/wedding - da, en - WCAG_2_1_AA
  - counter Borgerservice - da
offline_alternative: yes
identity_needed: yes
data:
  - use: wedding-data
    name:
      da: Ægteskabserklæringer
      en: Marriage declarations
    summary: Navn og civilstand fra folkeregistret.
    categories: [Name, MaritalStatus]
    from: controller_records, by government
    keeps:
      - what:
          da: ægteskabserklæringer
          en: marriage declarations
        identifiability: identifiable
        mode: fixed
        duration: 10 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, Kommunens datavedtægt § 2
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
---
pledge: pledge transparency_and_privacy
nickname: hearings
text:
  da: Vi holder en høring, før vi sætter et nyt kamera op.
  en: We will hold a hearing before we put up any new camera.
state: planned
due: 2027-01-01
consequence: city, publication
