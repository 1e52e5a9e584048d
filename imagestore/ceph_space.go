package imagestore

import (
	"context"
	"encoding/json"
	"fmt"
)

// CephSpace returns the size and the free space of the store's Ceph pool, in usable bytes (not counting replicas). The
// size is 0 if the store has no pool, or if Ceph has no statistics yet.
func (s *Store) CephSpace(ctx context.Context) (size, free int64, err error) {
	c := s.ceph.Load()
	if c == nil {
		return 0, 0, nil
	}

	var df struct {
		Pools []struct {
			Name  string
			Stats struct {
				Stored    int64 // bytes of data in the pool
				Available int64 `json:"max_avail"`   // bytes that still fit, ignoring the quota
				Quota     int64 `json:"quota_bytes"` // 0 means no quota
			}
		}
	}
	out, err := c.ceph(ctx, "df", "detail", "--format=json")
	if err == nil {
		err = json.Unmarshal(out, &df)
	}
	if err != nil {
		return 0, 0, fmt.Errorf("read the free space of the Ceph pool %s: %w", c.Pool, err)
	}

	for _, p := range df.Pools {
		if p.Name == c.Pool {
			free = p.Stats.Available
			if p.Stats.Quota > 0 {
				free = min(free, max(p.Stats.Quota-p.Stats.Stored, 0))
			}
			size = p.Stats.Stored + free
		}
	}
	return size, free, nil
}
