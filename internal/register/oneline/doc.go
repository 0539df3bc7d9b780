// Package oneline rewrites the one-line forms of earlier shorthand files into ordinary keys:
//
//	stored: city_cloud NL    becomes    stored:
//	                                      where: city_cloud
//	                                      country: NL
//
// It only splits texts. It reads no workspace and no other file, and package shorthand checks
// the values afterwards.
//
// The package exists until cities have rewritten their files. To remove it, also remove the
// command fmt and shorthand's function withKeys.
package oneline
