// Package manual names, parses and searches the pages of the embedded manual.
//
// A topic is the path of a page below docs/ without ".md", such as "reference/api". A folder's
// README has the folder's name. Pictures and examples keep their endings, as in "deploy/nginx.conf".
//
// Nothing is read before it is asked for. The package shows nothing: serve/help makes web pages,
// and cli/help prints text.
package manual
