// Package frame has what all pages of a desk share, whoever reads them. Start with [Visit], which is
// one request, and [Visit.Show], which sends a page under the desk's banner and menu.
//
// The gate uses the rest too. [Guard] sets the headers of a private page and tells whether a form
// comes from its own origin, [ServeStatic] sends the stylesheets and scripts, and [Served] is what
// a gate tells a desk about its person.
//
// The package has no routes, keeps nothing between requests, and asks no node. Package desk checks
// the token and reads the form.
package frame
