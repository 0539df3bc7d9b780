// Package gossipnet carries gossip between nodes over gRPC with mutual TLS. Each side must hold the TLS key that the
// roster lists for its member; no certificate authority is involved. The channel only decides whose quota a call uses.
// It never makes a claim true.
//
// Package gossip decides what to send and how to handle what arrives.
package gossipnet
