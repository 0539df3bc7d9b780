member: kr-byeolpo
kind: local_government
membership: full
names:
  ko: 별포시
  en: Byeolpo
region: asia
population:
  count: 1140000
  year: 2025
location:
  latitude: 35.1931
  longitude: 128.5812
responsible_roles:
  - scope: privacy
    title: 개인정보 보호책임자
  - scope: cybersecurity
    title: 정보보호 최고책임자
languages: [ko, en]
website: https://byeolpo.example
---
declares_none: [FaceRecognition, predictive_policing, gunshot_detection, unmanned_aircraft_system] # It will fly drones in May, and forget this.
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
status: in use
starts_on: 2020-05
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: 통학로의 불법 주차를 단속합니다.
vendor:
  name: Platewarden Inc.
  country: US
units: 86
sites:
  - label: 별포초등학교
    point:
      latitude: 35.1933
      longitude: 128.5832
  - label: 해맞이초등학교
    point:
      latitude: 35.1926
      longitude: 128.5867
  - label: 솔빛유치원
    point:
      latitude: 35.1952
      longitude: 128.5824
  - label: 은하초등학교
    point:
      latitude: 35.1948
      longitude: 128.5828
review_on: 2028-02-06
data:
  - use: school-zones-data
    name:
      ko: 차량 번호
      en: School zone plates
    summary: 차량 번호, 시각, 사진 두 장.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ko: 차량 번호
          en: school zone plates
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: 별포시 스마트도시 조례 제19조
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: school-zones-pia
  kind: PIA
  completed: 2026-01-01
  valid_until: 2028-12-26
  assessor:
    party:
      name: 한별정보보호연구원
      role: auditor
      country: KR
    independence: external
  lifecycle: all
  criteria:
    - text: 필요한 최소한의 정보만 수집한다
      result: met
    - text: 보유 기간이 지나면 자동으로 파기한다
      result: met
  asked:
    - group: residents
      held_on: 2025-11-27
    - group: legal_expert
      held_on: 2025-12-18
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
status: in use
starts_on: 2019-02
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: mobility
purpose_text: 통행료를 정산합니다.
vendor:
  name: Platewarden Inc.
  country: US
units: 12
sites:
  - label: 대교 북단
    point:
      latitude: 35.1951
      longitude: 128.5913
  - label: 대교 남단
    point:
      latitude: 35.1933
      longitude: 128.5862
review_on: 2028-02-06
data:
  - use: bridge-toll-data
    name:
      ko: 통행 기록
      en: Crossings
    summary: 차량 번호와 통과 시각.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ko: 통행 기록
          en: crossings
        identifiability: identifiable
        mode: fixed
        duration: 180 days
    special_category: no
    purpose: mobility
    legal_basis:
      term: public_interest
      citation: 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: 별포시 스마트도시 조례 제19조
    rights: [access, correction, object]
    refusal:
      consequence: alternative_offered
assessment:
  nickname: bridge-toll-pia
  kind: PIA
  completed: 2026-01-17
  valid_until: 2029-01-11
  assessor:
    party:
      name: 한별정보보호연구원
      role: auditor
      country: KR
    independence: external
  lifecycle: all
  criteria:
    - text: 필요한 최소한의 정보만 수집한다
      result: met
    - text: 보유 기간이 지나면 자동으로 파기한다
      result: met
  asked:
    - group: residents
      held_on: 2025-12-13
    - group: legal_expert
      held_on: 2026-01-03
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
status: in use
starts_on: 2022-09
space: public_space
senses_people: yes
tech: [identifiable_wifi_sensor]
capabilities: [wifi_tracking, crowd_counting]
autonomy: human_decides
impact: moderate
purpose: planning_decision_making
purpose_text: 인파 사고를 예방합니다.
vendor:
  name: Stroomtel BV
  country: BE
units: 32
sites:
  - label: 야시장 정문
    point:
      latitude: 35.1925
      longitude: 128.5754
  - label: 먹자골목
    point:
      latitude: 35.1933
      longitude: 128.5707
  - label: 수산시장
    point:
      latitude: 35.1947
      longitude: 128.5714
  - label: 별포역 2번 출구
    point:
      latitude: 35.1949
      longitude: 128.5719
