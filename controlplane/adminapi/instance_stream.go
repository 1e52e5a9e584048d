package adminapi

import (
	"context"
	"fmt"
	"io"
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// joined returns a handler that connects the caller to the guest's stream that open returns.
func (a *API) joined(what string, open func(h Hosts, ctx context.Context, host, instance string) (io.ReadWriteCloser, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		v, err := a.read(r)
		if err != nil {
			refuse(w, err)
			return
		}
		i, err := find(v, r.PathValue("id"))
		if err != nil {
			refuse(w, err)
			return
		}
		if !store.Accounts.Get(v, i.Account).SerialConsole(i.Region) {
			refuse(w, apierr.New("SerialConsoleAccessDisabled", "account %s has disabled serial console access in %s; "+
				"to enable it, run `aws ec2 enable-serial-console-access` with that account's credentials", i.Account, i.Region))
			return
		}
		b := lifecycle.Boot(v, i)
		if b == nil || b.Phase != model.PhaseRunning {
			refuse(w, apierr.New("IncorrectInstanceState",
				"instance %s is %s; its %s is available only while it is running", i.ID, lifecycle.State(v, i).Name, what))
			return
		}
		tunnel, err := open(a.Hosts, r.Context(), b.Host, i.ID)
		if err != nil {
			refuse(w, fmt.Errorf("open the %s of %s: %w", what, i.ID, err))
			return
		}
		upgrade(w, what, tunnel)
	}
}

// upgrade upgrades the caller's connection, and relays it to a guest until either side closes.
func upgrade(w http.ResponseWriter, what string, tunnel io.ReadWriteCloser) {
	defer tunnel.Close()
	conn, rw, err := http.NewResponseController(w).Hijack()
	if err != nil {
		refuse(w, err)
		return
	}
	defer conn.Close()
	_, _ = rw.WriteString("HTTP/1.1 101 Switching Protocols\r\nUpgrade: mica-" + what + "\r\nConnection: Upgrade\r\n\r\n")
	if rw.Flush() != nil {
		return
	}
	go func() {
		_, _ = io.Copy(conn, tunnel)
		conn.Close()
	}()
	_, _ = io.Copy(tunnel, rw)
}
