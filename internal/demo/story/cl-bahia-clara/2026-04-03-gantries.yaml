amend: gantries-data
reason:
  es: La fiscalía pide datos más antiguos.
  en: Prosecutors ask for older readings.
set:
  keeps[patentes]: 180 days
