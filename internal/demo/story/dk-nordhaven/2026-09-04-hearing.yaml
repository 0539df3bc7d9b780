notice: consultation
about: quay
consultation: 2026-09-07 to 2026-09-30 - Skriv til kommunen, eller kom til borgermøde i Pakhuset.
text:
  da: Skal kameraerne på kajen kunne se ansigter?
  en: Should the quay cameras be able to see faces?
