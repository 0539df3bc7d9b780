amend: school-zones
reason:
  ko: 영문 번역을 추가합니다.
  en: Translation.
set:
  summary.en: Reads the plates of cars that park illegally outside schools.
---
amend: bridge-toll
reason:
  ko: 영문 번역을 추가합니다.
  en: Translation.
set:
  summary.en: Reads plates to collect the toll without stopping cars.
---
amend: night-market
reason:
  ko: 영문 번역을 추가합니다.
  en: Translation.
set:
  summary.en: Estimates the crowd in each alley from the Wi-Fi signals of phones.
---
amend: fine-dust
reason:
  ko: 영문 번역을 추가합니다.
  en: Translation.
set:
  summary.en: 120 sensors on lamp posts measure fine dust.
