// Package provider stands in for an organisation's OpenID Connect provider. It takes whoever types an address
// for its owner. Like a real one, it remembers a browser until that visits /logout.
package provider
