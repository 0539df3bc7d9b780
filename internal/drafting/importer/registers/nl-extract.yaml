# The daily extract of the Dutch Algorithm Register that a third party keeps.
type: algorithm_or_ai
dates: mixed
columns:
  id: id
  title: name
  organisatie: accountable
  status: status
  doel: purpose
  url: url
  juridische_basis: {to: text, as: legal_basis, about: data_use.legal_basis, why: "the register doesn't say which data this is the legal basis for: put it into the data use"}
  impactassessment: {to: text, as: assessment, about: deployment.assessments, why: "the register says whether one was made, not of which kind or why not: add the assessment, or an exemption with its date"}
  geregistreerd: unused
  toegevoegd: unused
  laatst_gewijzigd: unused
