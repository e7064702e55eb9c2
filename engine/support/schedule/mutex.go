package schedule

import "sync"

// A Mutex is a lock whose holder may sleep. A simulated clock stands still while a goroutine waits for a sync.Mutex, so such a
// holder would never wake up. The zero Mutex is unlocked.
type Mutex struct {
	mu       sync.Mutex
	released *sync.Cond // nil until the first Lock
	isHeld   bool
}

// Lock waits until the lock is free, and takes it.
func (m *Mutex) Lock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.released == nil {
		m.released = sync.NewCond(&m.mu)
	}
	for m.isHeld {
		m.released.Wait()
	}
	m.isHeld = true
}

// Unlock releases the lock.
func (m *Mutex) Unlock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.isHeld = false
	m.released.Signal()
}
