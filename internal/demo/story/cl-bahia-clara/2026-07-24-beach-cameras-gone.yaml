withdraw: beach
reason:
  es: El temporal destruyó las cámaras y no se repondrán.
  en: The storm destroyed the cameras, and they will not be replaced.
---
withdraw: beach-data
reason:
  es: El temporal destruyó las cámaras y no se repondrán.
  en: The storm destroyed the cameras, and they will not be replaced.
