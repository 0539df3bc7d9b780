# The UK's Algorithmic Transparency Recording Standard.
type: algorithm_or_ai
dates: mixed
columns:
  url: url
  link: url
  tool_name: name
  title: name
  publishing_body: accountable
  organisation: accountable
  description: summary
  phase: status
  alternatives_considered: alternatives
  human_decisions: oversight
  appeals_and_review: appeal
  published: unused
  listed_organisations: unused
