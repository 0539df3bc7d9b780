# An assessment: who looked at what, what could go wrong, who was heard, and what was decided.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

assessment: ?  # e.g. plaza-pia
# PIA, DPIA, pre_scan, FRIA, IAMA, FRAIA, AIIA, AIA, social_impact, security, equality, other
kind: ?  # e.g. DPIA
# What it is about, by nicknames or numbers
covers: ?  # e.g. [plaza-video]
assessor:
  party:
    name: ?  # e.g. Privacy Advies Noord BV
    role: auditor
  # self, other_office, external, authority, citizen_panel
  independence: ?  # e.g. external
# The standard or the national model that it follows
# method: ISO/IEC 29134
started: ?  # e.g. 2026-09-07
# The stages of the data's life that it looks at: all, or some of collection, transfer, storage, use, sharing, deletion
lifecycle: ?  # e.g. all
# What was asked; results: met, partly, not_met, not_applicable. Repeat the lines for each further item
criteria:
  - text: ?  # e.g. Less footage would not do
    result: ?  # e.g. met
risks:
  # list: cityproof codes harm
  - harm: ?  # e.g. compromise_of_privacy
    text: ?  # e.g. Staff looks for somebody.
    # 1 to 5 each
    likelihood: ?  # e.g. 2
    severity: ?  # e.g. 4
    # What is done about it, and what remains (1 to 5)
    mitigation: ?  # e.g. Two people look together.
    residual: ?  # e.g. 2
# Who was heard: residents, persons_with_disabilities, legal_expert, academic, privacy_specialist, …
asked:
  - group: ?  # e.g. residents
    held_on: ?  # e.g. 2026-09-10
    how: ?  # e.g. An evening in the community centre
# When it was finished, and until when it holds: at most three years
completed: ?  # e.g. 2026-11-16
# valid_until: 2029-11-15
# risks_acceptable, risks_mitigated, high_residual_risk, authority_consulted
outcome: ?  # e.g. risks_mitigated
# continue, continue_with_conditions, do_not_continue
recommendation: ?  # e.g. continue
# conditions: [{text: A sign at the stairs, due: 2027-04-01, met: no}]
# In words for residents: what was found, and what they have changed
public_summary: ?  # e.g. Faces are blurred inside the camera. Residents asked for signs; they hang at each entrance.
# report: plaza-pia.pdf
