amend: gunshots-data
reason: Prosecutors ask for clips weeks after a shooting.
set:
  keeps[sound clips]: 60 days
---
notice: complaint
about: terminus
text: A commuters' association complains that no sign at the terminus mentions face recognition.
