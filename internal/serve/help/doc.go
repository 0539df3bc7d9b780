// Package help serves the manual below /help, for a node's site, a desk and the gate alike.
//
//	/help            the contents
//	/help?q=WORDS    a search
//	/help/topics     a list of all pages
//	/help/TOPIC      a page, a picture or an example
//
// The pages are in English, need no script, and say nothing about the server or its cities.
package help
