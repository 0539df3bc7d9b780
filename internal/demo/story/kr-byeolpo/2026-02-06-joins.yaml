member: kr-byeolpo
kind: local_government
membership: full
names:
  ko: 별포시
  en: Byeolpo
region: asia
population: 1140000 (2025)
location: 35.1931 128.5812
responsible_roles:
  - privacy - 개인정보 보호책임자
  - cybersecurity - 정보보호 최고책임자
languages: [ko, en]
website: https://byeolpo.example
---
declares_none: [FaceRecognition, predictive_policing, gunshot_detection]
since: 2026-02-06
until: 2028-01-07
---
deployment: school-zones
name:
  ko: 어린이 보호구역 단속 카메라
  en: School zone cameras
summary: 학교 앞에 불법 주차한 차량의 번호판을 읽습니다.
type: camera_system
sector: mobility_delivery
status: in use since 2020-05
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement - 통학로의 불법 주차를 단속합니다.
vendor: Platewarden Inc. (US)
units: 86
sites:
  - 별포초등학교 - 35.1933 128.5832
  - 해맞이초등학교 - 35.1926 128.5867
  - 솔빛유치원 - 35.1952 128.5824
  - 은하초등학교 - 35.1948 128.5828
review_on: 2028-02-06
data:
  - use: school-zones-data
    name:
      ko: 차량 번호
      en: School zone plates
    summary: 차량 번호, 시각, 사진 두 장.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - what:
          ko: 차량 번호
          en: school zone plates
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: enforcement
    legal_basis: public_interest, 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, 별포시 스마트도시 조례 제19조
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: school-zones-pia
  kind: PIA
  completed: 2026-01-01
  valid_until: 2028-12-26
  assessor: 한별정보보호연구원 (KR), external
  lifecycle: all
  criteria:
    - 필요한 최소한의 정보만 수집한다 - met
    - 보유 기간이 지나면 자동으로 파기한다 - met
  asked: [residents 2025-11-27, legal_expert 2025-12-18]
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ko: 사진에 찍힌 보행자는 자동으로 가립니다.
    en: Pedestrians in the pictures are masked automatically.
---
deployment: bridge-toll
name:
  ko: 별포대교 요금소
  en: Bridge toll
summary: 번호판을 읽어 정차 없이 통행료를 받습니다.
type: camera_system
sector: mobility_delivery
status: in use since 2019-02
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: mobility - 통행료를 정산합니다.
vendor: Platewarden Inc. (US)
units: 12
sites:
  - 대교 북단 - 35.1951 128.5913
  - 대교 남단 - 35.1933 128.5862
review_on: 2028-02-06
data:
  - use: bridge-toll-data
    name:
      ko: 통행 기록
      en: Crossings
    summary: 차량 번호와 통과 시각.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - what:
          ko: 통행 기록
          en: crossings
        identifiability: identifiable
        mode: fixed
        duration: 180 days
    special_category: no
    purpose: mobility
    legal_basis: public_interest, 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, statutory_request, legal_obligation, 별포시 스마트도시 조례 제19조
    rights: [access, correction, object]
    refusal: alternative_offered
assessment:
  nickname: bridge-toll-pia
  kind: PIA
  completed: 2026-01-17
  valid_until: 2029-01-11
  assessor: 한별정보보호연구원 (KR), external
  lifecycle: all
  criteria:
    - 필요한 최소한의 정보만 수집한다 - met
    - 보유 기간이 지나면 자동으로 파기한다 - met
  asked: [residents 2025-12-13, legal_expert 2026-01-03]
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ko: 현금 차로는 그대로 운영합니다.
    en: The cash lane stays open.
---
deployment: night-market
name:
  ko: 야시장 혼잡도 측정
  en: Night market crowd count
summary: 휴대전화의 와이파이 신호로 골목의 인원을 추정합니다.
type: sensor_network
sector: city_management
status: in use since 2022-09
space: public_space
senses_people: yes
tech: [identifiable_wifi_sensor]
capabilities: [wifi_tracking, crowd_counting]
autonomy: human_decides
impact: moderate
purpose: planning_decision_making - 인파 사고를 예방합니다.
vendor: Stroomtel BV (BE)
units: 32
sites:
  - 야시장 정문 - 35.1925 128.5754
  - 먹자골목 - 35.1933 128.5707
  - 수산시장 - 35.1947 128.5714
  - 별포역 2번 출구 - 35.1949 128.5719
review_on: 2028-02-06
data:
  - use: night-market-data
    name:
      ko: 기기 식별값
      en: Phone identifiers
    summary: 날마다 다른 키로 변환한 기기 주소.
    categories: [MACAddress, Location]
    from: sensor, by government
    keeps:
      - what:
          ko: 기기 식별값
          en: phone identifiers
        identifiability: pseudonymous
        mode: fixed
        duration: 24 hours
    special_category: no
    purpose: planning_decision_making
    legal_basis: public_interest, 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: alternative_offered
assessment:
  nickname: night-market-pia
  kind: PIA
  completed: 2026-01-09
  valid_until: 2029-01-03
  assessor: 한별정보보호연구원 (KR), external
  lifecycle: all
  criteria:
    - 필요한 최소한의 정보만 수집한다 - met
    - 보유 기간이 지나면 자동으로 파기한다 - met
  asked: [residents 2025-12-05, legal_expert 2025-12-26]
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ko: 키를 매일 바꾸므로 재방문을 알 수 없습니다.
    en: The key changes daily, so return visits cannot be seen.
---
deployment: bus-data
name:
  ko: 버스 데이터 플랫폼
  en: Bus data platform
summary:
  ko: 교통카드 승하차 기록으로 노선을 계획합니다.
  en: Uses travel card taps to plan routes.
