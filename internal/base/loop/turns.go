package loop

import "slices"

// turns decides which waiting key runs next. A single share can use all workers. Its keys may block for a long time, so
// other shares can use the same number of extra workers, each share up to a quarter of that number.
type turns[K comparable] struct {
	order   []string // the shares with waiting keys; the first has waited longest for its turn
	waiting map[string][]K
	shareOf map[K]string // of waiting and running keys
	queued  map[K]bool
	running map[string]int
	total   int
}

func (t *turns[K]) has(key K) bool { return t.queued[key] }

func (t *turns[K]) add(share string, key K) {
	if t.waiting == nil {
		t.waiting, t.shareOf, t.queued, t.running = map[string][]K{}, map[K]string{}, map[K]bool{}, map[string]int{}
	}
	if len(t.waiting[share]) == 0 {
		t.order = append(t.order, share)
	}
	t.waiting[share] = append(t.waiting[share], key)
	t.shareOf[key], t.queued[key] = share, true
}

// start returns the next key of the first share that may run one more, and is ready. It calls ready only for a share that
// it would otherwise choose.
func (t *turns[K]) start(workers int, ready func(share string) bool) (key K, ok bool) {
	if t.total >= 2*workers {
		return key, false
	}
	i := slices.IndexFunc(t.order, func(share string) bool {
		hasWorker := t.total < workers || t.running[share] < max(workers/4, 1)
		return hasWorker && ready(share)
	})
	if i < 0 {
		return key, false
	}

	share := t.order[i]
	t.order = slices.Delete(t.order, i, i+1)
	key = t.waiting[share][0]
	if t.waiting[share] = t.waiting[share][1:]; len(t.waiting[share]) > 0 {
		t.order = append(t.order, share)
	} else {
		delete(t.waiting, share)
	}

	delete(t.queued, key)
	t.running[share]++
	t.total++
	return key, true
}

func (t *turns[K]) end(key K) {
	share := t.shareOf[key]
	delete(t.shareOf, key)
	t.running[share]--
	if t.running[share] == 0 {
		delete(t.running, share)
	}
	t.total--
}
