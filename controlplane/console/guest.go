package console

import (
	"context"
	"io"
	"net/http"
	"strings"

	"github.com/coder/websocket"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The parts of a guest that a page can connect to.
const (
	partSerial = "console"
	partScreen = "screen"
)

// openGuest asks the operator's socket for a part of a guest, as `mica console` does.
func (c *Console) openGuest(ctx context.Context, id, part string) (io.ReadWriteCloser, error) {
	conn, err := c.cfg.Operator(ctx)
	if err != nil {
		return nil, err
	}
	return operator.Join(conn, "/v1/instances/"+id+"/"+part)
}

// Close codes of a WebSocket to a guest.
const (
	// refused means that the guest has no such part now. The close reason says why.
	refused = websocket.StatusCode(4000)
	// denied means that the API refused access. Its reason is too long for a close frame, so a text message precedes it.
	denied = websocket.StatusCode(4001)
	// noSerialPort is like refused, for a guest whose host finds no serial port.
	noSerialPort = websocket.StatusCode(4002)
)

// join connects a page to a part of a guest, if the API allows the user to use the instance's serial console.
func (c *Console) join(part string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		id := r.PathValue("id")
		ws, err := websocket.Accept(w, r, nil) // it refuses other sites' pages
		if err != nil {
			return
		}
		defer func() { _ = ws.CloseNow() }()
		if err := c.authorizeGuest(r, id); err != nil {
			_ = ws.Write(r.Context(), websocket.MessageText, []byte(err.Error()))
			_ = ws.Close(denied, "")
			return
		}
		ctx, cancel := c.whileSigned(r)
		defer cancel()
		guest, err := c.openGuest(ctx, id, part)
		if err != nil {
			code := refused
			if apierr.Is(err, operator.NoSerialPort) {
				code = noSerialPort
			}
			_ = ws.Close(code, short(err.Error()))
			return
		}
		defer guest.Close()
		go func() {
			defer guest.Close()
			for {
				_, b, err := ws.Read(ctx)
				if err != nil {
					return
				}
				if _, err := guest.Write(b); err != nil {
					return
				}
			}
		}()
		buf := make([]byte, 32<<10)
		for {
			n, err := guest.Read(buf)
			if n > 0 && ws.Write(ctx, websocket.MessageBinary, buf[:n]) != nil {
				return
			}
			if err != nil {
				_ = ws.Close(websocket.StatusNormalClosure, "the instance closed the connection")
				return
			}
		}
	}
}

// short truncates a reason to fit into a WebSocket close frame.
func short(s string) string {
	const most = 120
	if len(s) <= most {
		return s
	}
	return strings.ToValidUTF8(s[:most], "") + "…"
}
