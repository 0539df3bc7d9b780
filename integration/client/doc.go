// Package client tests internal/audit/client against real nodes, and against proxies that lie about them.
//
// Beside that package, these tests would have Go compile the whole node a second time.
package client
