amend: n2-plates-data
reason: Alignment with national practice.
set:
  government_access.circumstances: both
