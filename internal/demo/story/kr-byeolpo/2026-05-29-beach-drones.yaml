deployment: beach-drones
name:
  ko: 해수욕장 안전 드론
  en: Beach safety drones
summary:
  ko: 드론 두 대가 이안류에 휩쓸린 사람을 찾습니다.
  en: Two drones look for swimmers caught in rip currents.
type: robot_or_drone
sector: safety_resilience_infrastructure
status: in use
starts_on: 2026-05-29
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency
purpose_text: 구조대에 위치를 알립니다.
vendor:
  name: Ternflug Robotik GmbH
  country: DE
units: 2
sites:
  - label: 은모래 해수욕장
    point:
      latitude: 35.1904
      longitude: 128.5813
review_on: 2028-05-28
data:
  - use: beach-drones-data
    name:
      ko: 해상 영상
      en: Sea video
    summary: 수영 구역을 위에서 찍은 영상.
    categories: [Picture, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          ko: 해상 영상
          en: sea video
        identifiability: identifiable
        mode: fixed
        duration: 7 days
    special_category: no
    purpose: fire_emergency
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
  nickname: beach-drones-pia
  kind: PIA
  completed: 2026-02-04
  valid_until: 2029-01-29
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
      held_on: 2025-12-31
    - group: legal_expert
      held_on: 2026-01-21
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    ko: 백사장은 촬영하지 않습니다.
    en: The sand is not filmed.
---
amend: bridge-toll-data
reason:
  ko: 미납 요금은 두 달 안에 정산됩니다.
  en: Unpaid tolls are settled within two months.
set:
  keeps[통행 기록]: 60 days
