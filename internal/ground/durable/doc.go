// Package durable writes files that survive a power loss, and locks them.
package durable
