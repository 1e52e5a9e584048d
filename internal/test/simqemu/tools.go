package simqemu

import (
	"context"
	"os"

	"github.com/micacloud/mica/imagestore"
)

// Tools returns the machine's replacement for qemu-img.
func (m *Machine) Tools() imagestore.Tools { return tools{m} }

type tools struct{ m *Machine }

// Check implements imagestore.Tools.
func (tools) Check(_ context.Context, image *os.File) error {
	_, err := readFile(image, "")
	return err
}

// Encrypt implements imagestore.Tools.
func (t tools) Encrypt(_ context.Context, f imagestore.File, image string, sizeGiB int) error {
	return t.create(f.Path, &file{size: int64(sizeGiB) << 30, backing: image, Key: digest(f.Passphrase)})
}

// Fill implements imagestore.Tools.
func (t tools) Fill(ctx context.Context, f imagestore.File, url string, sizeGiB int) error {
	if err := work(ctx); err != nil {
		return err
	}
	all, err := t.m.backing(ctx, url)
	if err != nil {
		return err
	}
	return t.create(f.Path, &file{size: int64(sizeGiB) << 30, Key: digest(f.Passphrase), Sectors: all})
}

// Rebase implements imagestore.Tools.
func (t tools) Rebase(_ context.Context, f imagestore.File, backing string, _ imagestore.Format) error {
	return t.change(f, func(c *file) error {
		c.backing = backing
		return nil
	})
}

// Flatten implements imagestore.Tools.
func (t tools) Flatten(ctx context.Context, f imagestore.File) error {
	return t.change(f, func(c *file) (err error) {
		if err = work(ctx); err == nil {
			c.Sectors, err = t.m.content(ctx, c)
		}
		c.backing = ""
		return err
	})
}

// Resize implements imagestore.Tools.
func (t tools) Resize(_ context.Context, f imagestore.File, sizeGiB int) error {
	return t.change(f, func(c *file) error {
		c.size = int64(sizeGiB) << 30
		return nil
	})
}

func (t tools) create(path string, c *file) error {
	f, release, err := t.m.hold(path)
	if err != nil {
		return err
	}
	defer release()
	return c.write(f)
}

func (t tools) change(at imagestore.File, edit func(*file) error) error {
	f, release, err := t.m.hold(at.Path)
	if err != nil {
		return err
	}
	defer release()

	c, err := readFile(f, at.Passphrase)
	if err == nil {
		err = edit(c)
	}
	if err != nil {
		return err
	}
	return c.write(f)
}
