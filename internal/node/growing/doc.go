// Package growing has a list that is read all the time, and to which a running node sometimes adds.
package growing
