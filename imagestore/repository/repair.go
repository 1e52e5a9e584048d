package repository

import (
	"context"
	"errors"
)

// WithWriteCheck returns a view of the repository that calls admit before each write. If admit returns an error, the
// write fails with that error.
func (r *Repository) WithWriteCheck(admit func() error) *Repository {
	guarded := *r
	guarded.checkWrite = admit
	return &guarded
}

// repair replaces a damaged blob with its copy in l.spare, a second repository with the same snapshots. It returns the
// blob's content, decrypted but still compressed. If both copies are damaged, it returns damage, the original error.
func (l *Lineage) repair(ctx context.Context, name string, buf []byte, damage error) ([]byte, error) {
	other := Lineage{Repository: l.spare, aead: l.aead}
	compressed, err := other.readCompressed(ctx, name, nil, true)
	if isErrorType[*DamagedError](err) {
		return nil, damage
	} else if err != nil {
		return nil, err
	}

	sealed, err := l.spare.blobs.Get(ctx, name)
	if errors.Is(err, ErrNotFound) { // its snapshot has just been deleted
		return nil, damage
	}
	if err == nil {
		err = l.putSealed(ctx, name, sealed)
	}
	if err != nil {
		return nil, err
	}

	if _, err := l.readCompressedOnce(ctx, name, buf); err != nil { // the spare copy is intact, so the error must not be a DamagedError
		return nil, errors.New("a repaired blob cannot be read back: " + err.Error())
	}
	l.repaired.Store(true)
	return compressed, nil
}
