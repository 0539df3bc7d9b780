notice: consultation
about: drukteteller
text:
  nl: Moet de stad telefoons blijven tellen langs de kade, of kan het ook met mensen en hekken?
  en: Should the city go on counting phones along the quay, or will people and fences do?
  tr: Belediye rıhtım boyunca telefonları saymaya devam etmeli mi, yoksa görevliler ve bariyerler yeterli mi?
  ar: هل تستمر البلدية في عدّ الهواتف على الرصيف، أم يكفي الموظفون والحواجز؟
consultation:
  opens: 2026-12-01
  closes: 2027-01-15
  how:
    nl: Vul de vragenlijst in op de website of in een bibliotheek, of kom op een maandagavond naar De Spuikom.
    en: Fill in the questionnaire on the website or in a library, or come to De Spuikom on a Monday evening.
