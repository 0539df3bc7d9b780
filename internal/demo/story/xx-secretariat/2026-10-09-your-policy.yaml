notice: template
nickname: open-data-policy
text: Start from this when your council has adopted the policy, and attach its decision.
template:
  name: Open data
  commitment: {kind: adopt_policy, target: open_data}
---
notice: decision
about: [open-data-policy]
due_on: 2027-01-31
text: Please adopt the model policy on open data, and publish the document that shows it.
