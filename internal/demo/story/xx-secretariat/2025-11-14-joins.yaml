member: xx-secretariat
kind: secretariat
membership: full
names: Secretariat of the Alliance of Invented Cities
region: europe
responsible_roles:
  - scope: privacy
    title: Keeper of the register
languages: [en]
website: https://secretariat.example
attachments: [verifier.html]
