package instance

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"

	"github.com/coder/websocket"
	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/micacloud/mica/cmd/mica/cli"
)

func consoleCommand() *cobra.Command {
	return &cobra.Command{
		Use: "console NAME|ID", Short: "Connect to an instance's serial console", Args: cobra.ExactArgs(1),
		Long: "Connect to the serial console of a running instance. Recent output is shown first. Press Ctrl-] to disconnect.\n" +
			"With a profile, you need the same permission as for the serial console in the web console.",
		Example: "  mica console web",
		RunE:    joinConsole,
	}
}

// joinConsole connects the terminal to a guest's serial console.
func joinConsole(cmd *cobra.Command, args []string) error {
	conn, err := openConsole(cmd, args[0])
	if err != nil {
		return err
	}
	defer conn.Close()
	if fd := int(os.Stdin.Fd()); term.IsTerminal(fd) {
		old, err := term.MakeRaw(fd)
		if err != nil {
			return err
		}
		defer term.Restore(fd, old)
	}
	defer enableEscapeSequences(os.Stdout)()

	done := make(chan error, 2)
	go func() {
		_, err := io.Copy(cmd.OutOrStdout(), conn)
		done <- err
	}()
	go func() {
		// After a failed write, the reader reports why the connection has ended.
		if err := copyUntilEscape(conn, cmd.InOrStdin()); err == nil || errors.Is(err, io.EOF) {
			done <- nil
		}
	}()
	select {
	case err := <-done:
		return cli.Either(errors.Is(err, errConsole), err, nil)
	case <-cmd.Context().Done():
		return nil
	}
}

// openConsole connects root on a server to any account's instance, and other users to their own.
func openConsole(cmd *cobra.Command, name string) (io.ReadWriteCloser, error) {
	if cli.UsesSocket(cmd) {
		return cli.Join(cmd, cli.Path("/v1/instances", name, "console"))
	}

	api, err := cli.NewAPI(cmd)
	if err != nil {
		return nil, err
	}
	i, err := api.FindInstance(cmd.Context(), name)
	if err != nil {
		return nil, err
	}
	r, err := api.SignedRequest(cmd.Context(), http.MethodGet, "/serial/"+*i.InstanceId, nil)
	if err != nil {
		return nil, err
	}
	ws, err := dialWebSocket(cmd.Context(), api, r)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errConsole, err)
	}
	return &remoteConsole{ctx: cmd.Context(), ws: ws}, nil
}

var errConsole = errors.New("cannot use the console")

// remoteConsole is a serial port behind a WebSocket. The server refuses with a text message, or with the reason of its close.
type remoteConsole struct {
	ctx    context.Context
	ws     *websocket.Conn
	unread []byte
}

func (c *remoteConsole) Read(p []byte) (int, error) {
	if len(c.unread) == 0 {
		kind, message, err := c.ws.Read(c.ctx)
		switch closed, ok := errors.AsType[websocket.CloseError](err); {
		case ok && closed.Code == websocket.StatusNormalClosure, c.ctx.Err() != nil:
			return 0, io.EOF
		case ok:
			return 0, fmt.Errorf("%w: %s", errConsole, closed.Reason)
		case err != nil:
			return 0, fmt.Errorf("%w: the connection was lost", errConsole)
		case kind == websocket.MessageText:
			return 0, fmt.Errorf("%w: %s", errConsole, message)
		}
		c.unread = message
	}

	n := copy(p, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}

func (c *remoteConsole) Write(p []byte) (int, error) {
	return len(p), c.ws.Write(c.ctx, websocket.MessageBinary, p)
}

func (c *remoteConsole) Close() error { return c.ws.CloseNow() }

// copyUntilEscape copies until the source ends or has Ctrl-].
func copyUntilEscape(w io.Writer, r io.Reader) error {
	buf := make([]byte, 4096)
	for {
		n, err := r.Read(buf)
		typed, _, escaped := bytes.Cut(buf[:n], []byte{0x1d})
		if _, failed := w.Write(typed); escaped || failed != nil || err != nil {
			return cli.Either(escaped, nil, cmp.Or(failed, err))
		}
	}
}
