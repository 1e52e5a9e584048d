package upkeep

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Package describes a Debian package of Mica.
type Package struct {
	Digest  string `json:"digest"`
	Version string `json:"version"`
	Arch    string `json:"arch"`
}

// maxPackage limits a package's size, and keptPackages is how long one is kept when another arrives.
const (
	maxPackage   = 1 << 30
	keptPackages = 7 * 24 * time.Hour
)

var isDigest = regexp.MustCompile(`^[0-9a-f]{64}$`).MatchString

// Inspect describes a package file.
func Inspect(ctx context.Context, path string) (Package, error) {
	f, err := os.Open(path)
	if err != nil {
		return Package{}, err
	}
	defer f.Close()

	text, err := output(ctx, "dpkg-deb", "--show", "--showformat=${Package} ${Version} ${Architecture}", "--", path)
	if err != nil {
		return Package{}, fmt.Errorf("cannot read %s as a Debian package: %w", path, err)
	}
	fields := strings.Fields(text)
	if len(fields) != 3 || fields[0] != packageName {
		return Package{}, fmt.Errorf("%s is not a package of Mica, but of %q", path, text)
	}

	sum := sha256.New()
	_, err = io.Copy(sum, f)
	return Package{Digest: hex.EncodeToString(sum.Sum(nil)), Version: fields[1], Arch: fields[2]}, err
}

func (m *Machine) packagePath(digest string) string {
	return filepath.Join(m.Dir, "packages", digest+".deb")
}

// OpenPackage opens a package that this machine has received.
func (m *Machine) OpenPackage(digest string) (*os.File, error) {
	if !isDigest(digest) {
		return nil, os.ErrNotExist
	}
	return os.Open(m.packagePath(digest))
}

// Receive stores a package if it has the digest, and deletes old packages.
func (m *Machine) Receive(digest string, from io.Reader) error {
	return m.store(from, func(_, received string) error {
		if received != digest {
			return errors.New("the package changed on its way")
		}
		return nil
	})
}

// Accept is Receive for a sender that cannot read packages, such as a browser. It stores only a package of Mica.
func (m *Machine) Accept(ctx context.Context, from io.Reader) (p Package, err error) {
	err = m.store(from, func(path, _ string) (err error) {
		p, err = Inspect(ctx, path)
		if err != nil {
			return errors.New(strings.ReplaceAll(err.Error(), path, "the file"))
		}
		return nil
	})
	return p, err
}

// store writes a temporary file, and keeps it under its digest if check accepts it.
func (m *Machine) store(from io.Reader, check func(path, digest string) error) error {
	dir := filepath.Join(m.Dir, "packages")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	files, _ := os.ReadDir(dir)
	for _, file := range files {
		if info, err := file.Info(); err == nil && time.Since(info.ModTime()) > keptPackages {
			_ = os.Remove(filepath.Join(dir, file.Name())) // the next package tries again
		}
	}

	f, err := os.CreateTemp(dir, "partial")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	sum := sha256.New()
	size, err := io.Copy(io.MultiWriter(f, sum), io.LimitReader(from, maxPackage+1))
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}

	if size > maxPackage {
		return errors.New("the package is larger than 1 GiB")
	}
	digest := hex.EncodeToString(sum.Sum(nil))
	if err := check(f.Name(), digest); err != nil {
		return err
	}
	return errors.Join(os.Rename(f.Name(), m.packagePath(digest)), atomicfile.SyncDir(dir))
}

// download reports whether a package is here. Otherwise it fetches the package in the background, and returns the last attempt's error.
func (m *Machine) download(digest string) (bool, error) {
	if f, err := m.OpenPackage(digest); err == nil {
		delete(m.downloads, digest)
		return true, f.Close()
	}
	if m.Fetch == nil || !isDigest(digest) {
		return false, errors.New("the package was not uploaded")
	}

	if result := m.downloads[digest]; result != nil {
		select {
		case m.downloadError = <-result:
		default:
			return false, m.downloadError
		}
	} else {
		m.downloadError = nil
	}

	result := make(chan error, 1)
	m.downloads = map[string]chan error{digest: result}
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), 15*time.Minute)
		defer cancel()
		body, err := m.Fetch(ctx, digest)
		if err == nil {
			err = errors.Join(m.Receive(digest, body), body.Close())
		}
		if err != nil {
			err = fmt.Errorf("cannot download the package: %w", err)
		}
		result <- err
	}()
	return false, m.downloadError
}
