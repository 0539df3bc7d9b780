amend: plaza-data
reason:
  es: Nuevo convenio con la policía.
  en: A new agreement with the police.
set:
  government_access.mode: routine
  government_access.authorisation: contract
