# Amsterdam's sensor register.
type: sensor_network
dates: mixed
coordinates: EPSG:4326
exchanged: no
columns:
  reference: id
  organisation: accountable
  datastream: summary
  observation_goal: purpose
  active_until: end
  location_description: site.label
  location.latitude: site.latitude
  location.longitude: site.longitude
  sensorType: {to: text, about: deployment.tech, why: "the register's kinds of sensor are wider than the vocabulary's technologies"}
  containsPiData: {to: text, as: identifiability, about: deployment.data_uses, why: "the register says whether personal data are processed, not which or why not: add the data use, or the exemption with its reason"}
  legal_ground: {to: text, as: legal_basis, about: data_use.legal_basis}
  themes: {to: text, about: deployment.purpose}
  regions: unused
  privacy_declaration: unused
  owner: unused
  project_paths: unused
  feature: unused
  bbox: unused
