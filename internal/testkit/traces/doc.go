// Package traces looks for a word that should be gone: in bytes, in folders and on a site. It also looks
// inside base64, hexadecimal, gzip and ZIP. It knows no database's compression, so use a [Word].
package traces
