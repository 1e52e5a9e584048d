package labtest

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/deploy/lab"
)

// send makes a request to the servers in turn, until one takes it. A request that may have been carried out is repeated only if it
// is repeatable. The service is empty for the operator's API.
func (w *labWorld) send(ctx context.Context, repeatable bool, service, method, path string, header http.Header, body string) (int, []byte, error) {
	for try, began := 0, time.Now(); ; try++ {
		w.mu.Lock()
		server := w.Spec.Nodes()[try%len(w.servers())]
		w.mu.Unlock()
		status, answer, err := w.sendTo(ctx, server, service, method, path, header, body)
		failed, _ := errors.AsType[*net.OpError](err)
		notTaken := (failed != nil && failed.Op == "dial") || (status == http.StatusServiceUnavailable && !bytes.Contains(answer, []byte("ServiceUnavailable")))
		if again := notTaken || (repeatable && (err != nil || status >= 500)); !again || time.Since(began) > deadline {
			return status, answer, err
		}
		select {
		case <-ctx.Done():
			return 0, nil, ctx.Err()
		case <-time.After(300 * time.Millisecond):
		}
	}
}

func (w *labWorld) sendTo(ctx context.Context, server lab.Node, service, method, path string, header http.Header, body string) (int, []byte, error) {
	endpoint := w.Spec.Endpoint(server)
	if w.endpoint != "" && service != "" {
		endpoint = w.endpoint
	}
	r, err := http.NewRequestWithContext(ctx, method, endpoint+path, strings.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	r.Header = header.Clone()
	dialer := net.Dialer{Timeout: 2 * time.Second, KeepAlive: 2 * time.Second} // a machine without power does not answer
	transport := &http.Transport{DisableKeepAlives: true, DialContext: dialer.DialContext, TLSClientConfig: w.tls}
	if service == "" {
		transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
			return dialer.DialContext(ctx, "unix", w.Path(server.Name, "/run/mica/mica.sock"))
		}
	} else if err := (auth.Signer{AccessKey: accessKey, Secret: secretKey, Region: region, Service: service}).Sign(r, []byte(body), time.Now()); err != nil {
		return 0, nil, err
	}

	resp, err := transport.RoundTrip(r)
	if err != nil {
		return 0, nil, err
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	return resp.StatusCode, answer, err
}

var encodedShell = base64.StdEncoding.EncodeToString([]byte(firmwareShell))

// Send implements lifetime.API. Every guest gets a shell, and one CPU: with UEFI, the unused second one would spin.
func (w *labWorld) Send(r *http.Request, service string, body []byte) (*http.Response, error) {
	form, _ := url.ParseQuery(string(body)) // a body in JSON has no action
	action := form.Get("Action")
	if action == "RunInstances" {
		form.Set("UserData", encodedShell)
		form.Set("CpuOptions.CoreCount", "1")
		form.Set("CpuOptions.ThreadsPerCore", "1")
		body = []byte(form.Encode())
	}
	if r.URL.Path == "/restore-jobs" && bytes.Contains(body, []byte("image/ami-")) { // AWS Backup saves no user data
		body = bytes.Replace(body, []byte(`"Metadata":{`), []byte(`"Metadata":{"UserData":"`+encodedShell+`",`), 1)
	}

	repeatable := strings.HasPrefix(action, "Describe")
	status, answer, err := w.send(r.Context(), repeatable, service, r.Method, r.URL.String(), r.Header, string(body))
	if err != nil {
		return nil, err
	}
	if status == http.StatusOK && action == "DescribeInstances" {
		w.noteAddresses(answer)
	}
	return &http.Response{StatusCode: status, Body: io.NopCloser(bytes.NewReader(answer))}, nil
}

// Admin implements lifetime.API.
func (w *labWorld) Admin(ctx context.Context, route string, in, out any) error {
	method, path, _ := strings.Cut(route, " ")
	body, err := json.Marshal(in)
	if err != nil {
		return err
	}
	status, answer, err := w.send(ctx, method == http.MethodGet, "", method, path, http.Header{}, string(body))
	switch {
	case err != nil:
		return err
	case status != http.StatusOK:
		return fmt.Errorf("%s: %s", route, bytes.TrimSpace(answer))
	case out == nil:
		return nil
	}
	return json.Unmarshal(answer, out)
}

// S3 implements lifetime.API.
func (w *labWorld) S3(ctx context.Context, method, path, body string) (int, string, error) {
	status, answer, err := w.send(ctx, method == http.MethodGet, "s3", method, strings.TrimSuffix(path, "/"), http.Header{}, body)
	return status, string(answer), err
}

// Version implements lifetime.API.
func (w *labWorld) Version() string { return "" }

// Image implements lifetime.API.
func (w *labWorld) Image(uefi bool) string { return w.images[uefi] }
