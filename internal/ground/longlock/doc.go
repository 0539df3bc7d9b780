// Package longlock has the mutex to use where the holder waits for the network or a timer.
//
// Under testing/synctest the clock stands while a goroutine waits for a sync.Mutex, so such a holder
// would wait for ever. Those who wait for this mutex wait on a channel, which lets the clock run.
// A lock that only guards memory or files stays a sync.Mutex, which is faster.
package longlock
