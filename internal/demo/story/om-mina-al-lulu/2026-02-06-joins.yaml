member: om-mina-al-lulu
kind: local_government
membership: full
names:
  ar: ميناء اللؤلؤ
  en: Mina al-Lulu
region: middle_east
population: 438000 (2025)
location: 23.5902 58.3811
responsible_roles:
  - privacy - مسؤول حماية البيانات
  - cybersecurity - مسؤول أمن المعلومات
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
status: in use since 2024-11
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security - تنظيم صعود الركاب ومنع التدافع.
vendor: Oogmaat Systemen BV (NL)
units: 16
sites:
  - البوابة الأولى - 23.5985 58.3886
  - البوابة الثانية - 23.5978 58.3890
  - صالة الانتظار - 23.5971 58.3870
  - شباك التذاكر - 23.5960 58.3849
review_on: 2026-10-18
data:
  - use: ferry-pier-data
    name:
      ar: تسجيلات الرصيف
      en: Pier video
    summary: تسجيلات مرئية بلا صوت.
    categories: [Picture, CurrentLocation]
    from: sensor, by government
    keeps:
      - what:
          ar: تسجيلات الرصيف
          en: pier video
        identifiability: identifiable
        mode: fixed
        duration: 14 days
    special_category: no
    purpose: safety_security
    legal_basis: public_interest, لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, statutory_request, legal_obligation, لائحة البيانات البلدية، المادة 14
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: ferry-pier-pia
  kind: PIA
  completed: 2025-12-14
  valid_until: 2028-12-08
  assessor: دار المرجان للتدقيق (OM), external
  lifecycle: all
  criteria:
    - لا يمكن تحقيق الغرض ببيانات أقل - met
    - يُسجَّل كل اطلاع على البيانات - met
  asked: [residents 2025-11-09, legal_expert 2025-11-30]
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
status: in use since 2020-05
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: entry - قصر الدخول على حاملي التصاريح.
vendor: Visagrid Analytics Ltd (GB)
units: 4
sites:
  - بوابة الشحن - 23.5950 58.3812
  - ميناء الصيد - 23.5926 58.3803
review_on: 2026-10-30
data:
  - use: port-gate-data
    name:
      ar: بصمات الوجه
      en: Face templates
    summary: بصمة الوجه ووقت الدخول.
    categories: [Picture, FacialPrint]
    from: sensor, by government
    keeps:
      - what:
          ar: بصمات الوجه
          en: face templates
        identifiability: identifiable
        mode: fixed
        duration: 1 year
    special_category: yes
    purpose: entry
    legal_basis: public_interest, لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: routine, normal_times, contract, legal_obligation, لائحة البيانات البلدية، المادة 14
    rights: [access, correction, object]
    refusal: alternative_offered
assessment:
  nickname: port-gate-pia
  kind: PIA
  completed: 2025-11-05
  valid_until: 2028-10-30
  assessor: دار المرجان للتدقيق (OM), external
  lifecycle: all
  criteria:
    - لا يمكن تحقيق الغرض ببيانات أقل - partly
    - يُسجَّل كل اطلاع على البيانات - met
  asked: [residents 2025-10-01, legal_expert 2025-10-22]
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
status: in use since 2020-10
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement - تحصيل رسوم المواقف.
vendor: Platewarden Inc. (US)
units: 10
sites:
  - الكورنيش الشرقي - 23.5825 58.3846
  - سوق السمك - 23.5838 58.3831
  - القلعة - 23.5842 58.3840
review_on: 2028-02-06
data:
  - use: corniche-data
    name:
      ar: أرقام اللوحات
      en: Parking plates
    summary: رقم اللوحة ووقت الدخول والخروج.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - what:
          ar: أرقام اللوحات
          en: parking plates
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: enforcement
    legal_basis: public_interest, لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, statutory_request, legal_obligation, لائحة البيانات البلدية، المادة 14
    rights: [access, correction, object]
    refusal: not_possible
assessment: owed by 2027-02-01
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
status: in use since 2019
channels:
  - web https://mina-al-lulu.example/shop-licence - ar, en - WCAG_2_1_AA
  - counter مبنى البلدية - ar
offline_alternative: yes
identity_needed: yes
data:
  - use: shop-licence-data
    name:
      ar: طلبات الرخص
      en: Licence applications
    summary: اسم المالك ورقمه المدني.
    categories: [Name, OfficialID]
    from: data_subject, by government
    keeps:
      - what:
          ar: طلبات الرخص
          en: licence applications
        identifiability: identifiable
        mode: fixed
        duration: 10 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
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
status: in use since 2023-06
space: public_space
senses_people: no
tech: [weather_station]
impact: low
purpose: health - إيقاف العمل في الأماكن المكشوفة عند اشتداد الحر.
vendor: Delta Meetkast BV (NL)
units: 20
sites:
  - المنطقة الصناعية - 23.5913 58.3832
  - حديقة النخيل - 23.5896 58.3864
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
status: in use since 2017
channels:
  - web https://mina-al-lulu.example/ferry-pass - ar, en - WCAG_2_1_AA
  - counter مبنى البلدية - ar
offline_alternative: yes
identity_needed: yes
data:
  - use: ferry-pass-data
    name:
      ar: بيانات المشتركين
      en: Pass holders
    summary: الاسم والصورة والعنوان.
    categories: [Name, Picture, PhysicalAddress]
    from: data_subject, by government
    keeps:
      - what:
          ar: بيانات المشتركين
          en: pass holders
        identifiability: identifiable
        mode: fixed
        duration: 2 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, لائحة البيانات البلدية، المادة 5
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
