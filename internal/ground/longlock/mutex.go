package longlock

import "sync"

// Mutex is like sync.Mutex. Its zero value is unlocked, and it must not be copied after its first use.
type Mutex struct {
	once sync.Once
	held chan struct{} // holds one value while it is locked
}

// Lock waits until the mutex is free, and locks it.
func (m *Mutex) Lock() {
	m.once.Do(func() { m.held = make(chan struct{}, 1) })
	m.held <- struct{}{}
}

// Unlock unlocks the mutex, which must be locked.
func (m *Mutex) Unlock() {
	select {
	case <-m.held:
	default:
		panic("longlock: unlock of an unlocked mutex")
	}
}
