deployment: souq
name:
  ar: عدّاد زوار السوق
  en: Souq visitor count
summary:
  ar: تحصي أجهزة الاستشعار الهواتف عند مداخل السوق القديم.
  en: Sensors count phones at the entrances to the old souq.
type: sensor_network
sector: city_management
status: in use
starts_on: 2026-04-17
space: public_space
senses_people: yes
tech: [identifiable_wifi_sensor]
capabilities: [wifi_tracking, crowd_counting]
autonomy: human_decides
impact: moderate
purpose: planning_decision_making
purpose_text: تحديد ساعات العمل والتنظيف.
vendor:
  name: Stroomtel BV
  country: BE
units: 14
sites:
  - label: باب البحر
    point:
      latitude: 23.5866
      longitude: 58.3807
  - label: سوق الذهب
    point:
      latitude: 23.5867
      longitude: 58.3761
  - label: سوق البخور
    point:
      latitude: 23.5878
      longitude: 58.3786
review_on: 2028-04-16
data:
  - use: souq-data
    name:
      ar: معرّفات الهواتف
      en: Phone identifiers
    summary: عناوين الأجهزة بعد ترميزها.
    categories: [MACAddress, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ar: معرّفات الهواتف
          en: phone identifiers
        identifiability: pseudonymous
        mode: fixed
        duration: 7 days
    special_category: no
    purpose: planning_decision_making
    legal_basis:
      term: public_interest
      citation: لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
exemption:
  ground: not_yet_assessed
  review_on: 2027-01-15
---
deployment: wadi-drones
name:
  ar: طائرات مراقبة الأودية
  en: Wadi drones
summary:
  ar: تبحث طائرتان مسيّرتان عن العالقين عند جريان الأودية.
  en: Two drones look for stranded people when the wadis flood.
type: robot_or_drone
sector: safety_resilience_infrastructure
status: in use
starts_on: 2026-04-17
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency
purpose_text: توجيه فرق الإنقاذ.
vendor:
  name: Ternflug Robotik GmbH
  country: DE
units: 2
sites:
  - label: مركز الدفاع المدني
    point:
      latitude: 23.5883
      longitude: 58.3814
review_on: 2028-04-16
data:
  - use: wadi-drones-data
    name:
      ar: الصور الجوية
      en: Aerial video
    summary: صور لمجرى الوادي والمعابر.
    categories: [Picture, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ar: الصور الجوية
          en: aerial video
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: fire_emergency
    legal_basis:
      term: public_interest
      citation: لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: لائحة البيانات البلدية، المادة 14
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: wadi-drones-pia
  kind: PIA
  completed: 2026-03-19
  valid_until: 2029-03-13
  assessor:
    party:
      name: دار المرجان للتدقيق
      role: auditor
      country: OM
    independence: external
  lifecycle: all
  criteria:
    - text: لا يمكن تحقيق الغرض ببيانات أقل
      result: met
    - text: يُسجَّل كل اطلاع على البيانات
      result: met
  asked:
    - group: residents
      held_on: 2026-02-12
    - group: legal_expert
      held_on: 2026-03-05
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ar: لا تحلّق الطائرات فوق المنازل.
    en: The drones do not fly over homes.
---
notice: correction
nickname: souq-correction
about: souq-data
text:
  ar: نبّهنا صاحب الدكان 14، وهو يسكن فوقه، إلى أن هاتفه يُحسب كل ليلة.
  en: The keeper of stall 14, who lives above it, told us that his phone is counted every night.
