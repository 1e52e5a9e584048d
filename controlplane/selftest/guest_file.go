package selftest

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// GuestKind says where the test guest of one architecture is found.
type GuestKind struct {
	Arch   string // as EC2 names it
	Debian string // as Debian and Go name it
	cached string // the file of deploy/guests/cached-guest.sh
}

// GuestKinds has a kind for each architecture.
var GuestKinds = []GuestKind{
	{Arch: "x86_64", Debian: "amd64", cached: "tiny.qcow2"},
	{Arch: "arm64", Debian: "arm64", cached: "tiny-arm64.qcow2"},
}

// Installed returns the guest's file on this machine, or "".
func (k GuestKind) Installed() string {
	files := []string{"/usr/share/mica/test-guest-" + k.Debian + ".qcow2"}
	if cache := os.Getenv("MICA_CACHE"); cache != "" {
		files = append(files, filepath.Join(cache, k.cached))
	} else if cache, err := os.UserCacheDir(); err == nil { // a service may have no home directory
		files = append(files, filepath.Join(cache, "mica", k.cached))
	}

	for _, file := range files {
		if _, err := os.Stat(file); err == nil {
			return file
		}
	}
	return ""
}

// PutGuest puts a qcow2 file into a server's image store.
type PutGuest func(file io.Reader, sha256 string, size int64) (Guest, error)

// StoreGuests stores the guest of each needed architecture. find returns a guest's file, or "".
func StoreGuests(needed map[string]bool, find func(GuestKind) string, put PutGuest) (map[string]Guest, error) {
	guests := map[string]Guest{}
	var missing error
	for _, k := range GuestKinds {
		if !needed[k.Arch] {
			continue
		}
		file := find(k)
		if file == "" {
			missing = fmt.Errorf("the test guest is not on this server; install the package mica-test-guest-%s, "+
				"run `make test-guest` in a checkout, or name its file with `mica self-test --guest`", k.Debian)
			continue
		}

		guest, err := storeGuest(file, put)
		if err != nil {
			return nil, fmt.Errorf("the test guest %s: %w", file, err)
		}
		guests[k.Arch] = guest
	}

	// With the guest of one architecture, the hosts of the other are skipped.
	if len(guests) == 0 && missing != nil {
		return nil, missing
	}
	return guests, nil
}

func storeGuest(path string, put PutGuest) (Guest, error) {
	file, err := os.Open(path)
	if err != nil {
		return Guest{}, err
	}
	defer file.Close()

	magic := make([]byte, 4)
	if _, err := file.ReadAt(magic, 0); err != nil || string(magic) != "QFI\xfb" {
		return Guest{}, errors.New("it is not a qcow2 file")
	}

	sum := sha256.New()
	size, err := io.Copy(sum, file)
	if err != nil {
		return Guest{}, err
	}
	return put(io.NewSectionReader(file, 0, size), hex.EncodeToString(sum.Sum(nil)), size)
}
