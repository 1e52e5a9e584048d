package objectstest

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"testing"

	"github.com/micacloud/mica/controlplane/objects"
)

// Outside is a real engine for a test in simulated time, which an open socket would stop. Create it outside the simulation.
type Outside struct {
	*objects.Router
	// Second is the directory of another store of the same server.
	Second string
	calls  chan func()
	done   chan struct{}
}

// NewOutside returns engines on two new directories.
func NewOutside(t testing.TB) *Outside {
	s := &Outside{Second: t.TempDir(), calls: make(chan func()), done: make(chan struct{})}
	s.Router = New(t, objects.Location{}, objects.Location{Dir: s.Second})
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

// Kill ends the engines. The next request starts its engine again.
func (s *Outside) Kill() {
	s.do(func() {
		s.Local.Kill()
		s.Others[0].Kill()
	})
}

// Erase deletes the stores, as the loss of their server does.
func (s *Outside) Erase() (err error) {
	s.Kill()
	s.do(func() {
		for _, dir := range []string{s.Location.Dir, s.Second} {
			err = errors.Join(err, os.RemoveAll(dir), os.Mkdir(dir, 0o700))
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
