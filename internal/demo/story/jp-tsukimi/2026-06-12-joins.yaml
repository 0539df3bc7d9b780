member: jp-tsukimi
kind: local_government
membership: full
names:
  ja: 月見市
  en: Tsukimi
region: asia
population:
  count: 118600
  year: 2025
location:
  latitude: 36.1204
  longitude: 140.1311
responsible_roles:
  - scope: privacy
    title: 個人情報保護管理者
  - scope: cybersecurity
    title: 最高情報セキュリティ責任者
languages: [ja, en]
website: https://tsukimi.example
---
declares_none: [FaceRecognition, licence_plate_recognition, predictive_policing, unmanned_aircraft_system, gunshot_detection]
since: 2026-06-12
until: 2028-05-12
---
deployment: footfall
name:
  ja: Wi-Fi人流計測
  en: Wi-Fi footfall count
summary:
  ja: 駅前商店街の8か所で、スマートフォンの電波から通行量を数えます。
  en: Counts passers-by from phone signals at eight places in the station shopping street.
type: sensor_network
sector: city_management
status: in use
starts_on: 2023-02
space: public_space
senses_people: yes
tech: [identifiable_wifi_sensor]
capabilities: [wifi_tracking, crowd_counting]
autonomy: human_decides
impact: moderate
purpose: planning_decision_making
purpose_text: 商店街の催しとバスの時刻を計画します。
vendor:
  name: Stroomtel BV
  country: BE
units: 8
sites:
  - label: 月見駅東口
    point:
      latitude: 36.1198
      longitude: 140.1341
  - label: 銀座通り
    point:
      latitude: 36.1231
      longitude: 140.1325
  - label: 図書館前
    point:
      latitude: 36.1221
      longitude: 140.1348
  - label: 観月橋
    point:
      latitude: 36.1204
      longitude: 140.1332
review_on: 2028-06-11
data:
  - use: footfall-data
    name:
      ja: 端末の計測記録
      en: Phone counts
    summary: ハッシュ化した端末アドレスと時刻。
    categories: [MACAddress, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ja: 端末の計測記録
          en: phone counts
        identifiability: pseudonymous
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: planning_decision_making
    legal_basis:
      term: public_interest
      citation: 月見市データ利活用条例第7条
    controller: {name: 月見市, department: 産業部 商業振興課}
    subjects: [Visitor, Citizen]
    recorded_items: ハッシュ化した端末アドレス、計測地点、計測時刻
    how_collected: 商店街のセンサーがスマートフォンのWi-Fi電波を受信します。
    sensitive_by_local_law: no
    file_form: computer
    no_recipients: yes
    requests_address: 月見市 総務部 情報公開室（月見市中央一丁目1番1号）
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: alternative_offered
assessment:
  nickname: footfall-pia
  kind: PIA
  completed: 2026-02-15
  valid_until: 2029-02-09
  assessor:
    party:
      name: 月見市民プライバシー評価会
      role: auditor
      country: JP
    independence: external
  lifecycle: all
  criteria:
    - text: 必要最小限のデータである
      result: met
    - text: 保存期間の経過後に自動で消去される
      result: met
  asked:
    - group: residents
      held_on: 2026-01-11
    - group: legal_expert
      held_on: 2026-02-01
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ja: Wi-Fiを切れば計測されません。保存期間の短縮を勧めます。
    en: Phones with Wi-Fi off are not counted. The panel advises keeping the data for less time.
---
deployment: river
name:
  ja: 河川水位センサー
  en: River level sensors
summary:
  ja: 月見川の水位を10分ごとに測ります。
  en: Measure the Tsukimi river every ten minutes.
type: sensor_network
sector: environment
status: in use
starts_on: 2023-09
space: public_space
senses_people: no
tech: [ultrasonic_level_sensor]
impact: low
purpose: fire_emergency
purpose_text: 避難情報を早く出します。
vendor:
  name: Delta Meetkast BV
  country: NL
units: 6
sites:
  - label: 観月橋
    point:
      latitude: 36.1276
      longitude: 140.1355
  - label: 下流水門
    point:
      latitude: 36.1257
      longitude: 140.1385
---
service: shared-taxi
name:
  ja: 高齢者乗合タクシー
  en: Shared taxi for older people
summary:
  ja: 65歳以上の方を自宅から病院まで送迎します。
  en: Takes people aged 65 or over from home to the hospital.
life_event: elderly_care
sector: mobility_delivery
status: in use
starts_on: 2016
channels:
  - kind: web
    url: https://tsukimi.example/shared-taxi
    languages: [ja, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: 市役所本庁舎
    languages: [ja]
offline_alternative: yes
identity_needed: yes
data:
  - use: shared-taxi-data
    name:
      ja: 予約記録
      en: Bookings
    summary: 氏名、住所、行き先。
    categories: [Name, PhysicalAddress]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          ja: 予約記録
          en: bookings
        identifiability: identifiable
        mode: fixed
        duration: 90 days
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: 月見市データ利活用条例第7条
    controller: {name: 月見市, department: 福祉部 高齢者支援課}
    subjects: [ElderlyDataSubject]
    recorded_items: 氏名、住所、行き先、利用日時
    how_collected: 本人がウェブまたは市役所の窓口で申し込みます。
    sensitive_by_local_law: no
    file_form: both
    no_recipients: yes
    requests_address: 月見市 総務部 情報公開室（月見市中央一丁目1番1号）
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
