// Package mapping says what the columns of a table mean.
//
// Call [Guess] with a table from package table. It returns a [Mapping], and a [Question] for each
// place where two readings fit. [Mapping.Format] writes the mapping as a small YAML file that a
// person can correct, and [Parse] reads that file. Hand the result to Guess again: it keeps what
// the mapping says, and completes what it leaves open. Package importer then applies it.
//
//	rows: places
//	coordinates: EPSG:4326
//	columns:
//	  WGS84위도: site.latitude
//	  보관일수: {to: retention, unit: days}
//	  Stage: {to: status, values: {Deployed: in_use, Retired: retired}}
//
// A guess is only a suggestion: see [Mapping.IsDecided]. A table's card keeps [Mapping.Sealed], in which a
// fingerprint stands for each quoted cell, and [Mapping.Disagreements] holds a later mapping against that.
//
// [Fields] lists what a column can fill. The heads and the values that Guess knows are data, in
// heads.tsv, datauses.tsv, services.tsv and terms.tsv. They are model-labelled, and no native
// reader has checked them.
//
// The same table gives the same mapping on every machine (I9). The package reads no files.
package mapping
