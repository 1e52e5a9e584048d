package objectstest

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"os"
	"testing"

	"github.com/micacloud/mica/controlplane/objects"
)

// Outside is a real engine for a test in simulated time, which an open socket would stop. Create it outside the simulation.
type Outside struct {
	*objects.Router
	calls chan func()
	done  chan struct{}
}

// NewOutside returns an engine on a new directory.
func NewOutside(t testing.TB) *Outside {
	s := &Outside{Router: New(t, objects.Location{}), calls: make(chan func()), done: make(chan struct{})}
	t.Cleanup(func() { close(s.calls) })
	go func() {
		for call := range s.calls {
			call()
			s.done <- struct{}{}
		}
	}()
	return s
}

func (s *Outside) do(call func()) {
	s.calls <- call
	<-s.done
}

// Send implements objects.Stores.
func (s *Outside) Send(id string, r *http.Request) (resp *http.Response, err error) {
	if r.Body, err = buffered(r.Body); err != nil {
		return nil, err
	}
	s.do(func() {
		if resp, err = s.Router.Send(id, r.WithContext(context.Background())); err == nil {
			resp.Body, err = buffered(resp.Body)
		}
	})
	return resp, err
}

// Erase deletes the store, as the loss of its disk does.
func (s *Outside) Erase() (err error) {
	s.do(func() {
		s.Local.Kill()
		if err = os.RemoveAll(s.Location.Dir); err == nil {
			err = os.Mkdir(s.Location.Dir, 0o700)
		}
	})
	return err
}

func buffered(body io.ReadCloser) (io.ReadCloser, error) {
	if body == nil {
		return nil, nil
	}
	defer body.Close()
	content, err := io.ReadAll(body)
	return io.NopCloser(bytes.NewReader(content)), err
}
