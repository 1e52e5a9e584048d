package engine

import (
	"cmp"
	"net/http"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/local"
)

// The engine checks the conditions of writes to an external store itself, because stores get them wrong. Ceph 16 ignores them
// in a versioned bucket, and when it completes an upload or deletes an object. All requests for a store pass one engine, except
// for some seconds after an election.

// keyLocks has a lock for each key that is being written. A conditional write excludes all other writes of its key.
type keyLocks struct {
	mu   sync.Mutex
	held map[string]*keyLock
}

type keyLock struct {
	sync.RWMutex
	users int
}

func (l *keyLocks) lock(name string, exclusive bool) (unlock func()) {
	l.mu.Lock()
	k := l.held[name]
	if k == nil {
		k = new(keyLock)
		l.held[name] = k
	}
	k.users++
	l.mu.Unlock()

	locker := k.RLocker()
	if exclusive {
		locker = &k.RWMutex
	}
	locker.Lock()
	return func() {
		locker.Unlock()
		l.mu.Lock()
		defer l.mu.Unlock()
		k.users--
		if k.users == 0 {
			delete(l.held, name)
		}
	}
}

func isWriteCondition(name string) bool {
	return name == "If-Match" || name == "If-None-Match" || strings.HasPrefix(name, "X-Amz-If-Match-")
}

// conditionally runs a write if its conditions hold.
func (e *external) conditionally(c *call, write func(*call) (*http.Response, error)) (*http.Response, error) {
	conditional := false
	for name := range c.Header {
		conditional = conditional || isWriteCondition(name)
	}
	defer e.keys.lock(c.bucket+"/"+c.Key, conditional)()
	if !conditional {
		return write(c)
	}

	v, err := e.head(c)
	if err == nil && c.Operation == "DeleteObject" {
		err = c.checkDeleteConditions(v)
	} else if err == nil {
		err = c.checkWriteConditions(v)
	}
	if err != nil {
		return nil, err
	}
	for name := range c.Header {
		if isWriteCondition(name) {
			c.Header.Del(name)
		}
	}
	return write(c)
}

// head returns the ETag, size and time of the version that a call names, or nil.
func (e *external) head(c *call) (*local.Version, error) {
	head := c.with("HeadObject", http.MethodHead, nil)
	head.Raw, head.Keys = true, c.Keys
	if c.Query.Has("versionId") {
		head.Query["versionId"] = c.Query["versionId"]
	}
	resp, err := e.read(head)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()

	switch resp.StatusCode {
	case http.StatusOK:
		modified, _ := http.ParseTime(resp.Header.Get("Last-Modified")) // without it, no condition on the time holds
		return &local.Version{ID: resp.Header.Get("X-Amz-Version-Id"), ETag: resp.Header.Get("ETag"), Size: resp.ContentLength, Millis: modified.UnixMilli()}, nil
	case http.StatusNotFound, http.StatusMethodNotAllowed:
		return nil, nil
	}
	return nil, objects.ErrorOf(resp)
}

// getAttributes does not ask the store for the operation, because Ceph 16 answers it with the object. The result has no parts.
func (e *external) getAttributes(c *call) (*http.Response, error) {
	v, err := e.head(c)
	if v == nil {
		return nil, cmp.Or(err, errNoKey)
	}
	v.ID = cmp.Or(v.ID, objects.NullVersion)
	return c.attributes(v, nil)
}
