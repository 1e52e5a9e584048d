package blockserver

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/imagestore/sitestore"
	"github.com/micacloud/mica/internal/sitecopy"
)

// OpenRepository opens the repository that has the disk's snapshot.
func (d Disk) OpenRepository(ctx context.Context) (*repository.Repository, error) {
	if d.Relay != "" {
		return repository.Open(ctx, repository.ReadOnly(newRelayed(d.Relay, d.Repository)), d.Repository)
	}
	if _, root, isCopy := sitecopy.ParseRepositoryID(d.Repository); isCopy {
		return sitestore.Open(d.Location).Repository(ctx, d.Repository, root)
	}

	blobs, err := repository.AtWith(d.Location, d.Login)
	if err != nil {
		return nil, err
	}
	return repository.Open(ctx, blobs, d.Repository)
}

// RelayHandler serves the files of other hosts' repositories to the block server, which has no certificate to reach those
// hosts. get returns repository.ErrNotFound for a file that does not exist.
func RelayHandler(get func(ctx context.Context, repositoryID, name string) ([]byte, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		blob, err := get(r.Context(), query.Get("repository"), query.Get("name"))
		switch {
		case errors.Is(err, repository.ErrNotFound):
			http.NotFound(w, r)
		case err != nil:
			http.Error(w, err.Error(), http.StatusBadGateway)
		default:
			_, _ = w.Write(blob) // the block server asks again
		}
	})
}

// relayed reads a repository through a RelayHandler. It can only get files, so wrap it in repository.ReadOnly.
type relayed struct {
	repository.Blobs // nil
	client           *http.Client
	id               string
}

func newRelayed(socket, id string) relayed {
	dial := func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", socket)
	}
	return relayed{client: &http.Client{Transport: &http.Transport{DialContext: dial, MaxIdleConnsPerHost: 16}}, id: id}
}

// String implements repository.Blobs.
func (r relayed) String() string { return "the copy on another host" }

// Get implements repository.Blobs. While the agent or the other host is away, the repository counts as absent, so reads wait.
func (r relayed) Get(ctx context.Context, name string) ([]byte, error) {
	query := url.Values{"repository": {r.id}, "name": {name}}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://agent/?"+query.Encode(), nil)
	if err != nil {
		return nil, err
	}
	resp, err := r.client.Do(req)
	if err != nil {
		return nil, fmt.Errorf("%w: the host agent does not answer: %w", repository.ErrAbsent, err)
	}
	defer resp.Body.Close()

	body, err := io.ReadAll(resp.Body)
	switch {
	case err != nil:
		return nil, fmt.Errorf("%w: the host agent has stopped answering: %w", repository.ErrAbsent, err)
	case resp.StatusCode == http.StatusNotFound:
		return nil, repository.ErrNotFound
	case resp.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("%w: %s", repository.ErrAbsent, body)
	}
	return body, nil
}
