# A pledge: what the city binds itself to, by when, and what follows if it fails.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

# adopt_policy, standard_conformance, pledge
pledge: ?  # e.g. adopt_policy
# list: cityproof codes policy, standard or principle; a plain pledge needs no target
target: ?  # e.g. privacy_impact_assessment
# A name of your own, to amend it by: lower-case letters, digits, hyphens
nickname: ?  # e.g. pia-policy
text: ?  # e.g. The city assesses each new sensor before it is placed.
due: ?  # e.g. 2027-07-01
# planned, partly, done, abandoned
# state: planned
# What follows if the city fails; or write only consequence: none
consequence:
  # city, vendor, staff
  for: ?  # e.g. staff
  # warning, suspension, removal_at_cost, fine, contract_termination, publication, other
  kind: ?  # e.g. publication
  text: ?  # e.g. The council gets the list of missing assessments.
# The records that it is about. Whoever amends one of them is reminded of this pledge.
# scope: [dep/1]
