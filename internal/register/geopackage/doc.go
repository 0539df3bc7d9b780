// Package geopackage reads a layer of a GeoPackage (OGC 12-128) with SQLite and go-geom. Give [Read]
// to package table, which is pure and opens no database:
//
//	t, err := table.Read(data, table.Options{ReadGeoPackage: geopackage.Read})
//
// The file may be a stranger's. SQLite gets a copy in memory that it can't write to, trusts no
// function in the schema, and has a time limit. No view, virtual table or computed column is read.
package geopackage
