notice: correction
about: luchtmetingen
occurred: 2026-07-01
text:
  nl: Vier kastjes aan de Lange Lijnbaan gaven een maand lang te lage waarden voor stikstofdioxide door een verouderde ijking. De reeks is gemarkeerd; de oude waarden blijven zichtbaar naast de nieuwe.
  en: Four boxes on Lange Lijnbaan gave nitrogen dioxide values that were too low for a month, because of an old calibration. The series is marked; the old values stay visible beside the new ones.
