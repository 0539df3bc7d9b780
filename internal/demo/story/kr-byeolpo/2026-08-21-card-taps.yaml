amend: bus-data-data
reason:
  ko: 대학이 심야 노선을 연구합니다.
  en: The university is studying night routes.
add:
  recipients: [third_party 별포대학교 (KR) - research_development]
