package cli

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/client/operator"
)

// Server is the place of a server on this machine, with the settings that commands share with it. It may not be
// running.
type Server struct {
	operator.Client
	Catalog string // the file that extends the image catalog, or empty
	// LinkOf returns the network namespace and the link that an interface has if its guest runs on this machine.
	LinkOf func(vpc, eni string) (namespace, link string)
}

// FindServer reads this machine's settings. A program that can run a server replaces it; see package local.
var FindServer = func(*cobra.Command) (*Server, error) {
	return nil, fmt.Errorf("this program cannot reach a server on this machine: %w", syscall.ENOENT)
}

// Path appends escaped segments to a path of the operator's API.
func Path(base string, segments ...string) string {
	return base + "/" + strings.Join(Map(segments, url.PathEscape), "/")
}

func request(cmd *cobra.Command, method, path string, in, out any) error {
	s, err := FindServer(cmd)
	if err != nil {
		return err
	}
	return s.Do(cmd.Context(), method, path, in, out)
}

// Call sends a request to the operator's socket, and ignores the response. in is the JSON body, or nil.
func Call(cmd *cobra.Command, method, path string, in any) error {
	return request(cmd, method, path, in, nil)
}

// Send is Call for a request whose response is a T.
func Send[T any](cmd *cobra.Command, method, path string, in any) (out T, err error) {
	err = request(cmd, method, path, in, &out)
	return out, err
}

// Get is Send with the method GET.
func Get[T any](cmd *cobra.Command, path string) (T, error) {
	return Send[T](cmd, http.MethodGet, path, nil)
}

// Post is Send with the method POST.
func Post[T any](cmd *cobra.Command, path string, in any) (T, error) {
	return Send[T](cmd, http.MethodPost, path, in)
}

// Put is Send with the method PUT.
func Put[T any](cmd *cobra.Command, path string, in any) (T, error) {
	return Send[T](cmd, http.MethodPut, path, in)
}

// Show prints the response of a path, as JSON or with text.
func Show[T any](cmd *cobra.Command, path string, text func(*cobra.Command, T)) error {
	out, err := Get[T](cmd, path)
	return Result(cmd, out, err, func() { text(cmd, out) })
}

// List prints the list at a path, as JSON or as a table.
func List[T any](cmd *cobra.Command, path string, header Row, row func(T) Row) error {
	return Show(cmd, path, func(cmd *cobra.Command, all []T) { Table(cmd, all, header, row) })
}

// Watch reads a path until done returns true or an error.
func Watch[T any](cmd *cobra.Command, path string, done func(T) (bool, error)) error {
	return Poll(cmd, func() (bool, error) {
		now, err := Get[T](cmd, path)
		if err != nil {
			return false, err
		}
		return done(now)
	})
}

// Stream passes the body of a path's response to read.
func Stream(cmd *cobra.Command, path string, read func(io.Reader) error) error {
	s, err := FindServer(cmd)
	if err != nil {
		return err
	}
	r, err := http.NewRequestWithContext(cmd.Context(), http.MethodGet, operator.URL+path, nil)
	if err != nil {
		return err
	}
	return s.Send(r, read)
}

// Join returns the connection to a guest that the server offers at a path.
func Join(cmd *cobra.Command, path string) (net.Conn, error) {
	s, err := FindServer(cmd)
	if err != nil {
		return nil, err
	}
	return s.Join(path)
}

// NamesAt completes the names of the items in the list at a path.
func NamesAt[T any](path string, name func(T) string) Names {
	return func(cmd *cobra.Command) []string {
		all, _ := Get[[]T](cmd, path)
		return Map(all, name)
	}
}
