package link

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/micacloud/mica/internal/sitecopy"
)

// Client calls the site that has invited this one. It is a sitecopy.Source and a sitecopy.Target. It retries nothing, because
// its callers continue where they stopped.
type Client struct {
	URL, Secret string
	// Transport is usually the result of NewTransport.
	Transport http.RoundTripper
}

// The time limits of a request. A dead connection is noticed much earlier; see NewTransport.
const (
	// promptLimit is for small requests that the other site answers from its state.
	promptLimit = time.Minute
	// PatientLimit is for a large blob on a slow link, and for walking a large copy on a slow disk.
	PatientLimit = time.Hour
)

// do sends a request, and returns at most limit bytes of its response.
func (c *Client) do(ctx context.Context, method, path string, body []byte, limit int64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, PatientLimit)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, c.URL+Prefix+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Authorization", "Bearer "+c.Secret)

	// RoundTrip follows no redirects, which would carry the secret elsewhere.
	resp, err := c.Transport.RoundTrip(req)
	if err != nil {
		return nil, fmt.Errorf("cannot reach %s: %w", c.URL, err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, c.failure(resp)
	}

	answer, err := io.ReadAll(io.LimitReader(resp.Body, limit+1))
	if err != nil {
		return nil, fmt.Errorf("the connection to %s has ended: %w", c.URL, err)
	}
	if int64(len(answer)) > limit {
		return nil, fmt.Errorf("the response of %s is too large", c.URL)
	}
	return answer, nil
}

// failure returns the error in a response.
func (c *Client) failure(resp *http.Response) error {
	var f sitecopy.Failure
	if json.NewDecoder(io.LimitReader(resp.Body, 4096)).Decode(&f) == nil && f.Message != "" {
		return &f
	}
	if resp.StatusCode == http.StatusRequestEntityTooLarge {
		return fmt.Errorf("a proxy in front of %s refuses large requests; it must accept 64 MiB", c.URL)
	}
	return fmt.Errorf("%s answers with HTTP status %d; is it a Mica that supports sites?", c.URL, resp.StatusCode)
}

// call sends and receives JSON. in and out may be nil.
func (c *Client) call(ctx context.Context, method, path string, in, out any) error {
	var body []byte
	if in != nil {
		var err error
		if body, err = json.Marshal(in); err != nil {
			return err
		}
	}

	answer, err := c.do(ctx, method, path, body, MaxMessage)
	if err != nil || out == nil {
		return err
	}
	if json.Unmarshal(answer, out) != nil {
		return fmt.Errorf("the response of %s is invalid", c.URL)
	}
	return nil
}

func (c *Client) callPromptly(ctx context.Context, path string, in, out any) error {
	ctx, cancel := context.WithTimeout(ctx, promptLimit)
	defer cancel()
	return c.call(ctx, http.MethodPost, path, in, out)
}

// Redeem makes a new secret valid. The client's own secret must be the invitation's. Repeating it with the same secret is harmless.
func (c *Client) Redeem(ctx context.Context, secret string) error {
	return c.callPromptly(ctx, PathRedeem, Redemption{SecretHash: Hash(secret)}, nil)
}

// Exchange sends this site's news, and returns the other's.
func (c *Client) Exchange(ctx context.Context, own News) (theirs News, err error) {
	err = c.callPromptly(ctx, PathNews, own, &theirs)
	return theirs, err
}

// Verify has the other site begin to read all its blobs.
func (c *Client) Verify(ctx context.Context) error { return c.callPromptly(ctx, PathVerify, nil, nil) }

// Copies lists the copies that the other site keeps, the oldest first.
func (c *Client) Copies(ctx context.Context) (all []sitecopy.Copy, err error) {
	err = c.call(ctx, http.MethodGet, PathCopies, nil, &all)
	return all, err
}

// Commit has the other site record a copy that it has completely.
func (c *Client) Commit(ctx context.Context, root sitecopy.Digest, kind sitecopy.Kind) error {
	return c.call(ctx, http.MethodPost, PathCopies, Commitment{Root: root, Kind: kind}, nil)
}

// Missing implements sitecopy.Target.
func (c *Client) Missing(ctx context.Context, root sitecopy.Digest) (missing sitecopy.Missing, err error) {
	err = c.call(ctx, http.MethodPost, PathMissing+root.String(), nil, &missing)
	return missing, err
}

// Put implements sitecopy.Target.
func (c *Client) Put(ctx context.Context, blob []byte) error {
	_, err := c.do(ctx, http.MethodPut, PathBlobs+sitecopy.Sum(blob).String(), blob, MaxMessage)
	return err
}

// Get implements sitecopy.Source.
func (c *Client) Get(ctx context.Context, ref sitecopy.Ref) ([]byte, error) {
	limit := ref.Size
	if limit == 0 { // only the digest of a root is known
		limit = sitecopy.MaxBlob
	}
	return c.do(ctx, http.MethodGet, PathBlobs+ref.Digest.String(), nil, limit)
}
