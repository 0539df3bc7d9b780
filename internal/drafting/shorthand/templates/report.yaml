# A yearly report: what happened in one year. A year has one report; amend it to say more.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

notice: report
# What the city did, in words for residents and other cities; no names
text: ?  # e.g. We assessed all cameras, and asked residents about the new ones.
report:
  year: ?  # e.g. 2026
  # achievements: Recordings are kept for 7 days instead of 28.
  # Needed if a system has spending
  # currency: EUR
  # One item for each system, by nickname or number. Leave out a number that you don't know.
  # systems:
  #   - system: plaza-cameras
  #     uses: 41
  #     uses_text: Officers looked at recordings after reports of theft.
  #     disclosures: 6
  #     disclosures_text: The police got recordings under a court order.
  #     audits: 1
  #     violations: 0
  #     audits_text: The city's auditor found no fault.
  #     complaints: 3
  #     complaints_text: A sign was missing.
  #     records_requests: 2
  #     spending: 48000
  #     funding: The city's general budget
  #     results: Recordings helped to solve 9 of 41 thefts.
  #     proposed_changes: None
  # One item for each model policy; list: cityproof codes policy
  policies:
    - policy: ?  # e.g. privacy_impact_assessment
      # absent, written, practised
      stage: ?  # e.g. written
      # The title of an attachment that shows it; a file's title is its name
      # document: pia-policy.pdf
# attachments: [pia-policy.pdf]
