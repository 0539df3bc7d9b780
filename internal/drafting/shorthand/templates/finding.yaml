# A finding: whether a city's record meets an obligation. cityproof findings publish writes these for you.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

finding: obligation
about:
  city: ?  # e.g. jp-tsukuba
  subject: ?  # e.g. dep/17
rule_id: ?  # e.g. O-01
# With the next four answers anybody can compute the finding again: the rules, the day, and the city's checkpoint
ruleset_sha256: ?  # e.g. ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb
as_of: ?  # e.g. 2026-11-20
tree_size: ?  # e.g. 88
tree_root: ?  # e.g. 3e23e8160039594a33894f6564e1b1348bbd7a0088d42c4acb73eeaed59c009d
# met, not_met, overdue, not_applicable, unknown
verdict: ?  # e.g. not_met
# When the city was told, and by when it must act
# notified: 2026-11-21
# due: 2027-02-01
# note: The cameras are in use and have no assessment.
