package main

import (
	"bytes"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/client/useragent"
)

// awsClient calls the API as an account's user, from any machine. newAWSClient finds its endpoint and credentials.
type awsClient struct {
	*client.Client
	http        *http.Client
	endpoint    string
	region      string
	key, secret string
	token       string
	answered    atomic.Bool // the endpoint has responded at least once
}

// errRefused is an answer that another try does not change.
type errRefused struct{ error }

const (
	callTries = 8
	// firstTries applies until the endpoint has responded once, so that a wrong address is reported quickly.
	firstTries = 2
)

// do calls a service, again and again while it is out of reach.
func (c *awsClient) do(ctx context.Context, service, method, path string, header map[string]string, body []byte) (out []byte, head http.Header, err error) {
	for pause, try := time.Second/2, 1; ; pause, try = min(2*pause, 30*time.Second), try+1 {
		out, head, err = c.once(ctx, service, method, path, header, body)
		refused, isRefused := errors.AsType[errRefused](err)
		switch {
		case err == nil:
			return out, head, nil
		case isRefused:
			return nil, nil, refused.error
		case ctx.Err() != nil, try == callTries, try >= firstTries && !c.answered.Load():
			return nil, nil, err
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

func (c *awsClient) once(ctx context.Context, service, method, path string, header map[string]string, body []byte) ([]byte, http.Header, error) {
	r, err := http.NewRequestWithContext(ctx, method, c.endpoint+path, bytes.NewReader(body))
	if err != nil {
		return nil, nil, errRefused{err}
	}
	r.Header.Set("User-Agent", useragent.CLI+"/"+version)
	for k, v := range header {
		r.Header.Set(k, v)
	}
	if c.token != "" {
		r.Header.Set("X-Amz-Security-Token", c.token)
	}
	if err := (auth.Signer{AccessKey: c.key, Secret: c.secret, Region: c.region, Service: service}).Sign(r, body, time.Now()); err != nil {
		return nil, nil, errRefused{err}
	}
	answer, err := c.http.Do(r)
	if err != nil {
		return nil, nil, err
	}
	defer answer.Body.Close()
	c.answered.Store(true)
	out, err := io.ReadAll(io.LimitReader(answer.Body, 16<<20))
	switch {
	case err != nil:
		return nil, nil, err
	case answer.StatusCode < 300:
		return out, answer.Header, nil
	case bytes.Contains(out, []byte("<Code>Insufficient")): // EC2 sends status 500 when it has no capacity
	case answer.StatusCode >= 500, answer.StatusCode == http.StatusTooManyRequests, bytes.Contains(out, []byte("RequestLimitExceeded")):
		return nil, nil, fmt.Errorf("%s: %s", answer.Status, message(out))
	}
	return nil, nil, errRefused{refusal(answer.StatusCode, out)}
}

// refusal returns an error response as an *apierr.Error, if it has EC2's form or that of the Query or JSON protocol.
func refusal(status int, body []byte) error {
	if e := apierr.FromResponse(status, body); e != nil {
		return e
	}
	return errors.New(message(body))
}

// message is what an error's body says, in XML or JSON.
func message(body []byte) string {
	if e := apierr.FromResponse(0, body); e != nil {
		return e.Message
	}
	return strings.TrimSpace(string(body[:min(len(body), 1000)]))
}

// ec2 calls an action of EC2's. Parameters are names and values in turn; what is empty is left out.
func (c *awsClient) ec2(ctx context.Context, action string, out any, params ...string) error {
	form := url.Values{"Action": {action}, "Version": {"2016-11-15"}}
	for n := 0; n < len(params); n += 2 {
		if params[n+1] != "" {
			form.Set(params[n], params[n+1])
		}
	}
	b, _, err := c.do(ctx, "ec2", http.MethodPost, "/", map[string]string{"Content-Type": "application/x-www-form-urlencoded"}, []byte(form.Encode()))
	if err != nil {
		return fmt.Errorf("%s: %w", action, err)
	}
	if out == nil {
		return nil
	}
	return xml.Unmarshal(b, out)
}
