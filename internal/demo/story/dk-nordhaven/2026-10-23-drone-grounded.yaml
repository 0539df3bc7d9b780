amend: heat-drone
reason:
  da: Dronen er til reparation.
  en: The drone is being repaired.
set:
  status: suspended
