// Package manpage writes the help of commands in the language of man(7). A page has no date, so the
// same program always writes the same bytes. The package neither compresses nor installs pages.
package manpage
