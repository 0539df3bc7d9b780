amend: car-parks-data
reason:
  de: Eine Stunde genügt für die Abrechnung.
  en: An hour is enough to settle a payment.
set:
  keeps[Kennzeichen]: 1 hour
