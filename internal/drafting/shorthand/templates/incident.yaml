# An incident: something went wrong with a deployment or with data.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

notice: incident
# What it is about, by nickname or number
about: ?  # e.g. plaza-video
# When it was found; occurred: DATE says when it happened
discovered: ?  # e.g. 2026-12-20
# occurred: 2026-12-19
# confidentiality, integrity, availability, accidental, deliberate; one or a list
kind: ?  # e.g. confidentiality
# suspected, ongoing, mitigated, concluded
status: ?  # e.g. mitigated
# investigation: ongoing
# none, 1-10, 10-100, 100-1000, 1000-10000, 10000-100000, over 100000, unknown
people: ?  # e.g. 100-1000
# reported_to: Data protection authority
# What happened and what was done, in words for residents; no names
text: ?  # e.g. Two hours of unblurred pictures were open to a supplier. Access is closed.
