// Package oneline rewrites the one-line forms of earlier shorthand files into ordinary keys:
//
//	stored: city_cloud NL    becomes    stored:
//	                                      where: city_cloud
//	                                      country: NL
//
// The command fmt calls Rewrite, which changes the file's text. Nothing else reads these forms: package
// shorthand calls PointToFmt on a file that it refuses.
//
// It only splits texts. It reads no workspace and no other file, and package shorthand checks
// the values afterwards.
package oneline
