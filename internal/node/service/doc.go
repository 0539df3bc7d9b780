// Package service fits a pilot to the systemd service of the Debian package. Begin with [Find].
//
// The packaged unit allows a node its folder and the network, and nothing else. Root founds or restores a
// pilot, because only root may bind port 443 and write below /etc. [Service.HandOver] then gives the files
// to the service's user, and writes a drop-in with just the rights that this pilot needs.
//
// The package starts no service that is stopped.
package service
