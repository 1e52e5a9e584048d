package backup

import "time"

// now returns the cloud's time.
func (s *Service) now() time.Time { return s.DB.Stale().Now() }
