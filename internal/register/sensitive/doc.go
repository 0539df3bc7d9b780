// Package sensitive finds what is seldom meant to be published: a password or an access token in a
// link, a telephone number, and a device's network address.
//
// It goes by their shapes, in time that is linear in the text. It knows no names of people, and no
// password that stands in a sentence or in the path of a link.
package sensitive
