// Package durable writes files that survive a power loss.
package durable
