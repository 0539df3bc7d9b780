// Package integration tries the programs as their users do. It holds no product code.
//
// It tests what no package can see alone: that a receipt survives its node being killed, that a
// reader who knows only C2SP's formats can check the log, and that a wrong start ends with a sentence
// that an operator can act on.
//
// Most tests of an alliance run the real nodes and commands as goroutines, with a network in memory
// and a fake clock. The others start real processes, with real files and ports that the kernel
// chooses. docs/testing.md says which way to take, and has an example.
//
// # The harness
//
// Each name is followed by its file, without the ending _test.go.
//
//	TestMain     main           builds the programs once
//	newPlace     main           a folder with one lone node, and its commands
//	newAlliance  alliance       a secretariat and its cities, each a member on a machine
//	inMemory     memory         puts those machines into memory, where divide, refuse, hang and
//	                            delay break the network
//	routine      memory_program a program as a goroutine, which a test can kill
//	clockWatch   memory_watch   ends a test whose fake clock stands
//	newPilot     pilot          a server that runs a pilot, and its towns
//	newCities    cities_linux   an alliance with TLS, whose members have a network namespace each
//	newNetwork   netns_linux    those namespaces, and wires with delay and loss
//	ownClock     clock_linux    a clock for real processes, which the test sets
//	newLife      life           an alliance with its readers, for years of drawn events
//	story        frozen_story   what the programs of any release can play, for testdata/frozen
//	readPage     guides         the manual's blocks of commands, which guides_linux types
//
// write_tracer_linux_amd64_test.go lets one of a command's writes find the disk full. Files with
// "bench" in their names hold the benchmarks of docs/performance.md.
package integration
