package selftest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/selftest"
)

// findGuest returns a guest's file, or "". given are the values of --guest.
func findGuest(k selftest.GuestKind, given []string) string {
	for _, value := range given {
		arch, file := splitGuest(value)
		if arch == k.Arch || arch == k.Debian {
			return file
		}
	}
	return k.Installed()
}

// splitGuest parses [ARCH=]FILE. Any other equals sign is part of the file's name.
func splitGuest(value string) (arch, file string) {
	arch, file, _ = strings.Cut(value, "=")
	for _, k := range selftest.GuestKinds {
		if arch == k.Arch || arch == k.Debian {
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
		isNeeded := func(k selftest.GuestKind) bool { return needed[k.Arch] && (arch == k.Arch || arch == k.Debian) }
		if !slices.ContainsFunc(selftest.GuestKinds, isNeeded) {
			return nil, fmt.Errorf("--guest %s: no host runs %s guests", value, arch)
		}
	}

	find := func(k selftest.GuestKind) string { return findGuest(k, given) }
	return selftest.StoreGuests(needed, find, func(file io.Reader, sha256 string, size int64) (selftest.Guest, error) {
		return sendGuest(cmd, file, sha256, size)
	})
}

func sendGuest(cmd *cobra.Command, file io.Reader, sha256 string, size int64) (selftest.Guest, error) {
	query := url.Values{"sha256": {sha256}, "format": {"qcow2"}}
	address := operator.URL + adminapi.PathImageFile + "?" + query.Encode()
	put, err := http.NewRequestWithContext(cmd.Context(), http.MethodPut, address, file)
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
	return stored.TestGuest(), err
}
