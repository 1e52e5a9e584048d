package repository

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
)

// Objects stores files in an S3 bucket or a folder under names that users choose, for imports and exports. The files
// may be large. A name that leads outside the folder, such as ../x, returns ErrNotFound.
type Objects interface {
	// OpenObject returns an object and its size.
	OpenObject(ctx context.Context, name string) (io.ReadCloser, int64, error)
	// WriteObject atomically creates an object of size bytes.
	WriteObject(ctx context.Context, name string, r io.Reader, size int64) error
	// DeleteObject removes an object. A missing object is not an error.
	DeleteObject(ctx context.Context, name string) error
}

// ObjectsAt returns the objects at a location, which is a bucket's URL or a folder's absolute path.
func ObjectsAt(location string) (Objects, error) {
	at, err := At(location)
	if err != nil {
		return nil, err
	}
	return at.(Objects), nil
}

// OpenObject implements Objects.
func (b *Bucket) OpenObject(ctx context.Context, name string) (io.ReadCloser, int64, error) {
	o, err := b.retryingClient.GetObject(ctx, b.bucket, b.prefix+name, minio.GetObjectOptions{})
	if err != nil {
		return nil, 0, b.translateError(err)
	}
	stat, err := o.Stat()
	if err != nil {
		_ = o.Close()
		return nil, 0, b.translateError(err)
	}
	return o, stat.Size, nil
}

// WriteObject implements Objects.
func (b *Bucket) WriteObject(ctx context.Context, name string, r io.Reader, size int64) error {
	_, err := b.retryingClient.PutObject(ctx, b.bucket, b.prefix+name, r, size, minio.PutObjectOptions{})
	// After cancellation the client could not abort its multipart upload, so delete the parts here.
	if err != nil && ctx.Err() != nil {
		late, cancel := context.WithTimeout(context.WithoutCancel(ctx), 30*time.Second)
		defer cancel()
		err = errors.Join(err, b.retryingClient.RemoveIncompleteUpload(late, b.bucket, b.prefix+name))
	}
	return b.translateError(err)
}

// DeleteObject implements Objects.
func (b *Bucket) DeleteObject(ctx context.Context, name string) error {
	return b.deleteOne(ctx, objectVersion{key: b.prefix + name})
}

// openRoot opens the folder as an os.Root, so that no name or symbolic link can lead outside it. It also returns name
// as a path relative to the folder.
func (f Folder) openRoot(name string) (*os.Root, string, error) {
	name = filepath.FromSlash(strings.TrimPrefix(name, "/"))
	if !filepath.IsLocal(name) {
		return nil, "", fmt.Errorf("%q: %w", name, ErrNotFound)
	}
	root, err := os.OpenRoot(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		err = fmt.Errorf("%w: directory %s does not exist", ErrAbsent, f)
	}
	return root, name, err
}

// OpenObject implements Objects.
func (f Folder) OpenObject(_ context.Context, name string) (io.ReadCloser, int64, error) {
	root, name, err := f.openRoot(name)
	if err != nil {
		return nil, 0, err
	}
	defer func() { _ = root.Close() }()

	stat, err := root.Stat(name)
	if errors.Is(err, fs.ErrNotExist) || (err == nil && !stat.Mode().IsRegular()) {
		return nil, 0, fmt.Errorf("%s: %w", name, ErrNotFound)
	} else if err != nil {
		return nil, 0, err
	}
	file, err := root.Open(name)
	if err != nil {
		return nil, 0, err
	}
	return file, stat.Size(), nil
}

// WriteObject implements Objects.
func (f Folder) WriteObject(_ context.Context, name string, r io.Reader, size int64) error {
	root, name, err := f.openRoot(name)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	if err := root.MkdirAll(path.Dir(filepath.ToSlash(name)), 0o755); err != nil {
		return err
	}

	part := name + ".part"
	out, err := root.OpenFile(part, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o644)
	if err != nil {
		return err
	}
	n, err := io.Copy(out, r)
	if err == nil && n != size {
		err = io.ErrUnexpectedEOF
	}

	if err = errors.Join(err, out.Sync(), out.Close()); err == nil {
		err = root.Rename(part, name)
	}
	if err != nil {
		return f.translateError(errors.Join(err, root.Remove(part)))
	}
	return nil
}

// DeleteObject implements Objects.
func (f Folder) DeleteObject(_ context.Context, name string) error {
	root, name, err := f.openRoot(name)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	if err := root.Remove(name); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
