amend: school-gates
reason:
  pt: O contrato do avaliador será licitado de novo.
  en: The assessor's contract is being tendered again.
set:
  exemption.review_on: 2027-06-15
