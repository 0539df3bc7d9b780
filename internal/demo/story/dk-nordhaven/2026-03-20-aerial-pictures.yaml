amend: heat-drone-data
reason:
  da: Kortet er færdigt efter to uger.
  en: The map is finished after two weeks.
set:
  keeps[luftfotos]: 14 days
