// Package pmtiles checks, serves and writes street maps in the format PMTiles, version 3
// (https://github.com/protomaps/PMTiles/blob/main/spec/v3/spec.md).
//
// [Verify] reads a whole file, and says what an operator can do about a bad one. [File] serves one
// to browsers, which ask for the ranges that they need. [Format] writes a small one.
//
// A street map has vector tiles in the layers of the Protomaps basemap 4, because the pages have a
// style for those alone. The package reads that from the file's metadata. It does not look into
// the tiles, and draws nothing.
//
// The format is read here, because go-pmtiles would link the SDKs of three clouds.
//
// The file is the operator's, and nobody has signed it. What is read of it at once is bounded, and
// so is what one request may ask for (I8).
package pmtiles
