package imagestore

import "path/filepath"

// Scratch returns the path for a file of what a guest overwrites of a volume while that is read as it
// was. It has a temporary name: a file that is left is swept when the store is opened.
func (s *Store) Scratch(volume string) string {
	disk, _ := s.follow(volume, s.beside(volume, extension)) // the volume cannot be read either
	return filepath.Join(filepath.Dir(disk), s.temp+"backup-"+volume+extension)
}
