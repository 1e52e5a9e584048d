package harness

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
)

// Form returns the form of an action of the query protocol. params are names and values in turn.
func Form(action, version string, params ...string) url.Values {
	form := url.Values{"Action": {action}, "Version": {version}}
	for i := 0; i+1 < len(params); i += 2 {
		form.Set(params[i], params[i+1])
	}
	return form
}

// Call posts a signed form to an endpoint, and returns whatever is answered.
func Call(ctx context.Context, client *http.Client, signer auth.Signer, endpoint string, form url.Values) (status int, body []byte, err error) {
	return Post(ctx, client, signer, endpoint, http.Header{"Content-Type": {"application/x-www-form-urlencoded; charset=utf-8"}}, form.Encode())
}

// Post is Call for any protocol.
func Post(ctx context.Context, client *http.Client, signer auth.Signer, endpoint string, header http.Header, text string) (status int, body []byte, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, endpoint+"/", strings.NewReader(text))
	if err != nil {
		return 0, nil, err
	}
	req.Header = header
	if err := signer.Sign(req, []byte(text), time.Now()); err != nil {
		return 0, nil, err
	}
	resp, err := client.Do(req)
	if err != nil {
		return 0, nil, err
	}
	defer resp.Body.Close()
	body, err = io.ReadAll(resp.Body)
	return resp.StatusCode, body, err
}
