package auth

import (
	"strings"
	"sync"
)

// keyCache caches derived signing keys. Derivation is most of the work of a check, and a key is valid for a day. Keys
// for unknown access keys are cached too, so that timing reveals nothing.
type keyCache struct {
	mu   sync.Mutex
	keys map[cachedKey][]byte
}

type cachedKey struct {
	secret string
	scope  scope
}

// cachedKeys limits the cache, which is cleared when it is full.
const cachedKeys = 4096

// longestCachedScope is longer than any real scope. Anybody can send a scope, so the cache must not keep those of any length.
const longestCachedScope = 128

func (c *keyCache) get(secret string, s scope) []byte {
	if len(s.date)+len(s.region)+len(s.service) > longestCachedScope {
		return s.key(secret)
	}

	k := cachedKey{secret, s}
	c.mu.Lock()
	defer c.mu.Unlock()
	key := c.keys[k]
	if key == nil {
		if c.keys == nil || len(c.keys) >= cachedKeys {
			c.keys = map[cachedKey][]byte{}
		}
		key = s.key(secret)

		// The parts of the scope are pieces of a header or a form, which they would keep in memory.
		k.scope = scope{strings.Clone(s.date), strings.Clone(s.region), strings.Clone(s.service)}
		c.keys[k] = key
	}
	return key
}
