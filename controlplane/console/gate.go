package console

import (
	"bytes"
	"context"
	"io"
	"net/http"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Gate has the limits that each account has in the API. See server.Server.
type Gate interface {
	Admit(ctx context.Context, account string) error
	Work(ctx context.Context, account string, body int, fn func() error) error
}

// admitted reports whether an account may make a request now. Otherwise it has written the refusal.
func (c *Console) admitted(w http.ResponseWriter, r *http.Request, account string) bool {
	if c.cfg.Gate == nil {
		return true
	}
	err := c.cfg.Gate.Admit(r.Context(), account)
	if err != nil {
		http.Error(w, apierr.From(err).Message, apierr.From(err).Status)
	}
	return err == nil
}

// computing is for handlers that do most of their work without the API. They get the same shares of memory and time.
func (c *Console) computing(h http.HandlerFunc) http.HandlerFunc {
	if c.cfg.Gate == nil {
		return h
	}
	return func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
		if err != nil {
			http.Error(w, "The request is too large or incomplete.", http.StatusRequestEntityTooLarge)
			return
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		err = c.cfg.Gate.Work(r.Context(), of(r).Account, len(body), func() error {
			h(w, r)
			return nil
		})
		if err != nil {
			http.Error(w, apierr.From(err).Message, apierr.From(err).Status)
		}
	}
}
