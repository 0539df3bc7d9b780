# The transparency portals of Flock Safety, one row for each agency.
type: camera_system
dates: mixed
columns:
  agency: accountable
  url: url
  number_of_owned_cameras: units
  data_retention_in_days: {to: retention, unit: days}
  external_organizations_with_access: recipients
  prohibited_uses: prohibited_uses
  whats_detected: {to: text, about: data_use.categories}
  whats_not_detected: {to: text, about: data_use.summary}
  acceptable_use_policy: {to: text, about: data_use.purposes}
  access_policy: {to: text, about: data_use.recipients}
  hotlists_alerted_on: {to: text, about: deployment.purpose_text}
  hotlist_policy: {to: text, about: deployment.purpose_text}
  accessed: unused
  id: unused
  updated: unused
  vehicles_detected_in_the_last_30_days: unused
  hotlist_hits_in_the_last_30_days: unused
  searches_in_the_last_30_days: unused
  public_search_audit: unused
