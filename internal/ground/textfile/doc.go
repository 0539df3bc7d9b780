// Package textfile undoes what mail, git, shells and editors do to a text file.
//
// Call Lines or Trim on a file that a person hands over, and give the result to the format's
// strict Parse. Lines is for formats whose last line ends with a newline, such as a receipt, and
// Trim for those without one, such as root.json. Call YAML on a file that people write themselves,
// and Decode on any other text whose line numbers matter.
//
// These functions change only the encoding, the line ends and the white space around the lines.
// Every other character reaches the parser as it was, so a changed letter still breaks its
// signature. They leave the files that Cityproof writes as they are.
//
// They are not for bytes from the network or from a log, which have one encoding (I7). They don't
// guess at older encodings such as Windows-1252. The browser's port is src/textfile.ts in package
// verifier.
package textfile
