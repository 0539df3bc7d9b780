amend: ferry-pier-data
reason:
  ar: صعود أسرع للركاب المسجّلين.
  en: Faster boarding for registered passengers.
set:
  special_category: yes
add:
  categories: [FacialPrint]
---
amend: ferry-pier
reason:
  ar: صعود أسرع للركاب المسجّلين.
  en: Faster boarding for registered passengers.
set:
  impact: high
add:
  capabilities: [FaceRecognition]
