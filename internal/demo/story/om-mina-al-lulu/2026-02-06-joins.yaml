member: om-mina-al-lulu
kind: local_government
membership: full
names:
  ar: ميناء اللؤلؤ
  en: Mina al-Lulu
region: middle_east
population:
  count: 438000
  year: 2025
location:
  latitude: 23.5902
  longitude: 58.3811
responsible_roles:
  - scope: privacy
    title: مسؤول حماية البيانات
  - scope: cybersecurity
    title: مسؤول أمن المعلومات
languages: [ar, en]
website: https://mina-al-lulu.example
---
deployment: ferry-pier
name:
  ar: كاميرات رصيف العبّارات
  en: Ferry pier cameras
summary:
  ar: ست عشرة كاميرا تراقب بوابات الصعود وصالة الانتظار.
  en: Sixteen cameras watch the boarding gates and the waiting hall.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2024-11
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security
purpose_text: تنظيم صعود الركاب ومنع التدافع.
vendor:
  name: Oogmaat Systemen BV
  country: NL
units: 16
sites:
  - label: البوابة الأولى
    point:
      latitude: 23.5985
      longitude: 58.3886
  - label: البوابة الثانية
    point:
      latitude: 23.5978
      longitude: 58.3890
  - label: صالة الانتظار
    point:
      latitude: 23.5971
      longitude: 58.3870
  - label: شباك التذاكر
    point:
      latitude: 23.5960
      longitude: 58.3849
review_on: 2026-10-18
data:
  - use: ferry-pier-data
    name:
      ar: تسجيلات الرصيف
      en: Pier video
    summary: تسجيلات مرئية بلا صوت.
    categories: [Picture, CurrentLocation]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ar: تسجيلات الرصيف
          en: pier video
        identifiability: identifiable
        mode: fixed
        duration: 14 days
    special_category: no
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: لائحة البيانات البلدية، المادة 14
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: ferry-pier-pia
  kind: PIA
  completed: 2025-12-14
  valid_until: 2028-12-08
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
      held_on: 2025-11-09
    - group: legal_expert
      held_on: 2025-11-30
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ar: المخاطر محدودة لأن الكاميرات لا تتعرف على الوجوه.
    en: The risk is limited because the cameras do not recognise faces.
---
deployment: port-gate
name:
  ar: بوابة عمال الميناء
  en: Port workers' gate
summary:
  ar: تفتح البوابة بعد مطابقة وجه العامل مع صورة تصريحه.
  en: The gate opens when a worker's face matches the picture on the permit.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2020-05
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: entry
purpose_text: قصر الدخول على حاملي التصاريح.
vendor:
  name: Visagrid Analytics Ltd
  country: GB
units: 4
sites:
  - label: بوابة الشحن
    point:
      latitude: 23.5950
      longitude: 58.3812
  - label: ميناء الصيد
    point:
      latitude: 23.5926
      longitude: 58.3803
review_on: 2026-10-30
data:
  - use: port-gate-data
    name:
      ar: بصمات الوجه
      en: Face templates
    summary: بصمة الوجه ووقت الدخول.
    categories: [Picture, FacialPrint]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ar: بصمات الوجه
          en: face templates
        identifiability: identifiable
        mode: fixed
        duration: 1 year
    special_category: yes
    purpose: entry
    legal_basis:
      term: public_interest
      citation: لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: routine
      circumstances: normal_times
      authorisation: contract
      legal_basis:
        term: legal_obligation
        citation: لائحة البيانات البلدية، المادة 14
    rights: [access, correction, object]
    refusal:
      consequence: alternative_offered
