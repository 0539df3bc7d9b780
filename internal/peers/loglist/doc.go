// Package loglist takes over logs from the lists of a public witness network (witness-network.org, format logs/v0).
//
// A list can only add logs. What was taken over is kept in a file, and no list changes or removes it. So whoever
// controls a list can't disturb the logs that a witness already serves.
//
// Everything from a list is bounded (I8): its size, the number of logs, and the cosignatures of each log and of all
// together.
//
// It leaves out a log whose origin is not the name of its key, or whose key package checkpoint can't verify. It connects
// to no bastion.
package loglist
