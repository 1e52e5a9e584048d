package imagestore

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
)

// qcow2Info is the output of qemu-img info. That command works on an encrypted volume without its passphrase.
type qcow2Info struct {
	Size   int64 `json:"virtual-size"` // bytes that a guest sees
	Format struct {
		Data struct {
			// Bitmaps are QEMU's records of changed blocks, kept for incremental backups.
			Bitmaps []struct {
				Name  string
				Flags []string
			}
		}
	} `json:"format-specific"`
}

// inspect runs qemu-img info on a volume, even if a guest has it open.
func (s *Store) inspect(ctx context.Context, l Location) (info qcow2Info, err error) {
	out, err := runCommand(ctx, s.qemu, "info", "--force-share", "--output=json", "--image-opts", l.Opts())
	err = cmp.Or(err, json.Unmarshal(out, &info))
	return info, err
}

// resize enlarges a volume that no guest is using. A killed QEMU leaves its dirty bitmaps (records of changed blocks)
// marked as in use. Such bitmaps are invalid, and QEMU refuses to resize a volume that has one, so resize removes them
// first.
func (s *Store) resize(ctx context.Context, l Location, passphrase string, sizeGiB int) error {
	volume := []string{"--image-opts", l.Opts()}
	if passphrase != "" {
		object, opts := l.EncryptedOpts()
		volume = []string{"--object", object, "--image-opts", opts}
	}

	run := func(command, flag, argument string) error {
		return s.Encrypted(passphrase).qemuImg(ctx, slices.Concat([]string{command, flag}, volume, []string{argument})...)
	}

	if !l.Raw {
		info, err := s.inspect(ctx, l)
		if err != nil {
			return err
		}
		for _, b := range info.Format.Data.Bitmaps {
			if !slices.Contains(b.Flags, "in-use") {
				continue
			}
			if err := run("bitmap", "--remove", b.Name); err != nil {
				return err
			}
		}
	}

	return run("resize", "-q", fmt.Sprintf("%dG", sizeGiB))
}
