package selftest

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/selftest"
)

// guestKind says where the test guest of one architecture is found.
type guestKind struct {
	arch   string // as EC2 names it
	debian string // as Debian and Go name it
	cached string // the file of deploy/guests/cached-guest.sh
}

var guestKinds = []guestKind{
	{arch: "x86_64", debian: "amd64", cached: "tiny.qcow2"},
	{arch: "arm64", debian: "arm64", cached: "tiny-arm64.qcow2"},
}

// find returns the guest's file, or "". given are the values of --guest.
func (k guestKind) find(given []string) string {
	for _, value := range given {
		arch, file := splitGuest(value)
		if arch == k.arch || arch == k.debian {
			return file
		}
	}

	userCache, _ := os.UserCacheDir()
	cache := cmp.Or(os.Getenv("MICA_CACHE"), filepath.Join(userCache, "mica"))
	for _, file := range []string{"/usr/share/mica/test-guest-" + k.debian + ".qcow2", filepath.Join(cache, k.cached)} {
		if _, err := os.Stat(file); err == nil {
			return file
		}
	}
	return ""
}

// splitGuest parses [ARCH=]FILE. Any other equals sign is part of the file's name.
func splitGuest(value string) (arch, file string) {
	arch, file, _ = strings.Cut(value, "=")
	for _, k := range guestKinds {
		if arch == k.arch || arch == k.debian {
			return arch, file
		}
	}
	return runtime.GOARCH, value
}

// sendGuests puts the guests that the hosts need into the server's image store.
func sendGuests(cmd *cobra.Command, given []string) (map[string]selftest.Guest, error) {
	hosts, err := cli.Get[[]struct{ Arch string }](cmd, "/v1/hosts")
	if err != nil {
		return nil, err
	}
	needed := map[string]bool{}
	for _, h := range hosts {
		needed[h.Arch] = true
	}

	for _, value := range given {
		arch, _ := splitGuest(value)
		isNeeded := func(k guestKind) bool { return needed[k.arch] && (arch == k.arch || arch == k.debian) }
		if !slices.ContainsFunc(guestKinds, isNeeded) {
			return nil, fmt.Errorf("--guest %s: no host runs %s guests", value, arch)
		}
	}

	guests := map[string]selftest.Guest{}
	var missing error
	for _, k := range guestKinds {
		if !needed[k.arch] {
			continue
		}
		file := k.find(given)
		if file == "" {
			missing = fmt.Errorf("the test guest is not on this machine; install the package mica-test-guest-%s, "+
				"run `make test-guest` in a checkout, or name its file with --guest", k.debian)
			continue
		}
		if guests[k.arch], err = sendGuest(cmd, file); err != nil {
			return nil, fmt.Errorf("the test guest %s: %w", file, err)
		}
	}

	// With the guest of one architecture, the hosts of the other are skipped.
	if len(guests) == 0 && missing != nil {
		return nil, missing
	}
	return guests, nil
}

func sendGuest(cmd *cobra.Command, path string) (selftest.Guest, error) {
	file, err := os.Open(path)
	if err != nil {
		return selftest.Guest{}, err
	}
	defer file.Close()

	magic := make([]byte, 4)
	if _, err := file.ReadAt(magic, 0); err != nil || string(magic) != "QFI\xfb" {
		return selftest.Guest{}, errors.New("it is not a qcow2 file")
	}

	sum := sha256.New()
	size, err := io.Copy(sum, file)
	if err != nil {
		return selftest.Guest{}, err
	}

	query := url.Values{"sha256": {hex.EncodeToString(sum.Sum(nil))}, "format": {"qcow2"}}
	address := operator.URL + adminapi.PathImageFile + "?" + query.Encode()
	put, err := http.NewRequestWithContext(cmd.Context(), http.MethodPut, address, io.NewSectionReader(file, 0, size))
	if err != nil {
		return selftest.Guest{}, err
	}
	put.ContentLength = size

	server, err := cli.FindServer(cmd)
	if err != nil {
		return selftest.Guest{}, err
	}
	var stored adminapi.Image
	err = server.Send(put, func(r io.Reader) error { return json.NewDecoder(r).Decode(&stored) })
	return selftest.Guest{Digest: stored.Digest, SizeBytes: stored.SizeBytes, VirtualBytes: stored.VirtualBytes}, err
}
