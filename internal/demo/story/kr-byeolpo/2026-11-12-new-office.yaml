amend: bus-data
reason:
  ko: 사무실을 이전했습니다.
  en: The office moved.
set:
  contact: transit@byeolpo.example
