# An assessment: who looked at what, what could go wrong, who was heard, and what was decided.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

assessment: ?  # e.g. plaza-pia
# PIA, DPIA, pre_scan, FRIA, IAMA, FRAIA, AIIA, AIA, social_impact, security, equality, other
kind: ?  # e.g. DPIA
# What it is about, by nicknames or numbers
covers: ?  # e.g. [plaza-video]
# NAME, then self, other_office, external, authority or citizen_panel
assessor: ?  # e.g. Privacy Advies Noord BV, external
# The standard or the national model that it follows
# method: ISO/IEC 29134
started: ?  # e.g. 2026-09-07
# The stages of the data's life that it looks at: all, or some of collection, transfer, storage, use, sharing, deletion
lifecycle: ?  # e.g. all
# WHAT WAS ASKED - met, partly, not met, not applicable
criteria: ?  # e.g. [Less footage would not do - met, Signs hang at each entrance - partly]
# HARM - what could happen - LIKELIHOODxSEVERITY (1 to 5) - what is done about it - what remains (1 to 5); list: cityproof codes harm
risks: ?  # e.g. [compromise_of_privacy - staff looks for somebody - 2x4 - two people look together - 2]
# WHO DATE - HOW; who: residents, persons_with_disabilities, legal_expert, academic, privacy_specialist, …
asked: ?  # e.g. [residents 2026-09-10 - an evening in the community centre]
# When it was finished, and until when it holds: at most three years
completed: ?  # e.g. 2026-11-16
# valid_until: 2029-11-15
# risks_acceptable, risks_mitigated, high_residual_risk, authority_consulted
outcome: ?  # e.g. risks_mitigated
# continue, continue_with_conditions, do_not_continue
recommendation: ?  # e.g. continue
# conditions: [A sign at the stairs - by 2027-04-01 - not met]
# In words for residents: what was found, and what they have changed
public_summary: ?  # e.g. Faces are blurred inside the camera. Residents asked for signs; they hang at each entrance.
# report: plaza-pia.pdf