type: data_platform
sector: mobility_delivery
status: in use since 2023-12
space: none
senses_people: no
tech: [contactless_payments]
autonomy: human_decides
impact: moderate
purpose: mobility - 수요에 맞게 배차합니다.
vendor: 누리길데이터 (KR)
review_on: 2028-02-06
data:
  - use: bus-data-data
    name:
      ko: 승하차 기록
      en: Card taps
    summary: 가명 처리한 카드 번호, 정류장, 시각.
    categories: [movement_pattern]
    from: controller_records, by government
    keeps:
      - what:
          ko: 승하차 기록
          en: card taps
        identifiability: pseudonymous
        mode: fixed
        duration: 1 year
    special_category: no
    purpose: mobility
    legal_basis: public_interest, 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, 별포시 스마트도시 조례 제19조
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: bus-data-pia
  kind: PIA
  completed: 2025-10-13
  valid_until: 2028-10-07
  assessor: 한별정보보호연구원 (KR), external
  lifecycle: all
  criteria:
    - 필요한 최소한의 정보만 수집한다 - met
    - 보유 기간이 지나면 자동으로 파기한다 - met
  asked: [residents 2025-09-08, legal_expert 2025-09-29]
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ko: 이용자가 열 명 미만인 구간은 공개하지 않습니다.
    en: Journeys made by fewer than ten people are not published.
---
deployment: fine-dust
name:
  ko: 미세먼지 측정망
  en: Fine dust network
summary: 가로등의 센서 120개가 미세먼지를 측정합니다.
type: sensor_network
sector: environment
status: in use since 2020-04
space: public_space
senses_people: no
tech: [air_quality]
impact: low
purpose: health - 학교에 미세먼지 경보를 보냅니다.
vendor: Delta Meetkast BV (NL)
units: 120
sites:
  - 시청 - 35.2020 128.5900
  - 산업단지 - 35.2013 128.5863
  - 중앙공원 - 35.2013 128.5883
---
service: birth-grant
name:
  ko: 출산 지원금
  en: Birth grant
summary:
  ko: 출생 신고를 하면 따로 신청하지 않아도 지급합니다.
  en: Paid when a birth is registered, without an application.
life_event: birth
sector: social_care
status: in use since 2020
channels:
  - web https://byeolpo.example/birth-grant - ko, en - WCAG_2_1_AA
  - counter 시청 민원실 - ko
offline_alternative: yes
identity_needed: yes
data:
  - use: birth-grant-data
    name:
      ko: 지급 기록
      en: Grant payments
    summary: 주민등록에서 조회한 이름과 가족 관계.
    categories: [Name, FamilyStructure, BankAccount]
    from: controller_records, by government
    keeps:
      - what:
          ko: 지급 기록
          en: grant payments
        identifiability: identifiable
        mode: fixed
        duration: 5 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
---
pledge: standard_conformance ISO-IEC-27001
text:
  ko: 버스 데이터 플랫폼은 정보보호 인증을 받았습니다.
  en: The bus data platform is certified for information security.
scope: [bus-data]
state: done
conformity: certified, Keurpunt Certificatie BV, KC-27001-0522, until 2027-01-31
---
deployment: safe-way-home
name:
  ko: 안심 귀갓길 카메라
  en: Safe way home cameras
summary:
  ko: 비상벨을 누르면 관제센터가 골목을 봅니다.
  en: The control room looks at an alley when somebody presses the alarm.
type: camera_system
sector: safety_resilience_infrastructure
status: in use since 2022-11
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security - 야간 보행자를 보호합니다.
vendor: Oogmaat Systemen BV (NL)
units: 240
sites:
  - 대학로 - 35.1985 128.5766
  - 솔빛마을 - 35.2013 128.5814
  - 항구시장 뒷길 - 35.1980 128.5820
  - 은하공원 - 35.2015 128.5785
  - 별포역 후문 - 35.2005 128.5797
review_on: 2028-02-06
data:
  - use: safe-way-home-data
    name:
      ko: 골목 영상
      en: Alley video
    summary: 소리 없는 영상.
    categories: [Picture, CurrentLocation]
    from: sensor, by government
    keeps:
      - what:
          ko: 골목 영상
          en: alley video
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: safety_security
    legal_basis: public_interest, 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, statutory_request, legal_obligation, 별포시 스마트도시 조례 제19조
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: safe-way-home-pia
  kind: PIA
  completed: 2025-12-02
  valid_until: 2028-11-26
  assessor: 한별정보보호연구원 (KR), external
  lifecycle: all
  criteria:
    - 필요한 최소한의 정보만 수집한다 - met
    - 보유 기간이 지나면 자동으로 파기한다 - met
  asked: [residents 2025-10-28, legal_expert 2025-11-18]
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ko: 주택의 창문은 가립니다.
    en: Windows of homes are masked.
---
service: bulky-waste
name:
  ko: 대형 폐기물 수거
  en: Bulky waste collection
summary:
  ko: 가구를 내놓을 날짜를 예약합니다.
  en: Book a day to put out old furniture.
life_event: housing
sector: environment
status: in use since 2022
channels:
  - web https://byeolpo.example/bulky-waste - ko, en - WCAG_2_1_AA
  - counter 시청 민원실 - ko
offline_alternative: yes
identity_needed: yes
data:
  - use: bulky-waste-data
    name:
      ko: 수거 신청
      en: Collection requests
    summary: 주소와 전화번호.
    categories: [PhysicalAddress, TelephoneNumber]
    from: data_subject, by government
    keeps:
      - what:
          ko: 수거 신청
          en: collection requests
        identifiability: identifiable
        mode: fixed
        duration: 90 days
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
