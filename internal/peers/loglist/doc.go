// Package loglist tells a witness which logs to serve. It reads them from the lists of a public witness network
// (witness-network.org, format logs/v0).
//
// A list can only add logs. A file keeps the added logs, and no list changes or removes them. So whoever
// controls a list can't disturb the logs that a witness already serves.
//
// Everything from a list is bounded (I8): its size, the number of logs, and the cosignatures of each log and of all
// together.
//
// It leaves out a log whose origin is not the name of its key, or whose key package checkpoint can't verify. It connects
// to no bastion.
package loglist
