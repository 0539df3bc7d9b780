// Package hedge asks several sources for one thing, so that a slow or lying source delays nobody for long (I8).
//
// It does not judge answers. The caller's function must verify what it returns.
package hedge
