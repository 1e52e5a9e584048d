package server

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/coder/websocket"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/datachannel"
)

// OpenSession connects to the data channel of a Session Manager session.
type OpenSession func(ctx context.Context, id string) (io.ReadWriteCloser, error)

var errSessionToken = errors.New("the session's token is wrong, was already used, or has expired")

// baseURL returns the scheme and host that a client used. X-Forwarded-Proto needs no trust, because the result only goes
// back to the same client.
func baseURL(r *http.Request) string {
	if r.TLS != nil || r.Header.Get("X-Forwarded-Proto") == "https" {
		return "https://" + r.Host
	}
	return "http://" + r.Host
}

// sessionOf returns the session whose WebSocket a request opens.
func sessionOf(r *http.Request) (id string, ok bool) {
	id, ok = strings.CutPrefix(r.URL.Path, datachannel.Path)
	return id, ok && r.Header.Get("Upgrade") != ""
}

// serveSession relays the WebSocket of session-manager-plugin. The request is not signed. Its first message has the token
// that StartSession returned.
func (s *Server) serveSession(w http.ResponseWriter, r *http.Request, id string) {
	opening, cancel := context.WithTimeout(r.Context(), openingTunnel)
	defer cancel()
	view, err := s.db.Read(opening)
	if err != nil {
		http.Error(w, "The server cannot read the cluster's state. Try again.", http.StatusServiceUnavailable)
		return
	}
	session := store.SSMSessions.Get(view, id)
	if session == nil || s.admitCaller(opening, session.Account, noRate) != nil || !s.tunnels.enter(id) {
		http.Error(w, errSessionToken.Error(), http.StatusForbidden)
		return
	}
	defer s.tunnels.leave(id)
	ws, err := websocket.Accept(w, r, nil)
	if err != nil {
		return
	}
	defer ws.Close(websocket.StatusNormalClosure, "")
	var channel io.ReadWriteCloser
	if err = readSessionToken(opening, ws, session.TokenDigest); err == nil {
		channel, err = s.cfg.Session(opening, id)
	}
	if err != nil {
		_ = ws.Write(opening, websocket.MessageBinary, datachannel.Closed(err.Error()))
		return
	}
	relayMessages(context.WithoutCancel(r.Context()), ws, channel)
}

func readSessionToken(ctx context.Context, ws *websocket.Conn, want []byte) error {
	var first struct{ TokenValue string }
	_, text, err := ws.Read(ctx) // at most 32 KiB, the library's default
	if err != nil || json.Unmarshal(text, &first) != nil {
		return errSessionToken
	}
	if digest := sha256.Sum256([]byte(first.TokenValue)); subtle.ConstantTimeCompare(digest[:], want) != 1 {
		return errSessionToken
	}
	return nil
}

// relayMessages copies in both directions until one side closes, or the client stops reading.
func relayMessages(ctx context.Context, ws *websocket.Conn, channel io.ReadWriteCloser) {
	defer channel.Close()
	go func() {
		_, _ = io.Copy(channel, websocket.NetConn(ctx, ws, websocket.MessageBinary))
		_ = channel.Close()
	}()
	for {
		m, readErr := datachannel.ReadMessage(channel)
		if readErr != nil { // a client that got a reason has already left
			m = datachannel.Closed("the connection to the leading server was lost")
		}
		writing, cancel := context.WithTimeout(ctx, longestTunnel)
		err := ws.Write(writing, websocket.MessageBinary, m)
		cancel()
		if err != nil || readErr != nil {
			return
		}
	}
}
