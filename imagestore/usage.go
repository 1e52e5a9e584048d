package imagestore

import "context"

// StoredBytes returns the space that a volume's own blocks take: without those of its image, and without Ceph's replicas.
func (s *Store) StoredBytes(ctx context.Context, id string) (int64, error) {
	c := s.ceph.Load()
	if c == nil {
		have, err := s.Volume(id)
		return have.Allocated, err
	}

	// rbd counts whole objects. The total includes the blocks that only the marks of snapshots still have.
	var usage struct {
		Used int64 `json:"total_used_size"`
	}
	err := c.query(ctx, &usage, "du", c.imageName(id))
	return usage.Used, err
}
