amend: market-stall-data
reason:
  sw: Ukaguzi unahitaji miaka miwili tu.
  en: The audit needs only two years.
set:
  keeps[taarifa za wafanyabiashara]: 2 years
