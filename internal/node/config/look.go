package config

import "github.com/cityproof/cityproof/internal/serve/look"

// OperatorLinks returns the links of whoever runs this node, which are those of its first member.
func (c *Config) OperatorLinks() look.Links {
	links, _ := c.Members[0].Look.Links() // The settings were checked when they were read.
	return links
}

// LinksOf returns the links that hold for a member. A town of a pilot inherits those that it lacks.
func (c *Config) LinksOf(m Member) look.Links {
	own, _ := m.Look.Links() // as above
	return c.Inherit(m, look.Look{Links: own}).Links
}

// Inherit completes a member's own look with the operator's links, if it is a town of a pilot.
func (c *Config) Inherit(m Member, own look.Look) look.Look {
	if m.Folder == "" {
		return own
	}
	return own.Inherit(look.Look{City: c.Members[0].City, Links: c.OperatorLinks()})
}
