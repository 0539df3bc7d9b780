# New York City's report of algorithmic tools. The report of 2022 has free text on data and vendor.
type: algorithm_or_ai
dates: mixed
columns:
  agency: accountable
  tool_name: name
  tool_desc_brief: summary
  tool_desc_detail: purpose
  date_use: start
  vendor_name: vendor
  analysis_type: capabilities
  year: {to: text, about: deployment.status, why: "the report says that the tool was used in that year, not that it still is"}
  identifying_info: {to: text, as: identifiability, about: data_use.identifiability, why: "the report says whether identifying information is used, not which: add the data use, or an exemption"}
  data: {to: text, as: recorded_items, about: data_use.summary}
  vendor: {to: text, about: deployment.parties}
  data_training: {to: text, about: data_use.summary}
  data_input: {to: text, as: recorded_items, about: data_use.summary}
  data_output: {to: text, about: data_use.summary}
  vendor_desc: {to: text, about: deployment.parties}
  population_type: {to: text, about: deployment.affected}
  updated_desc: {to: text, about: reason}
  updated: unused
