package loop

import "time"

// entry is a key that is due at a time.
type entry[K comparable] struct {
	key K
	at  time.Time
	i   int // in the queue
}

// queue is a heap: the entry that is due first is at its top.
type queue[K comparable] []*entry[K]

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (q queue[K]) Len() int           { return len(q) }
func (q queue[K]) Less(i, j int) bool { return q[i].at.Before(q[j].at) }
func (q queue[K]) Swap(i, j int) {
	q[i], q[j] = q[j], q[i]
	q[i].i, q[j].i = i, j
}

// Push implements heap.Interface.
func (q *queue[K]) Push(x any) {
	e := x.(*entry[K])
	e.i = len(*q)
	*q = append(*q, e)
}

// Pop implements heap.Interface.
func (q *queue[K]) Pop() any {
	last := len(*q) - 1
	e := (*q)[last]
	(*q)[last] = nil
	*q = (*q)[:last]
	return e
}
