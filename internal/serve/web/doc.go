// Package web serves the public pages of a register from its index. The pages are complete
// without JavaScript. [New] returns the handler, and [Archive] writes the same pages as files.
//
// It reads addresses and puts pages together. Their parts come from the packages describe, duties,
// yearly, geo and listing.
//
// # Addresses
//
//	BASE[/LANGUAGE]/PATH[.csv|.json|.xlsx|.atom|.ics|.geojson][?as_of=YYYY-MM-DD&…]
//
// Without a language, Accept-Language chooses one. Every link keeps the base path, the language
// and the day. Days are those of UTC, and tomorrow means today, because it is today further east.
// A CSV or JSON file holds up to 2,000 rows and a feed 50. The header Link names the next part of
// a longer list. Duties and commitments are calendars, and a rule is also a .sql file.
//
// The table in routes.go lists the paths and their parameters, besides as_of, by and seen. Any other parameter has no effect
// and leaves the status as it is, but the answer names it: in a header, and on the page, in JSON
// or in the feed's subtitle (ignored.go). Such an answer is not cached.
//
// A list with ?by=organisation, region, status or month is a chart, also as .svg, .png and .embed.
// Any site may frame the last. With .frame, a page that frameable lists is a slim variant, which only
// the sites of Options.Look may frame (framed.go). No other page may be framed.
//
// /map.geojson takes the parameters of /map. With a zoom it is one view for a street map, in which
// each place is a feature or is counted in one cluster (geo.ViewFeatures). Without one it has every
// place, in parts of 20,000. A page is offered as GeoJSON if its Data is a *geo.Features.
//
// Crawlers find the pages through /sitemap.xml, and [Robots] keeps them from those with a query.
// HEAD, OPTIONS and CORS are the work of package manners, which the node puts around the site.
//
// /records/CITY/dep/N/sign is a sheet for the street, with the answers of the record's page. A
// record whose sign would mislead has none (see describe.WhyNoSign). /cities/CITY/badge.svg is a picture
// of a city's score, and /cities/CITY/badge has the snippet that embeds it.
//
// Masthead in look.go decides which pages have the city's look, and duties.Review.Scored whether
// the site shows scores. On a town's own site the menu, the tabs and the search box carry the town's
// filter (town.go). No address gives other results there than on any other site.
//
// # Adding a page
//
// Write NAME.go, templates/NAME.html and a row in routes.go, and give it a tab in menu.go if it is a
// list. A function that takes the visit checks the address. It passes what it has read to one that takes
// a describe.Reader or a duties.Review and returns the page's data. For a list it also passes a
// listing.Part. shared.go is an example, and pagedata_test.go tests such functions. Add no method to visit.
//
// Put the messages into the area "pages" of package words. A page that sets List also has the file
// formats. Neither the id nor the time of a list's item may depend on the day of the request, or its
// feed would have news every morning. Tests fail on a message that nothing uses, and on such a class
// in the stylesheet of package describe.
//
// # Trust
//
// Every log and every request is hostile (I8, T-38). Package describe says how a city's words may
// reach a page.
// The package verifies no receipt and calls none verified (I10): package verifier does that in
// the reader's browser. That a revealed value matches its hash, and which witnesses signed, is
// checked here and so is the site's word.
package web
