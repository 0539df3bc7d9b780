amend: bus-data-data
reason:
  ko: 대학이 심야 노선을 연구합니다.
  en: The university is studying night routes.
add:
  recipients:
    - party:
        role: third_party
        name: 별포대학교
        country: KR
      purpose: research_development
