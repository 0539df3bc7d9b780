deployment: souq
name:
  ar: عدّاد زوار السوق
  en: Souq visitor count
summary:
  ar: تحصي أجهزة الاستشعار الهواتف عند مداخل السوق القديم.
  en: Sensors count phones at the entrances to the old souq.
type: sensor_network
sector: city_management
status: in use since 2026-04-17
space: public_space
senses_people: yes
tech: [identifiable_wifi_sensor]
capabilities: [wifi_tracking, crowd_counting]
autonomy: human_decides
impact: moderate
purpose: planning_decision_making - تحديد ساعات العمل والتنظيف.
vendor: Stroomtel BV (BE)
units: 14
sites:
  - باب البحر - 23.5866 58.3807
  - سوق الذهب - 23.5867 58.3761
  - سوق البخور - 23.5878 58.3786
review_on: 2028-04-16
data:
  - use: souq-data
    name:
      ar: معرّفات الهواتف
      en: Phone identifiers
    summary: عناوين الأجهزة بعد ترميزها.
    categories: [MACAddress, Location]
    from: sensor, by government
    keeps:
      - what:
          ar: معرّفات الهواتف
          en: phone identifiers
        identifiability: pseudonymous
        mode: fixed
        duration: 7 days
    special_category: no
    purpose: planning_decision_making
    legal_basis: public_interest, لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: not_possible
assessment: owed by 2027-01-15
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
status: in use since 2026-04-17
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency - توجيه فرق الإنقاذ.
vendor: Ternflug Robotik GmbH (DE)
units: 2
sites:
  - مركز الدفاع المدني - 23.5883 58.3814
review_on: 2028-04-16
data:
  - use: wadi-drones-data
    name:
      ar: الصور الجوية
      en: Aerial video
    summary: صور لمجرى الوادي والمعابر.
    categories: [Picture, Location]
    from: sensor, by government
    keeps:
      - what:
          ar: الصور الجوية
          en: aerial video
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: fire_emergency
    legal_basis: public_interest, لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, لائحة البيانات البلدية، المادة 14
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: wadi-drones-pia
  kind: PIA
  completed: 2026-03-19
  valid_until: 2029-03-13
  assessor: دار المرجان للتدقيق (OM), external
  lifecycle: all
  criteria:
    - لا يمكن تحقيق الغرض ببيانات أقل - met
    - يُسجَّل كل اطلاع على البيانات - met
  asked: [residents 2026-02-12, legal_expert 2026-03-05]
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
