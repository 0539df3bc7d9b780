amend: underpass-data
reason:
  de: Alle Anzeigen kamen binnen zwei Tagen.
  en: Every report came within two days.
set:
  keeps[Tunnelvideo]: 3 days
