// Package spreadsheet writes a table as CSV (RFC 4180) or as a workbook (.xlsx, ECMA-376).
//
// Call NewCSV or NewWorkbook with the names of the columns, then Write for each row, then Close.
// A cell is nil, a bool, a number, or anything else, which is written as the text that fmt prints.
// No spreadsheet takes such a text for a formula (threat T-38).
//
// WriteSheets writes a workbook that is laid out for people, such as a form or a document to print:
// with titles, wrapped cells and drop-down lists. It holds everything in memory, and only text.
//
// Workbooks are written here and not by excelize, which tests use to read them. Its stream writer builds
// the whole ZIP file in memory: a download of 80,000 records grew the process by 180 MiB, where this
// writer takes 56 MiB and the bound is 100 MiB (BenchmarkDownloads of package web). It also keeps a large
// sheet in a temporary file, where an erased text could stay behind.
//
// The same rows give the same bytes. The package reads no tables: package table does that.
package spreadsheet
