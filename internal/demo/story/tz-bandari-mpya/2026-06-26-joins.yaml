member: tz-bandari-mpya
kind: local_government
membership: associate
names:
  sw: Bandari Mpya
  en: Bandari Mpya
region: africa
population:
  count: 326000
  year: 2025
location:
  latitude: "-6.4521"
  longitude: 38.8903
responsible_roles:
  - scope: privacy
    title: Afisa wa ulinzi wa taarifa
languages: [sw, en]
website: https://bandari-mpya.example
---
declares_none: [FaceRecognition, licence_plate_recognition, predictive_policing, gunshot_detection]
since: 2026-06-26
until: 2028-05-26
---
deployment: water-tanks
name:
  sw: Vipimo vya matangi ya maji
  en: Water tank gauges
summary:
  sw: Vipimo 26 vinaonyesha kiasi cha maji katika matangi ya umma.
  en: 26 gauges show how much water is in the public tanks.
type: sensor_network
sector: environment
status: in use
starts_on: 2023-09
space: public_space
senses_people: no
tech: [ultrasonic_level_sensor]
impact: low
purpose: water_efficiency
purpose_text: Kujaza matangi kabla maji hayajaisha.
vendor:
  name: Delta Meetkast BV
  country: NL
units: 26
sites:
  - label: Soko Kuu
    point:
      latitude: "-6.4472"
      longitude: 38.8938
  - label: Mji Mkongwe
    point:
      latitude: "-6.4453"
      longitude: 38.8963
  - label: Kituo cha mabasi
    point:
      latitude: "-6.4468"
      longitude: 38.8979
---
service: market-stall
name:
  sw: Kibali cha kibanda sokoni
  en: Market stall permit
summary:
  sw: Omba kibali na ulipe kwa simu.
  en: Apply for a permit and pay by phone.
life_event: business
sector: government_services
status: in use
starts_on: 2019
channels:
  - kind: web
    url: https://bandari-mpya.example/market-stall
    languages: [sw, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Ofisi ya Halmashauri
    languages: [sw]
offline_alternative: yes
identity_needed: yes
data:
  - use: market-stall-data
    name:
      sw: Taarifa za wafanyabiashara
      en: Traders' details
    summary: Jina na namba ya simu.
    categories: [Name, TelephoneNumber]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          sw: taarifa za wafanyabiashara
          en: traders' details
        identifiability: identifiable
        mode: fixed
        duration: 5 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Sheria ndogo ya masoko, kifungu cha 8
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
pledge: adopt_policy
target: privacy_impact_assessment
nickname: assess-first
text:
  sw: Tutatathmini kila mfumo mpya kabla ya kuutumia.
  en: We will assess every new system before we use it.
state: planned
due: 2027-07-01
consequence:
  for: city
  kind: publication
