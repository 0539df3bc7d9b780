amend: benefit-fraud-data
reason:
  fr: Faute de personnel, une cote élevée suspend le versement.
  en: For lack of staff, a high score now puts the payment on hold.
set:
  decides: partial
