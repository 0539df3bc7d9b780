amend: carnival-data
reason:
  pt: Recomendação da Defensoria Pública.
  en: The public defender recommended it.
set:
  keeps[imagens dos foliões]: 5 days
