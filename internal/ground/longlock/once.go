package longlock

// OnceValue is sync.OnceValue for a function that waits for the network or a timer.
func OnceValue[T any](f func() T) func() T {
	var (
		mu     Mutex // guards the following
		isDone bool
		value  T
	)
	return func() T {
		mu.Lock()
		defer mu.Unlock()
		if !isDone {
			value, isDone = f(), true
		}
		return value
	}
}