assessment:
  nickname: port-gate-pia
  kind: PIA
  completed: 2025-11-05
  valid_until: 2028-10-30
  assessor:
    party:
      name: دار المرجان للتدقيق
      role: auditor
      country: OM
    independence: external
  lifecycle: all
  criteria:
    - text: لا يمكن تحقيق الغرض ببيانات أقل
      result: partly
    - text: يُسجَّل كل اطلاع على البيانات
      result: met
  asked:
    - group: residents
      held_on: 2025-10-01
    - group: legal_expert
      held_on: 2025-10-22
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ar: يمكن للعامل أن يبرز بطاقته للحارس بدلًا من ذلك.
    en: A worker can show a card to the guard instead.
---
deployment: corniche
name:
  ar: مواقف الكورنيش
  en: Corniche parking
summary:
  ar: تقرأ الكاميرات لوحات السيارات لحساب رسوم الوقوف.
  en: Cameras read plates to work out the parking fee.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2020-10
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: تحصيل رسوم المواقف.
vendor:
  name: Platewarden Inc.
  country: US
units: 10
sites:
  - label: الكورنيش الشرقي
    point:
      latitude: 23.5825
      longitude: 58.3846
  - label: سوق السمك
    point:
      latitude: 23.5838
      longitude: 58.3831
  - label: القلعة
    point:
      latitude: 23.5842
      longitude: 58.3840
review_on: 2028-02-06
data:
  - use: corniche-data
    name:
      ar: أرقام اللوحات
      en: Parking plates
    summary: رقم اللوحة ووقت الدخول والخروج.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ar: أرقام اللوحات
          en: parking plates
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: لائحة البيانات البلدية، المادة 14
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
exemption:
  ground: not_yet_assessed
  review_on: 2027-02-01
---
service: shop-licence
name:
  ar: رخصة محل تجاري
  en: Shop licence
summary:
  ar: اطلب رخصة لمحلك أو جدّدها.
  en: Apply for a shop licence, or renew one.
life_event: business
sector: government_services
status: in use
starts_on: 2019
channels:
  - kind: web
    url: https://mina-al-lulu.example/shop-licence
    languages: [ar, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: مبنى البلدية
    languages: [ar]
offline_alternative: yes
identity_needed: yes
data:
  - use: shop-licence-data
    name:
      ar: طلبات الرخص
      en: Licence applications
    summary: اسم المالك ورقمه المدني.
    categories: [Name, OfficialID]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          ar: طلبات الرخص
          en: licence applications
        identifiability: identifiable
        mode: fixed
        duration: 10 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
deployment: heat
name:
  ar: محطات قياس الحرارة
  en: Heat stations
summary:
  ar: عشرون محطة تقيس الحرارة والرطوبة.
  en: Twenty stations measure heat and humidity.
type: sensor_network
sector: environment
status: in use
starts_on: 2023-06
space: public_space
senses_people: no
tech: [weather_station]
impact: low
purpose: health
purpose_text: إيقاف العمل في الأماكن المكشوفة عند اشتداد الحر.
vendor:
  name: Delta Meetkast BV
  country: NL
units: 20
sites:
  - label: المنطقة الصناعية
    point:
      latitude: 23.5913
      longitude: 58.3832
  - label: حديقة النخيل
    point:
      latitude: 23.5896
      longitude: 58.3864
---
service: ferry-pass
name:
  ar: اشتراك العبّارة
  en: Ferry pass
summary:
  ar: اشتراك شهري لسكان الجزيرة.
  en: A monthly pass for people who live on the island.
life_event: mobility
sector: mobility_delivery
status: in use
starts_on: 2017
channels:
  - kind: web
    url: https://mina-al-lulu.example/ferry-pass
    languages: [ar, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: مبنى البلدية
    languages: [ar]
offline_alternative: yes
identity_needed: yes
data:
  - use: ferry-pass-data
    name:
      ar: بيانات المشتركين
      en: Pass holders
    summary: الاسم والصورة والعنوان.
    categories: [Name, Picture, PhysicalAddress]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          ar: بيانات المشتركين
          en: pass holders
        identifiability: identifiable
        mode: fixed
        duration: 2 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
