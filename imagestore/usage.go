package imagestore

import "context"

// StoredBytes returns the space that a volume's own blocks take: without those of its image, and without Ceph's replicas.
func (s *Store) StoredBytes(ctx context.Context, id string) (int64, error) {
	c := s.ceph.Load()
	if c == nil {
		have, err := s.Volume(id)
		return have.Allocated, err
	}

	// rbd counts whole objects, with a line for the image and for each mark of a snapshot. It omits the total of a single line.
	var usage struct {
		Images []struct {
			Used int64 `json:"used_size"`
		}
	}
	if err := c.query(ctx, &usage, "du", c.imageName(id)); err != nil {
		return 0, err
	}

	var total int64
	for _, image := range usage.Images {
		total += image.Used
	}
	return total, nil
}
