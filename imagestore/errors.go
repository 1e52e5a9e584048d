package imagestore

import (
	"errors"
	"fmt"
	"syscall"
)

var (
	// ErrNotFound says that no image has the digest, or that no volume has the id.
	ErrNotFound = errors.New("not found")
	// ErrInUse says that volumes still refer to the image.
	ErrInUse = errors.New("in use")
	// ErrLocked says that another process has the store open.
	ErrLocked = errors.New("the image store is open in another process")
	// ErrDigest says that the data does not match its expected digest.
	ErrDigest = errors.New("digest mismatch")
	// ErrNoSpace says that the file system is full. The failed operation leaves no files behind.
	ErrNoSpace = errors.New("no space left")
	// ErrTooSmall says that a volume would be smaller than its image.
	ErrTooSmall = errors.New("the volume is smaller than its image")
	// ErrConflict says that the volume already exists, but was created from a different image.
	ErrConflict = errors.New("the volume already exists with a different image")
)

// A RefusedError says why an image may not be imported.
type RefusedError struct {
	Rule   string // a short, stable name of the failed check, such as "backing file" or "truncated"
	Reason string // an explanation for the user
}

// Error implements error.
func (e *RefusedError) Error() string { return "image refused (" + e.Rule + "): " + e.Reason }

// refuse returns a RefusedError for the named rule, with a formatted reason.
func refuse(rule, format string, args ...any) error {
	return &RefusedError{Rule: rule, Reason: fmt.Sprintf(format, args...)}
}

// wrapNoSpace converts a disk-full or quota error into an ErrNoSpace that names the directory. It returns other errors
// unchanged.
func wrapNoSpace(dir string, err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return fmt.Errorf("%w in %s: free up space, or choose another data directory (%v)", ErrNoSpace, dir, err)
	}
	return err
}
