package archive

import (
	"context"
	"errors"
)

// Check says which archive to read back.
type Check struct {
	Manifest string
	// Base is a verified archive. The packs that it shares only have to exist.
	Base string
	// Quick checks only that the blobs exist.
	Quick bool
}

// Checked is the outcome of a Check.
type Checked struct {
	Read    int64 // bytes
	Skipped bool  // some blobs were not read
	Damage  string
}

// Run checks the archive. An error means that the check failed to run, and not that the archive is damaged.
func (c Check) Run(ctx context.Context, from Blobs) (out Checked, err error) {
	if err = c.read(ctx, from, &out); IsDamage(err) {
		out.Damage, err = err.Error(), nil
	}
	return out, err
}

// IsDamage reports whether an error is Damage.
func IsDamage(err error) bool {
	_, ok := errors.AsType[Damage](err)
	return ok
}

func (c Check) read(ctx context.Context, from Blobs, out *Checked) error {
	m, err := Open(ctx, from, c.Manifest)
	if err != nil {
		return err
	}
	base, err := Open(ctx, from, c.Base)
	if err != nil && !IsDamage(err) { // without the base, everything is read
		return err
	}
	exists, err := from.List(ctx)
	if err != nil {
		return err
	}
	for _, name := range m.Blobs() {
		if _, shared := base.Packs[name]; exists[name] && (shared || c.Quick) {
			out.Skipped = true
			continue
		}
		content, err := from.Get(ctx, name)
		if err != nil {
			return err
		}
		out.Read += int64(len(content))
	}
	return nil
}
