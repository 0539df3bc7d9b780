notice: complaint
about: school-gates
text:
  pt: Um conselho de pais reclama que não há como recusar o cadastro do rosto.
  en: A parents' council complains that there is no way to refuse the face scan.
