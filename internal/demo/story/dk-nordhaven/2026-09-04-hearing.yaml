notice: consultation
about: quay
consultation:
  opens_on: 2026-09-07
  closes_on: 2026-09-30
  how: Skriv til kommunen, eller kom til borgermøde i Pakhuset.
text:
  da: Skal kameraerne på kajen kunne se ansigter?
  en: Should the quay cameras be able to see faces?
