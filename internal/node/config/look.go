package config

import "github.com/cityproof/cityproof/internal/serve/look"

// OperatorLinks returns the links of whoever runs this node, which are those of its first member.
func (c *Config) OperatorLinks() look.Links {
	links, _ := c.Members[0].Look.Links() // The settings were checked when they were read.
	return links
}