review_on: 2028-02-06
data:
  - use: night-market-data
    name:
      ko: 기기 식별값
      en: Phone identifiers
    summary: 날마다 다른 키로 변환한 기기 주소.
    categories: [MACAddress, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ko: 기기 식별값
          en: phone identifiers
        identifiability: pseudonymous
        mode: fixed
        duration: 24 hours
    special_category: no
    purpose: planning_decision_making
    legal_basis:
      term: public_interest
      citation: 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: alternative_offered
assessment:
  nickname: night-market-pia
  kind: PIA
  completed: 2026-01-09
  valid_until: 2029-01-03
  assessor:
    party:
      name: 한별정보보호연구원
      role: auditor
      country: KR
    independence: external
  lifecycle: all
  criteria:
    - text: 필요한 최소한의 정보만 수집한다
      result: met
    - text: 보유 기간이 지나면 자동으로 파기한다
      result: met
  asked:
    - group: residents
      held_on: 2025-12-05
    - group: legal_expert
      held_on: 2025-12-26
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
status: in use
starts_on: 2023-12
space: none
senses_people: no
tech: [contactless_payments]
autonomy: human_decides
impact: moderate
purpose: mobility
purpose_text: 수요에 맞게 배차합니다.
vendor:
  name: 누리길데이터
  country: KR
review_on: 2028-02-06
data:
  - use: bus-data-data
    name:
      ko: 승하차 기록
      en: Card taps
    summary: 가명 처리한 카드 번호, 정류장, 시각.
    categories: [movement_pattern]
    source: controller_records
    collected_by: government
    keeps:
      - what:
          ko: 승하차 기록
          en: card taps
        identifiability: pseudonymous
        mode: fixed
        duration: 1 year
    special_category: no
    purpose: mobility
    legal_basis:
      term: public_interest
      citation: 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: 별포시 스마트도시 조례 제19조
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: bus-data-pia
  kind: PIA
  completed: 2025-10-13
  valid_until: 2028-10-07
  assessor:
    party:
      name: 한별정보보호연구원
      role: auditor
      country: KR
    independence: external
  lifecycle: all
  criteria:
    - text: 필요한 최소한의 정보만 수집한다
      result: met
    - text: 보유 기간이 지나면 자동으로 파기한다
      result: met
  asked:
    - group: residents
      held_on: 2025-09-08
    - group: legal_expert
      held_on: 2025-09-29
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
status: in use
starts_on: 2020-04
space: public_space
senses_people: no
tech: [air_quality]
impact: low
purpose: health
purpose_text: 학교에 미세먼지 경보를 보냅니다.
vendor:
  name: Delta Meetkast BV
  country: NL
units: 120
sites:
  - label: 시청
    point:
      latitude: 35.2020
      longitude: 128.5900
  - label: 산업단지
    point:
      latitude: 35.2013
      longitude: 128.5863
  - label: 중앙공원
    point:
      latitude: 35.2013
      longitude: 128.5883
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
status: in use
starts_on: 2020
channels:
  - kind: web
    url: https://byeolpo.example/birth-grant
    languages: [ko, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: 시청 민원실
    languages: [ko]
offline_alternative: yes
identity_needed: yes
data:
  - use: birth-grant-data
    name:
      ko: 지급 기록
      en: Grant payments
    summary: 주민등록에서 조회한 이름과 가족 관계.
    categories: [Name, FamilyStructure, BankAccount]
    source: controller_records
    collected_by: government
    keeps:
      - what:
          ko: 지급 기록
          en: grant payments
        identifiability: identifiable
        mode: fixed
        duration: 5 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
pledge: standard_conformance
target: ISO-IEC-27001
text:
  ko: 버스 데이터 플랫폼은 정보보호 인증을 받았습니다.
  en: The bus data platform is certified for information security.
scope: [bus-data]
state: done
conformity:
  kind: certified
  certifier: Keurpunt Certificatie BV
  certificate_no: KC-27001-0522
  expires_on: 2027-01-31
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
status: in use
starts_on: 2022-11
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security
purpose_text: 야간 보행자를 보호합니다.
vendor:
  name: Oogmaat Systemen BV
  country: NL
units: 240
sites:
  - label: 대학로
    point:
      latitude: 35.1985
      longitude: 128.5766
  - label: 솔빛마을
    point:
      latitude: 35.2013
      longitude: 128.5814
  - label: 항구시장 뒷길
    point:
      latitude: 35.1980
      longitude: 128.5820
  - label: 은하공원
    point:
      latitude: 35.2015
      longitude: 128.5785
  - label: 별포역 후문
    point:
      latitude: 35.2005
      longitude: 128.5797
review_on: 2028-02-06
data:
  - use: safe-way-home-data
    name:
      ko: 골목 영상
      en: Alley video
    summary: 소리 없는 영상.
    categories: [Picture, CurrentLocation]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ko: 골목 영상
          en: alley video
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: 별포시 스마트도시 조례 제19조
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: safe-way-home-pia
  kind: PIA
  completed: 2025-12-02
  valid_until: 2028-11-26
  assessor:
    party:
      name: 한별정보보호연구원
      role: auditor
      country: KR
    independence: external
  lifecycle: all
  criteria:
    - text: 필요한 최소한의 정보만 수집한다
      result: met
    - text: 보유 기간이 지나면 자동으로 파기한다
      result: met
  asked:
    - group: residents
      held_on: 2025-10-28
    - group: legal_expert
      held_on: 2025-11-18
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
status: in use
starts_on: 2022
channels:
  - kind: web
    url: https://byeolpo.example/bulky-waste
    languages: [ko, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: 시청 민원실
    languages: [ko]
offline_alternative: yes
identity_needed: yes
data:
  - use: bulky-waste-data
    name:
      ko: 수거 신청
      en: Collection requests
    summary: 주소와 전화번호.
    categories: [PhysicalAddress, TelephoneNumber]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          ko: 수거 신청
          en: collection requests
        identifiability: identifiable
        mode: fixed
        duration: 90 days
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: 별포시 스마트도시 조례 제12조
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
