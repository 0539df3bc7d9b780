// Package oneline rewrites the one-line forms of earlier shorthand files into ordinary keys:
//
//	stored: city_cloud NL    becomes    stored:
//	                                      where: city_cloud
//	                                      country: NL
//
// Package shorthand calls Document and Change on everything that it reads, so files of the first
// release stay readable. The command fmt calls Rewrite, which changes the file's text.
//
// It only splits texts. It reads no workspace and no other file, and package shorthand checks
// the values afterwards.
package oneline
