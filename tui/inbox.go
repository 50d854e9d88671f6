package tui

import (
	"slices"
	"sync"
	"time"
)

// task is a unit of work for the EventLoop.
type task struct {
	run      func(a *App)
	key      string    // the key that was pressed, or ""
	received time.Time // arrival time of user input; zero for other tasks
	drag     bool      // whether the task is a mouse drag; consecutive drags are merged
}

func (t *task) fromUser() bool { return !t.received.IsZero() }

// inbox is the EventLoop's queue. Any goroutine may add to it without blocking. The zero value is ready to use.
type inbox struct {
	mu    sync.Mutex
	tasks []task // user input first, then other tasks; each group in FIFO order
	ready chan struct{}
	w, h  int // latest window size, which the App may not have seen yet
}

// open returns a channel that receives a value after a task was added.
func (b *inbox) open() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.ready = make(chan struct{}, 1)
	return b.ready
}

func (b *inbox) put(t task) {
	b.mu.Lock()
	defer b.mu.Unlock()
	at := slices.IndexFunc(b.tasks, func(other task) bool { return t.fromUser() && !other.fromUser() })
	if at < 0 {
		at = len(b.tasks)
	}
	if t.drag && at > 0 && b.tasks[at-1].drag {
		b.tasks[at-1] = t
		return
	}
	b.tasks = slices.Insert(b.tasks, at, t)
	select {
	case b.ready <- struct{}{}:
	default: // already signaled
	}
}

func (b *inbox) take() (t task, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.tasks) == 0 {
		return t, false
	}
	t, b.tasks[0] = b.tasks[0], task{}
	b.tasks = b.tasks[1:]
	return t, true
}

func (b *inbox) setSize(w, h int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.w, b.h = w, h
}

func (b *inbox) size() (w, h int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.w, b.h
}

func (b *inbox) empty() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.tasks) == 0
}

func (b *inbox) userWaiting() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.tasks) > 0 && b.tasks[0].fromUser()
}

// keys returns the queued keys.
func (b *inbox) keys() (keys []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, t := range b.tasks {
		if t.key != "" {
			keys = append(keys, t.key)
		}
	}
	return keys
}

// dropTypeAhead discards the queued keys up to and including the key that interrupted a command, as a shell does. A
// queued ctrl+c is kept, because that key must also quit the program.
func (b *inbox) dropTypeAhead() {
	b.mu.Lock()
	defer b.mu.Unlock()
	end := slices.IndexFunc(b.tasks, func(t task) bool { return interrupts(t.key) }) + 1
	kept := slices.DeleteFunc(b.tasks[:end:end], func(t task) bool { return t.key != "" && t.key != "ctrl+c" })
	b.tasks = append(kept, b.tasks[end:]...)
}

// interrupts reports whether key interrupts a long command.
func interrupts(key string) bool { return key == "esc" || key == "ctrl+c" }
