// Package chunking divides items that need each other into chunks that can be sent one after the other.
//
// It knows items only by their positions and weights. Package office says which draft needs which.
package chunking
