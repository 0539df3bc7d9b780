# This weakens what the city said, so publish adds a notice.
amend: sluisplein-beeld
reason:
  nl: Aangiften van aanvaringen komen gemiddeld na negen dagen binnen, en dan is het beeld weg.
  en: Collisions are reported after nine days on average, and by then the images are gone.
set:
  keeps[vervaagd beeld]: 28 days
