# Last year's table of algorithms, as a city's own program copies it. Each source_id is its row's.
deployment: photo-matcher
name: Photo matcher
type: algorithm_or_ai
status: in_use
purpose_text: Helps the market inspectors with stolen goods. It compares a photograph of an object with the pictures of lost property.
provenance: imported_by_city
source_id: algorithms/photo-matcher
---
deployment: post-sorter
name: Post sorter
type: algorithm_or_ai
status: pilot
purpose_text: Reads the first page of a letter, and sends it to the right office.
provenance: imported_by_city
source_id: algorithms/post-sorter
---
deployment: fax-reader
name: Fax reader
type: algorithm_or_ai
status: in_use
purpose_text: Turns faxes from the harbour into text.
provenance: imported_by_city
source_id: algorithms/fax-reader
