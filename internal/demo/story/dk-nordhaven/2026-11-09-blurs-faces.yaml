amend: quay-data
reason:
  da: Borgerne bad i høringen om, at ansigter sløres.
  en: At the hearing residents asked for faces to be blurred.
set:
  keeps[kajvideo].identifiability: de_identified
  identifiability: de_identified
