# This year's table, with the notice that cityproof import --update signs for it.
amend: photo-matcher
reason: The yearly review of our algorithms.
provenance: imported_by_city
set:
  purpose_text: Helps the market inspectors with stolen goods. It compares a photograph of an object with the pictures of lost property and of online adverts.
---
amend: post-sorter
reason: The yearly review of our algorithms.
provenance: imported_by_city
set:
  purpose_text: Reads the first page of a letter and sends it to the right office.
---
withdraw: fax-reader
reason: The yearly review of our algorithms.
---
deployment: arrears-score
name: Rent arrears score
type: algorithm_or_ai
status: in_use
purpose_text: Ranks council tenants by the risk that they fall behind with the rent.
provenance: imported_by_city
source_id: algorithms/arrears-score
---
deployment: pothole-finder
name: Pothole finder
type: algorithm_or_ai
status: pilot
purpose_text: Finds holes in the road from the jolts of the bin lorries.
provenance: imported_by_city
source_id: algorithms/pothole-finder
---
notice: change
nickname: list-update-5a17e2e0c0de-1
about: [photo-matcher, post-sorter, fax-reader, arrears-score, pothole-finder]
occurred: 2026-11-10
text: "The yearly review of our algorithms. The list is updated. In the records that this notice names: 2 added, 1 gone, 2 changed."
